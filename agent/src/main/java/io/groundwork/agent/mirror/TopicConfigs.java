package io.groundwork.agent.mirror;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Those settings of a topic that matter to a mirror, as far as its release of Kafka has them.
 *
 * @param values the values in force
 * @param own the names of those that do not come from the brokers' files or Kafka's defaults
 */
public record TopicConfigs(int partitions, Map<String, String> values, List<String> own) {
  public static final String MESSAGE_BYTES = "max.message.bytes";
  public static final String SEGMENT_BYTES = "segment.bytes";
  public static final String AFTER = "message.timestamp.after.max.ms";
  public static final String BEFORE = "message.timestamp.before.max.ms";

  /** Stands for both before Kafka 3.6. */
  public static final String DIFFERENCE = "message.timestamp.difference.max.ms";

  public static final List<String> RETENTION =
      List.of(TopicState.RETENTION, TopicState.RETENTION_BYTES);
  public static final List<String> COMPACTION =
      List.of("delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms");
  public static final List<String> STORAGE =
      List.of("compression.type", "min.cleanable.dirty.ratio", "segment.ms");
  public static final List<String> TIERING =
      List.of("remote.storage.enable", "local.retention.ms", "local.retention.bytes");

  public static final List<String> NAMES =
      Stream.of(
              List.of(TopicState.CLEANUP, MESSAGE_BYTES, SEGMENT_BYTES, AFTER, BEFORE, DIFFERENCE),
              RETENTION,
              COMPACTION,
              STORAGE,
              TIERING)
          .flatMap(List::stream)
          .toList();

  /** Returns a limit; {@link Long#MAX_VALUE} if the topic has none. */
  public long limit(String name) {
    long limit = Long.parseLong(values.getOrDefault(name, "-1"));
    if (limit < 0 || limit == Long.MAX_VALUE) {
      return name.equals(AFTER) || name.equals(BEFORE) ? limit(DIFFERENCE) : Long.MAX_VALUE;
    }
    return limit;
  }

  public RetentionPolicy policy() {
    return new RetentionPolicy(
        limit(TopicState.RETENTION),
        limit(TopicState.RETENTION_BYTES),
        values.getOrDefault(TopicState.CLEANUP, "delete"));
  }

  /** Returns the settings after a change. */
  public TopicConfigs with(Map<String, String> changed) {
    Map<String, String> all = new TreeMap<>(values);
    all.putAll(changed);
    return new TopicConfigs(partitions, all, own);
  }
}
