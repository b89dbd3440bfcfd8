package io.groundwork.probe.client;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionCounter;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * All partitions of a Kafka cluster, as ZooKeeper or the brokers have reported them.
 *
 * @param registered ids of the registered brokers
 * @param controller id of the active controller; -1 if there is none
 * @param topics in the order of their names
 */
public record PartitionSnapshot(List<Integer> registered, int controller, List<Topic> topics) {

  /**
   * The partitions of a topic, in the order of their numbers.
   *
   * @param minimum its min.insync.replicas; 0 if it has none, or that has not been read
   */
  public record Topic(int minimum, List<PartitionReplicas> partitions) {}

  /** Returns the partitions, counted by health. */
  public Answer.Partitions countByHealth(KafkaQuery.Partitions query) throws UnansweredException {
    PartitionCounter partitionCounter = new PartitionCounter(query, registered);
    Set<Integer> holders = new HashSet<>();
    try {
      for (Topic topic : topics) {
        topic.partitions().forEach(partition -> holders.addAll(partition.replicas()));
        partitionCounter.add(topic.minimum(), topic.partitions());
      }
    } catch (IllegalStateException e) {
      throw new UnansweredException(ClientErrors.describe(e), true);
    }
    return new Answer.Partitions(
        registered, controller, holders.stream().sorted().toList(), partitionCounter.counts());
  }
}
