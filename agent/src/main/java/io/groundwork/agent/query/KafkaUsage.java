package io.groundwork.agent.query;

import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the topics of a Kafka cluster hold, and how far its groups have read them.
 *
 * @param brokers ids of the registered brokers
 * @param topics sorted by name
 * @param gaps what could not be read, one sentence each
 */
public record KafkaUsage(
    List<Integer> brokers,
    List<TopicUsage> topics,
    List<GroupUsage> groups,
    @NodeOutput List<String> gaps)
    implements TopicAnswer {

  /** A larger cluster is refused, so that the answer has a bound. */
  public static final int MOST_PARTITIONS = 50_000;

  /** Beyond this many offsets, the groups with the least lag have only their total. */
  public static final int MOST_OFFSETS = 250_000;

  /**
   * A topic.
   *
   * @param partitions in the order of their numbers
   */
  public record TopicUsage(String name, TopicLimits limits, List<PartitionUsage> partitions) {}

  /**
   * The settings in force for a topic.
   *
   * @param retentionMillis negative for no limit
   * @param retentionBytes for each partition; negative for no limit
   * @param cleanup the value of cleanup.policy
   */
  public record TopicLimits(
      long retentionMillis, long retentionBytes, String cleanup, int minInSync) {}

  /**
   * A partition.
   *
   * @param bytes size of each replica by its broker, for the brokers that have answered
   * @param end the offset after its last message; null if its leader has not answered
   */
  public record PartitionUsage(
      TopicState.Partition state, @Unmasked Map<Integer, Long> bytes, @Nullable Long end) {}

  /**
   * A consumer group.
   *
   * @param state Kafka's word for it, such as Stable or Empty
   * @param lag messages that it has not read yet, and still can
   * @param isComplete whether all its offsets, and the ends of their partitions, were read
   */
  public record GroupUsage(
      String name, String state, long lag, boolean isComplete, List<TopicLag> topics) {}

  /**
   * The lag of a group in one topic.
   *
   * @param byPartition for the partitions with a committed offset and a known end; empty beyond
   *     {@link #MOST_OFFSETS}
   */
  public record TopicLag(String topic, @Unmasked Map<Integer, Long> byPartition) {}
}
