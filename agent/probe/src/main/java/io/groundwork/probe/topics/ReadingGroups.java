package io.groundwork.probe.topics;

import io.groundwork.agent.query.TopicContents.Reader;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/** Finds the consumer groups that have offsets of topics, or members that read them. */
final class ReadingGroups {
  private static final String CONSUMER = "consumer";

  private final Admin admin;
  private final QueryDeadline deadline;

  ReadingGroups(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /** Returns the groups by topic, in the order of their names. */
  Map<String, List<Reader>> of(Set<String> topics)
      throws UnansweredException, InterruptedException {
    Map<String, GroupListing> groups = new TreeMap<>();
    for (GroupListing group :
        AdminFutures.get(admin.listGroups().all(), "listing groups", deadline)) {
      // Share groups keep no offsets of this kind.
      if (group.type().orElse(GroupType.CLASSIC) != GroupType.SHARE) {
        groups.put(group.groupId(), group);
      }
    }
    Map<String, List<Reader>> readers = new HashMap<>();
    if (groups.isEmpty()) {
      return readers;
    }
    var offsets = offsets(groups.keySet());
    Map<String, Set<String>> assigned = assignedTopics(groups.values());
    for (GroupListing group : groups.values()) {
      Map<String, Map<Integer, Long>> committed =
          byTopic(offsets.getOrDefault(group.groupId(), Map.of()));
      Set<String> active = assigned.getOrDefault(group.groupId(), Set.of());
      if (active.isEmpty() && hasMembers(group)) {
        // Its members have no partitions during a rebalance, or Kafka Streams has assigned them.
        active = committed.keySet();
      }
      Set<String> read = new TreeSet<>(committed.keySet());
      read.addAll(active);
      read.retainAll(topics);
      for (String topic : read) {
        readers
            .computeIfAbsent(topic, name -> new ArrayList<>())
            .add(
                new Reader(
                    group.groupId(),
                    active.contains(topic),
                    committed.getOrDefault(topic, Map.of())));
      }
    }
    return readers;
  }

  private static boolean hasMembers(GroupListing group) {
    GroupState state = group.groupState().orElse(GroupState.UNKNOWN);
    return state != GroupState.EMPTY && state != GroupState.DEAD;
  }

  private Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets(Set<String> groups)
      throws UnansweredException, InterruptedException {
    Map<String, ListConsumerGroupOffsetsSpec> all = new HashMap<>();
    groups.forEach(group -> all.put(group, new ListConsumerGroupOffsetsSpec()));
    return AdminFutures.get(
        admin.listConsumerGroupOffsets(all).all(), "reading the offsets of groups", deadline);
  }

  private static Map<String, Map<Integer, Long>> byTopic(
      Map<TopicPartition, OffsetAndMetadata> offsets) {
    Map<String, Map<Integer, Long>> byTopic = new HashMap<>();
    offsets.forEach(
        (partition, offset) -> {
          if (offset != null) {
            byTopic
                .computeIfAbsent(partition.topic(), topic -> new TreeMap<>())
                .put(partition.partition(), offset.offset());
          }
        });
    return byTopic;
  }

  /** Returns the topics that members have partitions of, by group. */
  private Map<String, Set<String>> assignedTopics(Collection<GroupListing> groups)
      throws UnansweredException, InterruptedException {
    List<String> consumers =
        groups.stream()
            .filter(group -> hasMembers(group) && group.protocol().equals(CONSUMER))
            .map(GroupListing::groupId)
            .toList();
    Map<String, Set<String>> assigned = new HashMap<>();
    if (consumers.isEmpty()) {
      return assigned;
    }
    for (ConsumerGroupDescription group :
        AdminFutures.get(
                admin.describeConsumerGroups(consumers).all(), "describing groups", deadline)
            .values()) {
      Set<String> topics = new HashSet<>();
      group
          .members()
          .forEach(
              member -> member.assignment().topicPartitions().forEach(p -> topics.add(p.topic())));
      assigned.put(group.groupId(), topics);
    }
    return assigned;
  }
}
