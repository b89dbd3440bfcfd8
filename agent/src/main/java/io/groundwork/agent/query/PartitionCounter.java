package io.groundwork.agent.query;

import io.groundwork.agent.query.Answer.PartitionCount;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts Kafka partitions by their health, so that the answer for a gate is short however many
 * partitions there are.
 */
public final class PartitionCounter {
  /** Number of partitions that are listed as examples for each health. */
  private static final int FIRST = 5;

  /** Maximum number of different health values. A real cluster has a few dozen. */
  private static final int KINDS = 2000;

  private final KafkaQuery.Partitions query;
  private final List<Integer> registered;
  private final Map<PartitionHealth, Count> counts = new LinkedHashMap<>();
  private final Map<Key, PartitionHealth> known = new HashMap<>();

  /** Partitions of a topic with an equal key have the same health. */
  private record Key(List<Integer> replicas, List<Integer> inSync) {}

  private static final class Count {
    private int partitions;
    private int topics;
    private String last = "";
    private final List<String> names = new ArrayList<>();
    private final List<PartitionReplicas> first = new ArrayList<>();
  }

  /**
   * @param registered ids of the registered brokers
   */
  public PartitionCounter(KafkaQuery.Partitions query, List<Integer> registered) {
    this.query = query;
    this.registered = List.copyOf(registered);
  }

  /**
   * Counts the partitions of a topic. Topics must be added in the order of their names.
   *
   * @param minimum min.insync.replicas of the topic; 0 if it has none
   * @param partitions in the order of their numbers
   * @throws IllegalStateException if there are more different health values than a real cluster can
   *     have
   */
  public void add(int minimum, Iterable<PartitionReplicas> partitions) {
    known.clear();
    for (PartitionReplicas each : partitions) {
      PartitionHealth partitionHealth =
          known.computeIfAbsent(
              new Key(each.replicas(), each.inSync()),
              key -> PartitionHealth.of(each, query, registered, minimum));
      count(each, counts.computeIfAbsent(partitionHealth, k -> new Count()));
    }
    if (counts.size() > KINDS) {
      throw new IllegalStateException("partitions of more than " + KINDS + " kinds");
    }
  }

  private void count(PartitionReplicas partition, Count count) {
    count.partitions++;
    if (count.first.size() < FIRST) {
      count.first.add(partition);
    }
    if (!partition.topic().equals(count.last)) {
      count.last = partition.topic();
      count.topics++;
      if (count.names.size() < query.names()) {
        count.names.add(partition.topic());
      }
    }
  }

  /** Returns the counts. */
  public List<PartitionCount> counts() {
    List<PartitionCount> tallies = new ArrayList<>();
    counts.forEach((partitionHealth, c) ->
        tallies.add(new PartitionCount(partitionHealth, c.partitions, c.topics, c.names, c.first)));
    return tallies;
  }
}
