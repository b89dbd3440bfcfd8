package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.FailoverOutcome.Count;
import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.agent.mirror.NameSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Says what their new positions cost the groups. */
public final class GroupCosts {
  /** Keeps the mirror's record small. */
  private static final int MOST_PLACES = 100;

  private final SortedMap<String, List<GroupPosition>> byGroup = new TreeMap<>();

  public GroupCosts(List<GroupPosition> positions) {
    positions.forEach(
        each -> byGroup.computeIfAbsent(each.group(), group -> new ArrayList<>()).add(each));
  }

  public Set<String> groups() {
    return byGroup.keySet();
  }

  /** Counts the unread messages that the target lacks. */
  public Count skipped() {
    return count(each -> each.basis() == Basis.INCOMPLETE);
  }

  /** Counts the messages that the target has deleted where a group has no checkpoint. */
  public Count unproven() {
    return count(each -> each.basis() != Basis.INCOMPLETE && each.skipped() > 0);
  }

  private Count count(Predicate<GroupPosition> filter) {
    List<GroupPosition> all =
        byGroup.values().stream().flatMap(List::stream).filter(filter).toList();
    List<String> places =
        all.stream()
            .map(each ->
                String.format(
                    Locale.ROOT,
                    "%s in %s-%d (%,d)",
                    each.group(),
                    each.topic(),
                    each.partition(),
                    each.skipped()))
            .toList();
    return new Count(
        all.stream().mapToLong(GroupPosition::skipped).sum(), NameSample.of(places, MOST_PLACES));
  }

  /** Describes one group, after its name. */
  public String describe(String group) {
    List<GroupPosition> own = byGroup.get(group);
    if (own == null) {
      return "has no checkpoint, and starts where its auto.offset.reset says";
    }
    long repeats = own.stream().mapToLong(GroupPosition::repeats).sum();
    NameSample lacking = partitions(own, Basis.INCOMPLETE);
    NameSample fromStart =
        partitions(own.stream().filter(each -> each.repeats() > 0).toList(), Basis.BEGINNING);
    String most = "repeats at most " + Mirror.messages(repeats);
    if (!fromStart.isEmpty()) {
      most += "; it reads " + fromStart + " from the beginning";
    }
    long unproven = skipped(own, each -> each.basis() != Basis.INCOMPLETE);
    if (unproven > 0) {
      most += "; where it has no checkpoint, it may skip up to " + Mirror.messages(unproven);
    }
    if (!lacking.isEmpty()) {
      return "skips up to %s that this cluster lacks in %s, and %s"
          .formatted(
              Mirror.messages(skipped(own, each -> each.basis() == Basis.INCOMPLETE)),
              lacking,
              most);
    }
    if (own.stream().anyMatch(each -> each.basis() == Basis.CHECKPOINT)) {
      boolean hasOthers = !partitions(own, Basis.PRECAUTION).isEmpty();
      return "continues at its last checkpoint, and "
          + most
          + (hasOthers ? "; if it reads other mirrored topics, it gets all of them" : "");
    } else if (repeats == 0 && unproven == 0) {
      return "continues at exactly its next unread message, and repeats 0 messages";
    }
    return fromStart.isEmpty() && unproven == 0
        ? most + ", because of a crash of the mirror, compaction, or clients that have moved early"
        : most;
  }

  private static long skipped(List<GroupPosition> positions, Predicate<GroupPosition> filter) {
    return positions.stream().filter(filter).mapToLong(GroupPosition::skipped).sum();
  }

  private static NameSample partitions(List<GroupPosition> positions, Basis basis) {
    return NameSample.of(
        positions.stream()
            .filter(each -> each.basis() == basis)
            .map(each -> each.topic() + "-" + each.partition())
            .toList());
  }
}
