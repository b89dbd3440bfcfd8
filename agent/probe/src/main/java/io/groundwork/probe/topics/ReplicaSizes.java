package io.groundwork.probe.topics;

import io.groundwork.agent.wire.NumberMap;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;

/** The sizes of the replicas on some brokers. */
final class ReplicaSizes {
  /** Brokers that are asked at the same time. Each answers with all its replicas. */
  private static final int BROKERS = 8;

  /** Bytes by the broker's id, the topic, and the number of the partition. */
  private final Map<Integer, Map<String, Map<Integer, Long>>> bytes = new HashMap<>();

  private ReplicaSizes() {}

  /** Asks the brokers, and keeps the sizes of these topics. */
  static ReplicaSizes read(
      Admin admin, Collection<Integer> brokers, Set<String> topics, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    ReplicaSizes sizes = new ReplicaSizes();
    Map<String, String> names = new HashMap<>();
    topics.forEach(topic -> names.put(topic, topic));
    for (List<Integer> page : AdminPages.split(brokers, BROKERS)) {
      for (var broker : admin.describeLogDirs(page).descriptions().entrySet()) {
        String what = "reading sizes of broker " + broker.getKey();
        sizes.bytes.put(
            broker.getKey(), byTopic(AdminFutures.get(broker.getValue(), what, deadline), names));
      }
    }
    return sizes;
  }

  /**
   * @param names the one copy of each topic's name that all brokers share
   */
  private static Map<String, Map<Integer, Long>> byTopic(
      Map<String, LogDirDescription> directories, Map<String, String> names) {
    Map<String, Map<Integer, Long>> byTopic = new HashMap<>();
    for (LogDirDescription directory : directories.values()) {
      directory
          .replicaInfos()
          .forEach((partition, replica) -> {
            String topic = names.get(partition.topic());
            if (topic != null) {
              byTopic
                  .computeIfAbsent(topic, name -> new HashMap<>())
                  .merge(partition.partition(), replica.size(), Long::max);
            }
          });
    }
    byTopic.replaceAll((topic, byPartition) -> NumberMap.copyOf(byPartition));
    return byTopic;
  }

  /** Returns the size of a partition's largest replica in bytes; 0 if it is unknown. */
  long largest(String topic, int partition) {
    long largest = 0;
    for (int broker : bytes.keySet()) {
      largest = Math.max(largest, of(broker, topic, partition));
    }
    return largest;
  }

  /** Returns the size of a broker's replica in bytes; 0 if it is unknown. */
  long of(int broker, String topic, int partition) {
    return bytes
        .getOrDefault(broker, Map.of())
        .getOrDefault(topic, Map.of())
        .getOrDefault(partition, 0L);
  }
}
