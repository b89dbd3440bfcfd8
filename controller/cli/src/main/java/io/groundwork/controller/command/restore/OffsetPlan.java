package io.groundwork.controller.command.restore;

import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares the saved offsets of a group with its present ones, and with the partitions' messages.
 */
final class OffsetPlan {
  private static final String CHECK = "not-restored";

  private final Group saved;
  private final Map<String, Map<Integer, Long>> present;
  private final Map<String, Long> epochEnds;

  /** The offsets that differ from the present ones. */
  final List<GroupPosition> positions = new ArrayList<>();

  final List<Finding> findings = new ArrayList<>();

  /** The number of saved offsets that still mean something. */
  int usable;

  /**
   * @param contents of the topics that are still those of the backup
   * @param epochEnds by partition, where the leader epoch of its saved offset ends
   */
  OffsetPlan(
      Group saved,
      Map<String, Map<Integer, Long>> present,
      Map<String, TopicContents> contents,
      Map<String, Long> epochEnds) {
    this.saved = saved;
    this.present = present;
    this.epochEnds = epochEnds;
    List<String> replaced = new ArrayList<>();
    saved
        .offsets()
        .forEach(
            (topic, offsets) -> {
              TopicContents held = contents.get(topic);
              if (held == null) {
                replaced.add(topic);
              } else {
                plan(topic, offsets, held.partitions());
              }
            });
    if (!replaced.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              CHECK,
              "the offsets in " + Format.shortList(replaced) + " are not restored",
              "the topic was deleted since the backup, and a new one with its name has other messages",
              "There the group keeps its present offsets, or begins as its auto.offset.reset says."));
    }
  }

  /**
   * An offset outside its partition would leave the group to auto.offset.reset, which may skip all
   * messages.
   */
  private void plan(
      String topic, Map<Integer, Long> offsets, List<TopicContents.Partition> partitions) {
    List<String> beyond = new ArrayList<>();
    List<String> truncated = new ArrayList<>();
    long expired = 0;
    for (Map.Entry<Integer, Long> each : offsets.entrySet()) {
      int number = each.getKey();
      long firstUnread =
          Math.min(each.getValue(), epochEnds.getOrDefault(topic + "-" + number, Long.MAX_VALUE));
      if (number >= partitions.size() || firstUnread > partitions.get(number).end()) {
        beyond.add(topic + "-" + number);
        continue;
      }
      usable++;
      long offset = Math.max(firstUnread, partitions.get(number).start());
      expired += offset - firstUnread;
      if (offset < each.getValue()) {
        truncated.add(topic + "-" + number);
      }
      if (!Objects.equals(present(topic, number), offset)) {
        String metadata = saved.metadata().getOrDefault(topic, Map.of()).getOrDefault(number, "");
        positions.add(
            new GroupPosition(
                saved.name(), topic, number, offset, metadata, 0, 0, GroupPosition.Basis.COMPARED));
      }
    }
    if (!beyond.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              CHECK,
              "the offsets in " + Format.shortList(beyond) + " are not restored",
              "they lie beyond the end, so messages were lost since the backup",
              "There the group keeps its present offsets, or begins as its auto.offset.reset says."));
    }
    if (!truncated.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              "log-truncated",
              "the saved offsets in " + Format.shortList(truncated) + " would skip messages",
              "a later leader epoch begins before them, as after an unclean leader election",
              "The group continues where that epoch begins."));
    }
    if (expired > 0) {
      findings.add(
          Finding.warning(
              null,
              "offsets-expired",
              "up to " + expired + " messages of " + topic + " after the saved offsets are gone",
              "Kafka has deleted them since the backup",
              "The group continues at the oldest message."));
    }
  }

  @Nullable Long present(String topic, int partition) {
    return present.getOrDefault(topic, Map.of()).get(partition);
  }

  /** Says what the change means for the group's consumers. */
  String cost() {
    long repeated = 0;
    long skipped = 0;
    for (GroupPosition each : positions) {
      long now = Objects.requireNonNullElse(present(each.topic(), each.partition()), each.offset());
      repeated += Math.max(0, now - each.offset());
      skipped += Math.max(0, each.offset() - now);
    }
    return Format.count(positions.size(), "offset")
        + " of "
        + saved.name()
        + " to set: the group reads again what it has read since the backup"
        + (repeated > 0 ? ", up to " + repeated + " messages before its present offsets" : "")
        + (skipped > 0
            ? ", and skips up to " + skipped + " messages after its present offsets"
            : "");
  }
}
