package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationAnswer.GroupOffsets;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.fixture.FakeQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a cluster stores. It answers for two groups at a time, as if they filled a page. */
final class FakeContents implements FakeQueries {
  final Map<String, String> values = new TreeMap<>();

  /** The description of each topic, by its name. */
  final Map<String, String> topics = new TreeMap<>();

  final Map<String, GroupOffsets> groups = new TreeMap<>();
  final List<String> standalone = new ArrayList<>();
  int partitions = 1;

  static boolean answers(NodeQuery<?> query) {
    return query instanceof MigrationQuery.Contents
        || query instanceof MigrationQuery.ListNames
        || query instanceof MigrationQuery.Topics
        || query instanceof MigrationQuery.Offsets;
  }

  /** Sets a group without members. */
  void idle(String name, Map<String, Map<Integer, Long>> offsets) {
    groups.put(name, new GroupOffsets(name, false, List.of(), offsets));
  }

  /** Sets a group whose members have no partitions. */
  void rebalancing(String name, Map<String, Map<Integer, Long>> offsets) {
    groups.put(name, new GroupOffsets(name, true, List.of(), offsets));
  }

  /** Sets a group whose members read one topic. */
  void reading(String name, String topic, Map<String, Map<Integer, Long>> offsets) {
    groups.put(name, new GroupOffsets(name, true, List.of(topic), offsets));
  }

  @Override
  public Answer answer(String host, NodeQuery<?> query) {
    return switch (query) {
      case MigrationQuery.ListNames _ ->
          new MigrationAnswer.Names(
              List.copyOf(topics.keySet()), partitions, List.copyOf(groups.keySet()), standalone);
      case MigrationQuery.Topics page ->
          new MigrationAnswer.Contents(
              page.names().stream()
                  .filter(topics::containsKey)
                  .collect(
                      Collectors.toMap(name -> MigrationQuery.Contents.TOPIC + name, topics::get)));
      case MigrationQuery.Offsets page ->
          new MigrationAnswer.OffsetPage(
              page.groups().stream()
                  .limit(2)
                  .map(name ->
                      groups.getOrDefault(name, new GroupOffsets(name, false, List.of(), Map.of())))
                  .toList());
      default -> new MigrationAnswer.Contents(Map.copyOf(values));
    };
  }
}
