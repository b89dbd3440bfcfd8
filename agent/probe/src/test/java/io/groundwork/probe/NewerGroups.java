package io.groundwork.probe;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeShareGroupsResult;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberAssignment;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescriptionStatus;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Creates the answers of Kafka's client about share groups and streams groups, each with one
 * member.
 */
final class NewerGroups {
  private static final Node COORDINATOR = Node.noNode();

  private NewerGroups() {}

  static Object startOffsets(
      Collection<?> names,
      Map<String, Supplier<Map<TopicPartition, Long>>> groups,
      Optional<Long> lag) {
    Map<CoordinatorKey, KafkaFuture<?>> answers = new HashMap<>();
    for (Object name : names) {
      Map<TopicPartition, SharePartitionOffsetInfo> offsets = new HashMap<>();
      groups
          .get((String) name)
          .get()
          .forEach((partition, offset) ->
              offsets.put(
                  partition,
                  offset < 0 ? null : new SharePartitionOffsetInfo(offset, Optional.empty(), lag)));
      answers.put(CoordinatorKey.byGroupId((String) name), FakeAdmin.done(offsets));
    }
    return FakeAdmin.create(ListShareGroupOffsetsResult.class, answers);
  }

  static Object share(Collection<?> names, Map<String, Set<TopicPartition>> members) {
    return new DescribeShareGroupsResult(
        each(
            names,
            name -> {
              var member =
                  new ShareMemberDescription(
                      "m",
                      Optional.empty(),
                      "c",
                      "h",
                      new ShareMemberAssignment(members.get(name)),
                      1);
              return new ShareGroupDescription(
                  name, List.of(member), GroupState.STABLE, COORDINATOR, 1, 1);
            }));
  }

  static Object streams(Collection<?> names, Map<String, Set<TopicPartition>> members) {
    return new DescribeStreamsGroupsResult(
        each(
            names,
            name -> {
              List<String> sources = members.get(name).stream().map(TopicPartition::topic).toList();
              var part =
                  new StreamsGroupSubtopologyDescription(
                      "0", sources, List.of(), Map.of(), Map.of());
              return new StreamsGroupDescription(
                  name,
                  1,
                  1,
                  1,
                  List.of(part),
                  Collections.singleton(null),
                  GroupState.STABLE,
                  COORDINATOR,
                  Set.of(),
                  Optional.empty(),
                  StreamsGroupTopologyDescriptionStatus.NOT_REQUESTED,
                  Optional.empty());
            }));
  }

  private static <T> Map<String, KafkaFuture<T>> each(
      Collection<?> names, Function<String, T> answer) {
    return names.stream()
        .map(String.class::cast)
        .collect(
            Collectors.toMap(
                name -> name, name -> KafkaFuture.completedFuture(answer.apply(name))));
  }
}
