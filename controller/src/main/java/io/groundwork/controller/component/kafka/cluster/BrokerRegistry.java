package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.ClusterAnswer;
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
      if (path.startsWith(ids)) {
        endpoints.put(Integer.valueOf(path.substring(ids.length())), endpoints(znode.getValue()));
      }
    }
    String controller = tree.get("/controller");
    Object id = controller == null ? null : ZnodeJson.object(controller).get("brokerid");
    return new BrokerRegistry(endpoints, id == null ? null : Integer.valueOf(id.toString()));
  }

  private static List<String> endpoints(String json) throws IOException {
    return ZnodeJson.object(json).get("endpoints") instanceof List<?> list
        ? list.stream().map(String::valueOf).toList()
        : List.of();
  }
}
