package io.groundwork.controller.explorer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Answers each command as a test says, and otherwise with success. */
final class ScriptedCluster implements ExploredCluster {
  final List<String> journal = new ArrayList<>();
  final Set<String> hosts = new HashSet<>(Set.of("node1 process kafka = first"));
  Consumer<Step> effect = step -> {};
  Runnable dataCheck = () -> {};
  Runnable newClient = () -> {};

  private final Map<String, Deque<RunResult>> answers = new HashMap<>();

  static RunResult result(String arguments, int exit, String... events) {
    return new RunResult(
        arguments,
        exit,
        Stream.of(events).map(event -> Yaml.parse(event, JsonNode.class)).toList(),
        false);
  }

  /** Adds an answer for one run of this command. */
  void answer(String arguments, int exit, String... events) {
    answers
        .computeIfAbsent(arguments, each -> new ArrayDeque<>())
        .add(result(arguments, exit, events));
  }

  @Override
  public RunResult run(InventoryVersion inventory, String arguments) {
    journal.add(arguments + " with " + inventory.at("kafka/heap").asString(""));
    return Objects.requireNonNullElse(
        answers.getOrDefault(arguments, new ArrayDeque<>()).poll(), result(arguments, 0));
  }

  @Override
  public RunResult runUnderLoad(InventoryVersion inventory, Step step) {
    effect.accept(step);
    RunResult result = run(inventory, step.run());
    return new RunResult(step.run(), result.exit(), result.events(), step.fault() != null);
  }

  @Override
  public ClusterState hostState() {
    return new ClusterState(Set.copyOf(hosts));
  }

  @Override
  public ClusterState kafkaState() {
    return new ClusterState(Set.of());
  }

  @Override
  public void checkData() {
    dataCheck.run();
  }

  @Override
  public void useEveryPartition() {
    newClient.run();
  }

  @Override
  public void checkClients(InventoryVersion inventory, RunResult install) {
    journal.add("clients");
  }

  @Override
  public void checkFailover(List<String> topics) {
    journal.add("standby has " + topics);
  }

  @Override
  public void erase() {
    hosts.clear();
  }
}
