package io.groundwork.controller.component.kafka.cluster;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;

import io.groundwork.agent.query.TopicState;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A topic in the inventory. What is left out stays as it is, and has the brokers' default in a new
 * topic.
 */
public record TopicSettings(
    @Setting(
            doc =
                "Number of partitions. It can only grow. Default: as it is; for a new topic, the brokers' default.",
            min = 1,
            elsewhere = {"num_partitions", "partition_count"})
        @OnChange(
            value = NO_RESTART,
            note =
                "More: added in the running cluster, which sends keys to other partitions. Fewer: refused.",
            see = "docs/guides/topics.md#effects-of-a-change")
        @Nullable Integer partitions,
    @Setting(
            doc =
                "Number of brokers that have each partition. Default: as it is; for a new topic, the brokers' default.",
            min = 1,
            max = Short.MAX_VALUE,
            elsewhere = "replication_factor")
        @OnChange(
            value = NO_RESTART,
            note = "Replicas are added or dropped while clients work. Refused below min_in_sync.",
            see = "docs/guides/disks.md#change-a-topics-number-of-replicas")
        @Nullable Integer replicas,
    @Setting(
            doc =
                "In-sync replicas (ISR) that producers with acks=all need: min.insync.replicas. Default: as it is; for a new topic, the brokers' default.",
            min = 1,
            elsewhere = {"min_insync_replicas", "min_isr"})
        @OnChange(
            value = NO_RESTART,
            note = "A higher one is refused if a partition has a smaller ISR now.",
            see = "docs/guides/topics.md#effects-of-a-change")
        @Nullable Integer minInSync,
    @Setting(
            doc =
                "How long messages are kept: 7d, 12h, or forever. Default: as it is; for a new topic, the brokers' default.")
        @OnChange(
            value = NO_RESTART,
            note =
                "Kafka deletes the messages that the new value no longer keeps; plan says what that costs.",
            see = "docs/guides/topics.md#deletions-by-a-shorter-retention")
        @Nullable RetentionTime retention,
    @Setting(
            doc =
                "delete: old messages go. compact: the last message of each key stays, until a tombstone deletes it. Both:"
                    + " [compact, delete].",
            elsewhere = "cleanup_policy",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note =
                "Kafka deletes the messages that the new value no longer keeps; plan says what that costs.",
            see = "docs/guides/topics.md#deletions-by-a-shorter-retention")
        List<Cleanup> cleanup,
    @Setting(
            doc = "Further settings of the topic, by Kafka's names.",
            elsewhere = "config",
            value = "{}")
        @OnChange(
            value = NO_RESTART,
            note =
                "Kafka deletes the messages that the new value no longer keeps; plan says what that costs.",
            see = "docs/guides/topics.md#deletions-by-a-shorter-retention")
        Map<String, String> properties,
    @Setting(
            doc =
                "Values whose consequences are accepted, as the plan names them: [retention/1d,"
                    + " cleanup/compact, partitions/12].",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "Allows the change that it names.",
            see = "docs/guides/topics.md#effects-of-a-change")
        List<String> accept) {

  /** How Kafka removes messages. */
  public enum Cleanup {
    COMPACT,
    DELETE
  }

  /** Returns the stated values under Kafka's names. */
  public Map<String, String> configs() {
    Map<String, String> values = new TreeMap<>();
    properties.forEach((key, value) -> values.put(key, value.strip()));
    if (minInSync != null) {
      values.put(TopicState.MIN_IN_SYNC, minInSync.toString());
    }
    if (retention != null) {
      values.put(TopicState.RETENTION, Long.toString(retention.millis()));
    }
    if (!cleanup.isEmpty()) {
      values.put(TopicState.CLEANUP, cleanupPolicy());
    }
    return values;
  }

  /** Returns the value of cleanup.policy. */
  public String cleanupPolicy() {
    return cleanup.stream()
        .distinct()
        .sorted()
        .map(each -> each.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(","));
  }

  /** Returns the topics of the inventory by name, with those that its components need. */
  public static SortedMap<String, TopicSettings> of(Inventory inventory) {
    SortedMap<String, TopicSettings> all = listed(inventory);
    KafkaClientComponent.all(inventory).forEach(each -> all.putAll(each.topics(inventory)));
    return all;
  }

  /** Returns the entries of kafka.topics. All brokers have the same. */
  public static SortedMap<String, TopicSettings> listed(Inventory inventory) {
    return inventory.with(Broker.NAME).stream()
        .findFirst()
        .map(host -> new TreeMap<>(Broker.settings(host).topics()))
        .orElseGet(TreeMap::new);
  }
}
