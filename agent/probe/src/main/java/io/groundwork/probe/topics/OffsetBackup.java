package io.groundwork.probe.topics;

import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.BackupQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.wire.NumberMap;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.GroupKind;
import io.groundwork.probe.client.GroupList;
import io.groundwork.probe.client.GroupPage;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the consumer offsets for a backup, and the ids of the topics that they belong to. */
public record OffsetBackup(Admin admin, QueryDeadline deadline) {
  /** The offsets, and the characters of their metadata, that end a page. */
  private static final int PAGE_OFFSETS = 100_000;

  private static final int PAGE_CHARACTERS = 4 << 20;

  /** Longer than Kafka takes by default to notice that a broker has failed. */
  private static final int BROKER_MILLIS = 20_000;

  public BackupAnswer.Catalog catalog() throws UnansweredException, InterruptedException {
    KafkaFuture<String> clusterId = admin.describeCluster().clusterId();
    AdminPages pages = new AdminPages(admin, deadline);
    Set<String> names = pages.topicNames();
    GroupList listed = GroupList.readAvailable(admin, names, BROKER_MILLIS, deadline);
    if (listed.gap() != null) {
      // A broker that had just failed is no longer asked.
      listed = GroupList.readAvailable(admin, names, BROKER_MILLIS, deadline);
    }
    Map<String, String> ids = new TreeMap<>();
    List<Integer> partitions = new ArrayList<>();
    pages.topics(
        names,
        topic -> {
          partitions.add(topic.partitions().size());
          if (!TopicState.INTERNAL.contains(topic.name()) && !ProbeTopic.isName(topic.name())) {
            Uuid id = topic.topicId();
            ids.put(topic.name(), id == null || id.equals(Uuid.ZERO_UUID) ? "" : id.toString());
          }
        });
    Set<String> groups = new TreeSet<>();
    Set<String> active = new TreeSet<>();
    Set<String> others = new TreeSet<>();
    for (GroupListing group : listed.groups()) {
      GroupKind kind = GroupKind.of(group);
      if (kind == GroupKind.SHARE || kind == GroupKind.UNKNOWN) {
        others.add(group.groupId());
      } else if (kind != GroupKind.WORKERS) {
        groups.add(group.groupId());
        if (group
            .groupState()
            .filter(state -> state != GroupState.EMPTY && state != GroupState.DEAD)
            .isPresent()) {
          active.add(group.groupId());
        }
      }
    }
    return new BackupAnswer.Catalog(
        AdminFutures.get(clusterId, "reading the cluster's id", deadline),
        ids,
        partitions.stream().mapToInt(Integer::intValue).sum(),
        List.copyOf(groups),
        List.copyOf(active),
        List.copyOf(others),
        listed.gap());
  }

  /**
   * Ends the page early if half of the time is over, so that slow coordinators only take longer.
   */
  public BackupAnswer.Groups offsets(BackupQuery.ReadOffsets query)
      throws UnansweredException, InterruptedException {
    List<Group> groups = new ArrayList<>();
    long count = 0;
    long characters = 0;
    Map<String, Map<Integer, Long>> epochs = new HashMap<>();
    for (GroupPage page :
        GroupPage.split(admin, GroupKind.CONSUMER, query.groups(), query.partitions())) {
      var asked =
          admin.listConsumerGroupOffsets(
              page.groups().stream()
                  .collect(
                      Collectors.toMap(name -> name, name -> new ListConsumerGroupOffsetsSpec())));
      for (String name : page.groups()) {
        Group group =
            group(
                name,
                AdminFutures.get(
                    asked.partitionsToOffsetAndMetadata(name),
                    "reading the offsets of group " + name,
                    deadline),
                epochs);
        groups.add(group);
        count += group.count();
        characters +=
            group.metadata().values().stream()
                .flatMap(texts -> texts.values().stream())
                .mapToLong(String::length)
                .sum();
        if (count >= PAGE_OFFSETS
            || characters >= PAGE_CHARACTERS
            || deadline.remainingMillis() < deadline.totalMillis() / 2) {
          return new BackupAnswer.Groups(groups);
        }
      }
    }
    return new BackupAnswer.Groups(groups);
  }

  /**
   * An offset that was committed without a leader epoch gets the present one of its partition.
   *
   * @param present the leader epochs that have been read so far, by topic
   */
  private Group group(
      String name,
      Map<TopicPartition, OffsetAndMetadata> committed,
      Map<String, Map<Integer, Long>> present)
      throws UnansweredException, InterruptedException {
    Map<String, Map<Integer, String>> metadata = new TreeMap<>();
    committed.forEach((partition, offset) -> {
      if (offset != null && !offset.metadata().isEmpty()) {
        metadata
            .computeIfAbsent(partition.topic(), topic -> new TreeMap<>())
            .put(partition.partition(), offset.metadata());
      }
    });
    var offsets = GroupPage.byTopic(committed, OffsetAndMetadata::offset);
    var own = GroupPage.byTopic(committed, each -> each.leaderEpoch().orElse(-1));
    present.putAll(
        leaderEpochs(
            offsets.entrySet().stream()
                .filter(each ->
                    own.getOrDefault(each.getKey(), Map.of()).size() < each.getValue().size())
                .map(Map.Entry::getKey)
                .filter(topic -> !present.containsKey(topic))
                .toList()));
    Map<String, Map<Integer, Long>> epochs = new TreeMap<>();
    offsets.forEach((topic, partitions) -> {
      Map<Integer, Long> known = new HashMap<>(present.getOrDefault(topic, Map.of()));
      known.putAll(own.getOrDefault(topic, Map.of()));
      known.keySet().removeIf(number -> !partitions.containsKey(number));
      epochs.put(topic, NumberMap.copyOf(known));
    });
    return new Group(name, offsets, metadata, epochs);
  }

  /** Leaves out offline partitions, which must not prevent a backup. */
  private Map<String, Map<Integer, Long>> leaderEpochs(List<String> topics)
      throws UnansweredException, InterruptedException {
    AdminPages pages = new AdminPages(admin, deadline);
    List<TopicPartition> led = new ArrayList<>();
    pages.topics(
        topics,
        topic ->
            topic.partitions().stream()
                .filter(each -> each.leader() != null && each.leader().id() >= 0)
                .forEach(each -> led.add(new TopicPartition(topic.name(), each.partition()))));
    Map<String, Map<Integer, Long>> epochs = new HashMap<>();
    pages.offsets(
        led,
        partition -> OffsetSpec.latest(),
        List.of(UnknownTopicOrPartitionException.class),
        (partition, end) -> {
          var ofTopic = epochs.computeIfAbsent(partition.topic(), topic -> new HashMap<>());
          end.leaderEpoch().ifPresent(epoch -> ofTopic.put(partition.partition(), (long) epoch));
        });
    epochs.replaceAll((topic, byPartition) -> NumberMap.copyOf(byPartition));
    return epochs;
  }
}
