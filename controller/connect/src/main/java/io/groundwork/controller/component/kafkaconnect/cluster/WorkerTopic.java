package io.groundwork.controller.component.kafkaconnect.cluster;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The compacted topics in which the workers keep all their state. */
public enum WorkerTopic {
  /** Connect reads the settings in their order, so there must be exactly one partition. */
  CONFIGS("configs", "config", 1, "the settings of the connectors"),
  OFFSETS("offsets", "offset", 25, "the offsets of the source connectors"),
  STATUS("status", "status", 5, "the state of the tasks");

  private static final int REPLICAS = 3;

  private final String suffix;
  private final String word;
  private final int partitions;
  private final String content;

  WorkerTopic(String suffix, String word, int partitions, String content) {
    this.suffix = suffix;
    this.word = word;
    this.partitions = partitions;
    this.content = content;
  }

  /** Returns its name in Kafka. */
  public String topic() {
    return Workers.GROUP + "-" + suffix;
  }

  /** Returns how its properties in a worker's file begin. */
  public String prefix() {
    return word + ".storage.";
  }

  /** Says what the workers keep in it. */
  public String content() {
    return content;
  }

  /** Returns its settings. kafka.topics may give it other replicas, and a minimum in sync. */
  public TopicSettings settings(Inventory inventory) {
    TopicSettings listed = TopicSettings.listed(inventory).get(topic());
    return new TopicSettings(
        partitions,
        replicas(inventory),
        listed == null ? null : listed.minInSync(),
        null,
        List.of(TopicSettings.Cleanup.COMPACT),
        Map.of(),
        listed == null ? List.of() : listed.accept());
  }

  public int replicas(Inventory inventory) {
    TopicSettings listed = TopicSettings.listed(inventory).get(topic());
    return listed == null || listed.replicas() == null
        ? Math.min(REPLICAS, inventory.with(Broker.NAME).size())
        : listed.replicas();
  }

  /** Returns the problem with an entry of kafka.topics for this topic, or null. */
  public @Nullable Violation problemWith(TopicSettings listed) {
    boolean isHarmless =
        (listed.partitions() == null || listed.partitions() == partitions)
            && listed.cleanup().stream().allMatch(TopicSettings.Cleanup.COMPACT::equals)
            && listed.retention() == null
            && listed.properties().isEmpty();
    return isHarmless
        ? null
        : new Violation(
            "Kafka Connect keeps " + content + " in " + topic() + ": this edit could lose them",
            "set only replicas and min_in_sync");
  }
}
