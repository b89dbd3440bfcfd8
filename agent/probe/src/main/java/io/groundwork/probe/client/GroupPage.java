package io.groundwork.probe.client;

import io.groundwork.agent.wire.NumberMap;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Some consumer groups, whose offsets or members fit into memory together. */
public record GroupPage(Admin admin, List<String> groups) {
  /** The most offsets in one answer of the client, in which each takes about 250 bytes. */
  private static final int OFFSETS = 200_000;

  private static final int GROUPS = 500;

  /**
   * Splits groups into pages. Kafka does not say how many offsets a group has, so each is taken to
   * have one for every partition.
   *
   * @param partitions the number of the cluster's partitions
   */
  public static List<GroupPage> split(Admin admin, Collection<String> groups, int partitions) {
    int size = Math.max(1, Math.min(GROUPS, OFFSETS / Math.max(1, partitions)));
    return AdminPages.split(groups, size).stream().map(page -> new GroupPage(admin, page)).toList();
  }

  /**
   * Sends the request for the offsets, and does not wait.
   *
   * @return for each group in order, the offsets of each topic by the number of the partition
   */
  public Map<String, KafkaFuture<Map<String, Map<Integer, Long>>>> requestOffsets() {
    Map<String, ListConsumerGroupOffsetsSpec> all = new HashMap<>();
    groups.forEach(group -> all.put(group, new ListConsumerGroupOffsetsSpec()));
    var asked = admin.listConsumerGroupOffsets(all);
    Map<String, KafkaFuture<Map<String, Map<Integer, Long>>>> answers = new LinkedHashMap<>();
    for (String group : groups) {
      answers.put(group, asked.partitionsToOffsetAndMetadata(group).thenApply(GroupPage::byTopic));
    }
    return answers;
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

  private static Map<String, Map<Integer, Long>> byTopic(
      Map<TopicPartition, OffsetAndMetadata> offsets) {
    Map<String, Map<Integer, Long>> byTopic = new HashMap<>();
    offsets.forEach(
        (partition, offset) -> {
          if (offset != null) {
            byTopic
                .computeIfAbsent(partition.topic(), topic -> new HashMap<>())
                .put(partition.partition(), offset.offset());
          }
        });
    byTopic.replaceAll((topic, byPartition) -> NumberMap.copyOf(byPartition));
    return new TreeMap<>(byTopic);
  }

  /**
   * Returns the topics that members have partitions of, for each group that has members.
   *
   * @param isAsked selects the groups, which must be those of consumers
   */
  public Map<String, Set<String>> assignedTopics(Predicate<String> isAsked, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    List<String> asked = groups.stream().filter(isAsked).toList();
    Map<String, Set<String>> assigned = new HashMap<>();
    if (asked.isEmpty()) {
      return assigned;
    }
    for (var each : admin.describeConsumerGroups(asked).describedGroups().entrySet()) {
      String what = "describing group " + each.getKey();
      AdminFutures.await(each.getValue(), what, GroupIdNotFoundException.class, deadline);
      if (!each.getValue().isCompletedExceptionally()) {
        for (var member : AdminFutures.get(each.getValue(), what, deadline).members()) {
          Set<String> topics = assigned.computeIfAbsent(each.getKey(), group -> new TreeSet<>());
          member.assignment().topicPartitions().forEach(p -> topics.add(p.topic()));
        }
      }
    }
    return assigned;
  }
}
