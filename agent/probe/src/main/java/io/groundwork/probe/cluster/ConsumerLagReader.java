package io.groundwork.probe.cluster;

import io.groundwork.agent.query.ConsumerGroups;
import io.groundwork.agent.query.ConsumerGroups.Group;
import io.groundwork.agent.query.ConsumerGroups.Some;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Compares the offsets that consumer groups have committed with the ends of the partitions. */
public final class ConsumerLagReader {
  /** Groups of Kafka Connect and share groups commit no offsets. */
  private static final Set<String> PROTOCOLS = Set.of("", "consumer", "streams");

  private static final Comparator<Group> BY_LAG =
      Comparator.comparingLong(Group::lag).reversed().thenComparing(Group::name);

  private final Admin admin;
  private final QueryDeadline deadline;

  /** The groups whose figures are incomplete. */
  private final Set<String> unread = new HashSet<>();

  /** The first offset of a partition, and the one after its last message. */
  record Range(long start, long end) {}

  public ConsumerLagReader(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /**
   * @param names maximum number of groups named of each kind
   */
  public ConsumerGroups read(int names) throws UnansweredException, InterruptedException {
    Map<String, Map<TopicPartition, Long>> committed = new TreeMap<>();
    Set<String> empty = new HashSet<>();
    for (GroupListing each :
        AdminFutures.get(admin.listGroups().all(), "listing consumer groups", deadline)) {
      if (PROTOCOLS.contains(each.protocol())) {
        committed.put(each.groupId(), new HashMap<>());
        if (each.groupState().equals(Optional.of(GroupState.EMPTY))) {
          empty.add(each.groupId());
        }
      }
    }
    Map<TopicPartition, Range> ranges = new HashMap<>();
    if (!committed.isEmpty()) {
      readCommitted(committed);
      ranges.putAll(ranges(committed));
    }
    List<Group> groups =
        committed.entrySet().stream().map(g -> group(g.getKey(), g.getValue(), ranges)).toList();
    return new ConsumerGroups(
        groups.size(),
        some(groups, group -> group.lag() > 0, BY_LAG, names),
        some(groups, group -> empty.contains(group.name()), BY_LAG, names),
        some(
            groups,
            group -> group.missed() > 0,
            Comparator.comparingLong(Group::missed).reversed().thenComparing(BY_LAG),
            names),
        some(groups, group -> unread.contains(group.name()), BY_LAG, names));
  }

  private static Some some(
      List<Group> groups, Predicate<Group> which, Comparator<Group> order, int names) {
    List<Group> all = groups.stream().filter(which).sorted(order).toList();
    return new Some(all.size(), List.copyOf(all.subList(0, Math.min(names, all.size()))));
  }

  /** Adds up the partitions of a group whose range is known. */
  static Group group(
      String name, Map<TopicPartition, Long> committed, Map<TopicPartition, Range> ranges) {
    Map<String, Long> lag = new TreeMap<>();
    Map<String, Long> missed = new TreeMap<>();
    committed.forEach(
        (partition, offset) -> {
          Range range = ranges.get(partition);
          if (range != null) {
            long next = Math.max(offset, range.start());
            lag.merge(partition.topic(), Math.max(0, range.end() - next), Long::sum);
            missed.merge(partition.topic(), next - offset, Long::sum);
          }
        });
    String topic =
        (sum(missed) > 0 ? missed : lag)
            .entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    return new Group(name, sum(lag), sum(missed), topic);
  }

  private static long sum(Map<String, Long> byTopic) {
    return byTopic.values().stream().mapToLong(Long::longValue).sum();
  }

  /** A group whose coordinator does not answer must not hide the others. */
  private void readCommitted(Map<String, Map<TopicPartition, Long>> committed)
      throws InterruptedException {
    Map<String, ListConsumerGroupOffsetsSpec> all = new HashMap<>();
    committed.keySet().forEach(name -> all.put(name, new ListConsumerGroupOffsetsSpec()));
    var asked = admin.listConsumerGroupOffsets(all);
    QueryDeadline soon = new QueryDeadline(deadline.remainingMillis() / 2);
    for (Map.Entry<String, Map<TopicPartition, Long>> group : committed.entrySet()) {
      try {
        AdminFutures.get(asked.partitionsToOffsetAndMetadata(group.getKey()), "offsets", soon)
            .forEach(
                (partition, offset) -> {
                  if (offset != null) {
                    group.getValue().put(partition, offset.offset());
                  }
                });
      } catch (UnansweredException e) {
        unread.add(group.getKey());
      }
    }
  }

  /**
   * Returns the ranges of the partitions that groups read. Deleted topics are left out. So are
   * partitions without a leader, for which the client would wait.
   */
  private Map<TopicPartition, Range> ranges(Map<String, Map<TopicPartition, Long>> committed)
      throws UnansweredException, InterruptedException {
    Set<TopicPartition> led = new HashSet<>();
    Set<TopicPartition> offline = new HashSet<>();
    for (TopicDescription topic : new KafkaMetadataReader(admin, deadline).topics().values()) {
      for (TopicPartitionInfo each : topic.partitions()) {
        boolean isOffline = each.leader() == null || each.leader().isEmpty();
        (isOffline ? offline : led).add(new TopicPartition(topic.name(), each.partition()));
      }
    }
    Set<TopicPartition> read = new HashSet<>();
    committed.forEach(
        (name, offsets) -> {
          offsets.keySet().stream().filter(led::contains).forEach(read::add);
          if (offsets.keySet().stream().anyMatch(offline::contains)) {
            unread.add(name);
          }
        });
    Map<TopicPartition, Long> starts = offsets(read, OffsetSpec.earliest());
    Map<TopicPartition, Range> ranges = new HashMap<>();
    offsets(read, OffsetSpec.latest())
        .forEach((each, end) -> ranges.put(each, new Range(starts.getOrDefault(each, end), end)));
    return ranges;
  }

  private Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec which)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
    partitions.forEach(partition -> asked.put(partition, which));
    Map<TopicPartition, Long> offsets = new HashMap<>();
    if (!asked.isEmpty()) {
      AdminFutures.get(admin.listOffsets(asked).all(), "reading the ends of partitions", deadline)
          .forEach((partition, info) -> offsets.put(partition, info.offset()));
    }
    return offsets;
  }
}
