package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.controller.component.JsonField;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Determines how many replicas of a topic must be in sync for producers with acks=all. In Kafka's
 * order of precedence: the topic's own min.insync.replicas, the dynamic setting of the brokers,
 * server.properties, else 1. If brokers differ because a change is in progress, the highest value
 * counts.
 *
 * @param configurations Kafka's znodes with the brokers' dynamic settings, by path
 */
public record MinInsyncReplicas(Brokers brokers, Map<String, String> configurations) {
  public static final String SETTING = "min.insync.replicas";
  private static final String ZNODE = "/config/brokers";

  /**
   * Reads the brokers' dynamic settings.
   *
   * @throws UnreadableException if they cannot be read: a topic may need more replicas than
   *     server.properties says
   */
  public static MinInsyncReplicas read(Brokers brokers, NodeQueries nodeQueries)
      throws UnreadableException {
    if (!(brokers.metadataStore() instanceof MetadataStore.InZooKeeper zookeeper)) {
      // The brokers themselves report the effective value of each topic.
      return new MinInsyncReplicas(brokers, Map.of());
    }
    try {
      return new MinInsyncReplicas(
          brokers, zookeeper.read(brokers.queryHost(), List.of(ZNODE), 1, nodeQueries));
    } catch (UnreadableException e) {
      throw e.verdict() instanceof Verdict.NotYet
          ? new UnreadableException(SETTING + " of the brokers cannot be read: " + e.why())
          : e;
    }
  }

  public int of(PartitionHealth partitionHealth) {
    return partitionHealth.minimum() > 0 ? partitionHealth.minimum() : ofBrokers();
  }

  private int ofBrokers() {
    String all = setting(ZNODE + "/<default>");
    int most = 1;
    for (Broker broker : brokers.all()) {
      String dynamic = setting(ZNODE + "/" + broker.id());
      String effective = dynamic != null ? dynamic : all;
      int written = number(written(broker));
      int its =
          effective == null
              ? Math.max(written, broker.runningMinInsyncReplicas())
              : number(effective);
      most = Math.max(most, its);
    }
    return most;
  }

  private String written(Broker broker) {
    return brokers.topics().lines(broker.settings().properties()).getOrDefault(SETTING, "1");
  }

  private @Nullable String setting(String znode) {
    String json = configurations.get(znode);
    if (json == null || json.isEmpty()) {
      return null;
    }
    return JsonField.first(SETTING, json).orElse(null);
  }

  private static int number(String text) {
    try {
      return Math.max(1, Integer.parseInt(text.trim()));
    } catch (NumberFormatException e) {
      return 1; // Kafka does not accept such a value
    }
  }
}
