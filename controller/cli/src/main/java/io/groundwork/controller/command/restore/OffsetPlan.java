package io.groundwork.controller.command.restore;

import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.controller.command.checklist.BackupChecklist;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the saved offsets of a group with its present ones, and with the partitions' messages. A
 * partition that is newer than the backup begins at its first message.
 */
final class OffsetPlan {
  private static final String UNSAVED =
      "there the group keeps its present offsets, or begins as its auto.offset.reset says, so it may skip messages";

  private final Group saved;
  private final Map<String, Map<Integer, Long>> present;
  private final Map<String, Long> epochEnds;

  private final List<String> newer = new ArrayList<>();

  /**
   * Partitions that existed at the backup. The group may have left their old messages on purpose.
   */
  private final List<String> unsaved = new ArrayList<>();

  /** The offsets that differ from the present ones. */
  final List<GroupPosition> positions = new ArrayList<>();

  final List<Finding> findings = new ArrayList<>();

  /** The number of saved offsets that still mean something. */
  int usable;

  /**
   * @param savedPartitions their number at the backup, for the topics that are still the same
   * @param contents of the topics in which the group has saved or present offsets
   * @param epochEnds by partition, where the leader epoch of its saved offset ends
   */
  OffsetPlan(
      Group saved,
      Map<String, Integer> savedPartitions,
      Map<String, Map<Integer, Long>> present,
      Map<String, TopicContents> contents,
      Map<String, Long> epochEnds) {
    this.saved = saved;
    this.present = present;
    this.epochEnds = epochEnds;
    List<String> replaced = new ArrayList<>();
    saved
        .offsets()
        .forEach((topic, offsets) -> {
          TopicContents held = contents.get(topic);
          if (held == null || !savedPartitions.containsKey(topic)) {
            replaced.add(topic);
          } else {
            plan(topic, offsets, held.partitions());
          }
        });
    if (!replaced.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              BackupChecklist.NOT_RESTORED,
              "the offsets in " + Format.shortList(replaced) + " are not restored",
              "the topic was deleted since the backup, and a new one with its name has other messages",
              "In a new topic with that name, the group begins at the first message."));
    }
    new TreeMap<>(contents)
        .forEach((topic, held) ->
            planUnsaved(topic, savedPartitions.getOrDefault(topic, 0), held.partitions()));
    if (!unsaved.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              BackupChecklist.NOT_RESTORED,
              "the backup has no offset of " + saved.name() + " in " + String.join(", ", unsaved),
              UNSAVED,
              "To read them again, use kafka-consumer-groups.sh --reset-offsets."));
    }
  }

  /** Plans the partitions without a saved offset. The first {@code existed} are not new. */
  private void planUnsaved(String topic, int existed, List<TopicContents.Partition> partitions) {
    Map<Integer, Long> offsets =
        existed == 0 ? Map.of() : saved.offsets().getOrDefault(topic, Map.of());
    long expired = 0;
    for (int number = 0; number < partitions.size(); number++) {
      if (offsets.containsKey(number)) {
        continue;
      }
      if (number < existed) {
        unsaved.add(topic + "-" + number);
      } else {
        newer.add(topic + "-" + number);
        expired += partitions.get(number).start();
        set(topic, number, partitions.get(number).start(), "");
      }
    }
    warnOfExpired(expired, topic + " in its new partitions");
  }

  private void set(String topic, int partition, long offset, String metadata) {
    if (!Objects.equals(present(topic, partition), offset)) {
      positions.add(
          new GroupPosition(
              saved.name(),
              topic,
              partition,
              offset,
              metadata,
              0,
              0,
              GroupPosition.Basis.COMPARED));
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
      set(
          topic,
          number,
          offset,
          saved.metadata().getOrDefault(topic, Map.of()).getOrDefault(number, ""));
    }
    if (!beyond.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              BackupChecklist.NOT_RESTORED,
              "the offsets in " + Format.shortList(beyond) + " are not restored",
              "they lie beyond the end, so messages were lost since the backup",
              "There the group keeps its present offsets, or begins as its auto.offset.reset says."));
    }
    if (!truncated.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              BackupChecklist.LOG_TRUNCATED,
              "the saved offsets in " + Format.shortList(truncated) + " would skip messages",
              "a later leader epoch begins before them, as after an unclean leader election",
              "The group continues where that epoch begins."));
    }
    warnOfExpired(expired, topic + " after the saved offsets");
  }

  private void warnOfExpired(long expired, String where) {
    if (expired > 0) {
      findings.add(
          Finding.warning(
              null,
              BackupChecklist.OFFSETS_EXPIRED,
              "up to " + expired + " messages of " + where + " are gone",
              "Kafka has deleted them since the backup",
              "The group continues at the oldest message."));
    }
  }

  @Nullable Long present(String topic, int partition) {
    return present.getOrDefault(topic, Map.of()).get(partition);
  }

  /** Returns the sentences of the question. */
  List<String> question(String source) {
    String gets =
        "The group " + saved.name() + " gets the offsets of " + source + beginnings() + ".";
    return unsaved.isEmpty()
        ? List.of(gets)
        : List.of(
            gets, "No offset was saved in " + String.join(", ", unsaved) + ": " + UNSAVED + ".");
  }

  private String beginnings() {
    return newer.isEmpty()
        ? ""
        : "; partitions that are newer than the backup begin at their first message: "
            + Format.shortList(newer);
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
        + " to set: in these partitions, the group reads again what it has read since the backup"
        + (repeated > 0 ? ", up to " + repeated + " messages before its present offsets" : "")
        + (skipped > 0
            ? ", and skips up to " + skipped + " messages after its present offsets"
            : "")
        + beginnings();
  }
}
