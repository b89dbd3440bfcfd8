package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.agent.mirror.NameSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says what their new positions cost the groups. */
public final class GroupCosts {
  private final SortedMap<String, List<GroupPosition>> byGroup = new TreeMap<>();

  public GroupCosts(List<GroupPosition> positions) {
    positions.forEach(
        each -> byGroup.computeIfAbsent(each.group(), group -> new ArrayList<>()).add(each));
  }

  public Set<String> groups() {
    return byGroup.keySet();
  }

  /** Returns the groups that would skip messages, each with the first such partition. */
  public NameSample incomplete() {
    List<String> groups = new ArrayList<>();
    byGroup.forEach(
        (group, own) ->
            partitions(own, Basis.INCOMPLETE).first().stream()
                .limit(1)
                .forEach(partition -> groups.add(group + " in " + partition)));
    return NameSample.of(groups);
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
    if (!lacking.isEmpty()) {
      return "misses unread messages that this cluster lacks in " + lacking;
    }
    String most = "repeats at most " + Mirror.messages(repeats);
    if (!fromStart.isEmpty()) {
      most += "; it reads " + fromStart + " from the beginning";
    }
    if (own.stream().anyMatch(each -> each.basis() == Basis.CHECKPOINT)) {
      boolean hasOthers = !partitions(own, Basis.PRECAUTION).isEmpty();
      return "continues at its last checkpoint, and "
          + most
          + (hasOthers ? "; if it reads other mirrored topics, it gets all of them" : "");
    } else if (repeats == 0) {
      return "continues at exactly its next unread message, and repeats 0 messages";
    }
    return fromStart.isEmpty()
        ? most + ", because of a crash of the mirror, compaction, or clients that have moved early"
        : most;
  }

  private static NameSample partitions(List<GroupPosition> positions, Basis basis) {
    return NameSample.of(
        positions.stream()
            .filter(each -> each.basis() == basis)
            .map(each -> each.topic() + "-" + each.partition())
            .toList());
  }
}
