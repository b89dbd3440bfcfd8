package io.groundwork.probe.client;

import io.groundwork.agent.wire.NumberMap;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.internals.KafkaFutureImpl;

/** Some groups of one kind, whose offsets or members fit into memory together. */
public record GroupPage(Admin admin, GroupKind kind, List<String> groups) {
  /** The most offsets in one answer of the client, in which each takes about 250 bytes. */
  private static final int OFFSETS = 200_000;

  private static final int GROUPS = 500;

  /**
   * Splits groups into pages. Kafka does not say how many offsets a group has, so each is taken to
   * have one for every partition.
   *
   * @param partitions the number of the cluster's partitions
   */
  public static List<GroupPage> split(Admin admin, Map<String, GroupKind> groups, int partitions) {
    List<GroupPage> pages = new ArrayList<>();
    for (GroupKind kind : GroupKind.values()) {
      pages.addAll(
          split(
              admin,
              kind,
              groups.keySet().stream().filter(name -> groups.get(name) == kind).toList(),
              partitions));
    }
    return pages;
  }

  /** Splits groups of one kind into pages, and keeps their order. */
  public static List<GroupPage> split(
      Admin admin, GroupKind kind, Collection<String> groups, int partitions) {
    int size = Math.max(1, Math.min(GROUPS, OFFSETS / Math.max(1, partitions)));
    return AdminPages.split(groups, size).stream()
        .map(page -> new GroupPage(admin, kind, page))
        .toList();
  }

  /**
   * Sends the request for the offsets, and does not wait.
   *
   * @return for each group in order, the offsets of each topic by the number of the partition
   */
  public Map<String, KafkaFuture<Map<String, Map<Integer, Long>>>> requestOffsets() {
    return switch (kind) {
      case SHARE -> {
        var asked = admin.listShareGroupOffsets(byGroup(group -> new ListShareGroupOffsetsSpec()));
        yield byGroup(
            group -> asked.partitionsToOffsetInfo(group).thenApply(GroupPage::startOffsets));
      }
      case UNKNOWN -> {
        KafkaFutureImpl<Map<String, Map<Integer, Long>>> unknown = new KafkaFutureImpl<>();
        unknown.completeExceptionally(
            new UnsupportedOperationException("the type of the group is unknown"));
        yield byGroup(group -> unknown);
      }
      case CONSUMER, STREAMS, WORKERS, OWN_PROTOCOL -> {
        var asked =
            admin.listConsumerGroupOffsets(byGroup(group -> new ListConsumerGroupOffsetsSpec()));
        yield byGroup(group ->
            asked
                .partitionsToOffsetAndMetadata(group)
                .thenApply(all -> byTopic(all, OffsetAndMetadata::offset)));
      }
    };
  }

  /**
   * Requests the lag that Kafka itself counts for share groups, from 4.2 on. Their start offset is
   * stored with an acknowledgement, before it takes effect, so it stays one of them behind.
   *
   * @return the same structure as {@link #requestOffsets}; empty for other kinds
   */
  public Map<String, KafkaFuture<Map<String, Map<Integer, Long>>>> requestLags() {
    if (kind != GroupKind.SHARE) {
      return Map.of();
    }
    var asked = admin.listShareGroupOffsets(byGroup(group -> new ListShareGroupOffsetsSpec()));
    return byGroup(group ->
        asked
            .partitionsToOffsetInfo(group)
            .thenApply(all -> byTopic(all, each -> each.lag().orElse(-1L))));
  }

  private <T> Map<String, T> byGroup(Function<String, T> value) {
    Map<String, T> all = new LinkedHashMap<>();
    groups.forEach(group -> all.put(group, value.apply(group)));
    return all;
  }

  /**
   * A share group is done with all messages before its start offset. It has none in a topic in
   * which it has acknowledged nothing.
   */
  private static Map<String, Map<Integer, Long>> startOffsets(
      Map<TopicPartition, SharePartitionOffsetInfo> offsets) {
    Map<String, Map<Integer, Long>> byTopic =
        byTopic(offsets, SharePartitionOffsetInfo::startOffset);
    offsets.keySet().forEach(partition -> byTopic.putIfAbsent(partition.topic(), Map.of()));
    return byTopic;
  }

  /** Returns the same offsets. Fails unless all groups' coordinators answer. */
  public Map<String, Map<String, Map<Integer, Long>>> offsets(QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Map<String, Map<String, Map<Integer, Long>>> offsets = new LinkedHashMap<>();
    for (var each : requestOffsets().entrySet()) {
      String what = "reading the offsets of group " + each.getKey();
      offsets.put(each.getKey(), AdminFutures.get(each.getValue(), what, deadline));
    }
    return offsets;
  }

  /** Sorts offsets by topic and partition, and leaves out those that are not set. */
  public static <T> Map<String, Map<Integer, Long>> byTopic(
      Map<TopicPartition, T> offsets, ToLongFunction<T> number) {
    Map<String, Map<Integer, Long>> byTopic = new HashMap<>();
    offsets.forEach((partition, offset) -> {
      if (offset != null && number.applyAsLong(offset) >= 0) {
        byTopic
            .computeIfAbsent(partition.topic(), topic -> new HashMap<>())
            .put(partition.partition(), number.applyAsLong(offset));
      }
    });
    byTopic.replaceAll((topic, byPartition) -> NumberMap.copyOf(byPartition));
    return new TreeMap<>(byTopic);
  }

  /**
   * Returns the topics that members have partitions of, for each group that has members.
   *
   * @param isAsked selects the groups
   */
  public Map<String, Set<String>> assignedTopics(Predicate<String> isAsked, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    List<String> asked = groups.stream().filter(isAsked).toList();
    if (asked.isEmpty()) {
      return Map.of();
    }
    return switch (kind) {
      case CONSUMER ->
          assigned(
              admin.describeConsumerGroups(asked).describedGroups(),
              group ->
                  group.members().stream()
                      .map(member -> topics(member.assignment().topicPartitions())),
              deadline);
      case SHARE ->
          assigned(
              admin.describeShareGroups(asked).describedGroups(),
              group ->
                  group.members().stream()
                      .map(member -> topics(member.assignment().topicPartitions())),
              deadline);
      case STREAMS ->
          assigned(
              admin.describeStreamsGroups(asked).describedGroups(),
              group -> group.members().stream().limit(1).map(member -> topology(group)),
              deadline);
      case WORKERS, OWN_PROTOCOL, UNKNOWN -> Map.of();
    };
  }

  private static List<String> topics(Set<TopicPartition> partitions) {
    return partitions.stream().map(TopicPartition::topic).distinct().toList();
  }

  /** An application also reads its changelogs, whenever a task moves. */
  private static List<String> topology(StreamsGroupDescription group) {
    List<String> topics = new ArrayList<>();
    for (var part : group.subtopologies()) {
      topics.addAll(part.sourceTopics());
      topics.addAll(part.repartitionSourceTopics().keySet());
      topics.addAll(part.stateChangelogTopics().keySet());
    }
    return topics;
  }

  private static <D> Map<String, Set<String>> assigned(
      Map<String, KafkaFuture<D>> described,
      Function<D, Stream<List<String>>> topicsOfMembers,
      QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Map<String, Set<String>> assigned = new HashMap<>();
    for (var each : described.entrySet()) {
      String what = "describing group " + each.getKey();
      AdminFutures.await(each.getValue(), what, GroupIdNotFoundException.class, deadline);
      if (!each.getValue().isCompletedExceptionally()) {
        topicsOfMembers
            .apply(AdminFutures.get(each.getValue(), what, deadline))
            .forEach(topics ->
                assigned.computeIfAbsent(each.getKey(), group -> new TreeSet<>()).addAll(topics));
      }
    }
    return assigned;
  }
}
