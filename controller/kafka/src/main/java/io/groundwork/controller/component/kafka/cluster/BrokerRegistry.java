package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.controller.component.JsonField;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The registered brokers and the controller, as stored in the cluster's metadata.
 *
 * @param endpoints of each registered broker, by id
 * @param controller the id of the active controller; null while there is none
 */
public record BrokerRegistry(Map<Integer, List<String>> endpoints, @Nullable Integer controller) {
  /** The znodes that hold it, below the chroot. */
  static final List<String> ZNODES = List.of("/brokers/ids", "/controller");

  /** Reads the answer of brokers that run without ZooKeeper. */
  static BrokerRegistry ofBrokers(ClusterAnswer.Registry registry, String listener) {
    Map<Integer, List<String>> endpoints = new TreeMap<>();
    registry.brokers().forEach((id, at) -> endpoints.put(id, List.of(listener + "://" + at)));
    return new BrokerRegistry(endpoints, registry.controller());
  }

  /** Reads the {@link #ZNODES} with their children. */
  public static BrokerRegistry ofZnodes(Map<String, String> tree) throws UnreadableException {
    try {
      return parse(tree);
    } catch (IOException | NumberFormatException e) {
      throw new UnreadableException("the data in ZooKeeper cannot be read: " + e.getMessage());
    }
  }

  private static BrokerRegistry parse(Map<String, String> tree) throws IOException {
    Map<Integer, List<String>> endpoints = new TreeMap<>();
    String ids = "/brokers/ids/";
    for (Map.Entry<String, String> znode : tree.entrySet()) {
      String path = znode.getKey();
      if (path.startsWith(ids) && !path.equals(MigrationQuery.HoldCopy.ZNODE)) {
        endpoints.put(
            Integer.valueOf(path.substring(ids.length())),
            JsonField.values("endpoints", znode.getValue()));
      }
    }
    String controller = tree.get("/controller");
    List<String> id = controller == null ? List.of() : JsonField.values("brokerid", controller);
    return new BrokerRegistry(endpoints, id.isEmpty() ? null : Integer.valueOf(id.get(0)));
  }
}
