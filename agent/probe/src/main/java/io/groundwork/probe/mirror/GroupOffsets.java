package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.GroupKind;
import io.groundwork.probe.topics.ReadingGroups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/** Reads and commits the offsets of consumer groups in one cluster. */
record GroupOffsets(ClusterClient cluster) {

  private static final int GROUPS_AT_ONCE = 100;

  /** Returns the consumer groups that a mirror selects. */
  List<String> selected(MirrorSelection selection)
      throws UnansweredException, InterruptedException {
    return cluster.groups().stream()
        .filter(group -> GroupKind.of(group) == GroupKind.CONSUMER)
        .map(GroupListing::groupId)
        .filter(selection::hasGroup)
        .sorted()
        .toList();
  }

  /**
   * Returns the selected groups that read these topics, and whose positions a mirror cannot carry.
   */
  List<TopicContents.Reader> notCarried(MirrorSelection selection, Set<String> topics)
      throws UnansweredException, InterruptedException {
    List<GroupListing> others =
        cluster.groups().stream()
            .filter(group ->
                selection.hasGroup(group.groupId())
                    && GroupKind.of(group) != GroupKind.CONSUMER
                    && GroupKind.of(group) != GroupKind.WORKERS)
            .toList();
    return new ReadingGroups(cluster.admin(), cluster.deadline())
        .of(topics, others).values().stream().flatMap(List::stream).toList();
  }

  /** Returns the offsets in some topics, by group. Groups without any are left out. */
  SortedMap<String, Map<TopicPartition, OffsetAndMetadata>> committed(
      List<String> groups, Predicate<String> topics)
      throws UnansweredException, InterruptedException {
    SortedMap<String, Map<TopicPartition, OffsetAndMetadata>> all = new TreeMap<>();
    for (int i = 0; i < groups.size(); i += GROUPS_AT_ONCE) {
      Map<String, ListConsumerGroupOffsetsSpec> asked = new HashMap<>();
      groups
          .subList(i, Math.min(groups.size(), i + GROUPS_AT_ONCE))
          .forEach(group -> asked.put(group, new ListConsumerGroupOffsetsSpec()));
      for (var group :
          cluster
              .get(
                  cluster.admin().listConsumerGroupOffsets(asked).all(),
                  "reading the offsets of groups")
              .entrySet()) {
        group
            .getValue()
            .forEach((partition, offset) -> {
              if (offset != null && offset.offset() >= 0 && topics.test(partition.topic())) {
                all.computeIfAbsent(group.getKey(), name -> new HashMap<>()).put(partition, offset);
              }
            });
      }
    }
    return all;
  }

  /**
   * Returns the groups that have members, and read the topics.
   *
   * @param readers groups that count whatever their members are assigned now
   */
  Set<String> active(List<String> groups, Set<String> readers, Predicate<String> topics)
      throws UnansweredException, InterruptedException {
    Set<String> active = new TreeSet<>();
    for (var group : cluster.admin().describeConsumerGroups(groups).describedGroups().entrySet()) {
      if (cluster.succeeds(group.getValue(), "describing groups", GroupIdNotFoundException.class)
          && cluster.get(group.getValue(), "describing groups").members().stream()
              .anyMatch(member ->
                  readers.contains(group.getKey())
                      || member.assignment().topicPartitions().stream()
                          .anyMatch(each -> topics.test(each.topic())))) {
        active.add(group.getKey());
      }
    }
    return active;
  }

  Answer.Text set(List<GroupPosition> positions) throws UnansweredException, InterruptedException {
    Map<String, Map<TopicPartition, OffsetAndMetadata>> byGroup = new TreeMap<>();
    for (GroupPosition each : positions) {
      byGroup
          .computeIfAbsent(each.group(), group -> new HashMap<>())
          .put(partition(each), new OffsetAndMetadata(each.offset(), each.metadata()));
    }
    for (var group : byGroup.entrySet()) {
      var altered =
          cluster.admin().alterConsumerGroupOffsets(group.getKey(), group.getValue()).all();
      if (!cluster.succeeds(
          altered, "setting the offsets of " + group.getKey(), UnknownMemberIdException.class)) {
        throw new UnansweredException(
            "the group " + group.getKey() + " has members in this cluster; stop them", false);
      }
    }
    return new Answer.Text("set");
  }

  Answer.Text check(List<GroupPosition> positions)
      throws UnansweredException, InterruptedException {
    var committed =
        committed(positions.stream().map(GroupPosition::group).distinct().toList(), topic -> true);
    for (GroupPosition each : positions) {
      OffsetAndMetadata found = committed.getOrDefault(each.group(), Map.of()).get(partition(each));
      if (found == null || found.offset() != each.offset()) {
        throw new UnansweredException(
            "the group "
                + each.group()
                + " has "
                + (found == null ? "no offset" : "the offset " + found.offset())
                + " in "
                + partition(each)
                + " instead of "
                + each.offset(),
            false);
      }
    }
    return new Answer.Text("read back");
  }

  private static TopicPartition partition(GroupPosition position) {
    return new TopicPartition(position.topic(), position.partition());
  }
}
