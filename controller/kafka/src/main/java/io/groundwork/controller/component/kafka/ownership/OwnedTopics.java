package io.groundwork.controller.component.kafka.ownership;

import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Storage;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Topic;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.cluster.TopicSettings.Cleanup;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the entries of kafka.topics that would shorten a topic with the state of a component. */
record OwnedTopics(Map<String, TopicSettings> listed) {

  /** Checks whether any entry would harm a topic if a component owned it. */
  boolean mayConflict() {
    return listed.values().stream()
        .anyMatch(each -> harms(each, Storage.COMPACTED) || harms(each, Storage.HISTORY));
  }

  /** No entry of accept lifts these refusals: the messages are not the operator's. */
  List<Finding> findings(KafkaOwnership owned) {
    List<Finding> found = new ArrayList<>();
    listed.forEach((name, entry) ->
        owned
            .topic(name)
            .filter(topic -> harms(entry, topic.storage()))
            .ifPresent(topic -> found.add(refusal(topic))));
    return found;
  }

  private static boolean harms(TopicSettings entry, Storage storage) {
    boolean expires = entry.retention() != null && entry.retention().millis() >= 0;
    return switch (storage) {
      case COMPACTED ->
          expires || entry.cleanup().contains(Cleanup.DELETE) || !entry.properties().isEmpty();
      case HISTORY ->
          expires
              || entry.cleanup().contains(Cleanup.COMPACT)
              || (entry.partitions() != null && entry.partitions() > 1)
              || !entry
                  .properties()
                  .getOrDefault(TopicState.RETENTION_BYTES, "-1")
                  .strip()
                  .equals("-1");
      case COPY -> false;
    };
  }

  private static Finding refusal(Topic topic) {
    return Finding.error(
        null,
        TopicChecklist.TOPIC_OWNED,
        "the settings of " + topic.name() + " in kafka.topics could lose its messages",
        topic.use(),
        topic.storage() == Storage.COMPACTED
            ? "Set only replicas and min_in_sync there."
            : "Give it one partition, retention: forever, and no compaction.");
  }

  static Finding lowerDefault(Topic topic) {
    return Finding.error(
        null,
        TopicChecklist.TOPIC_OWNED,
        "the brokers' new default would delete messages of " + topic.name(),
        topic.use(),
        "List it under kafka.topics with "
            + (topic.storage() == Storage.COMPACTED
                ? "cleanup: [compact]."
                : "retention: forever, cleanup: [delete] and the property retention.bytes: -1."));
  }
}
