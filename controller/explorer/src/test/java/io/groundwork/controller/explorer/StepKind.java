package io.groundwork.controller.explorer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** An entry of steps.yaml, from which concrete steps are drawn. */
record StepKind(
    String name,
    int weight,
    boolean alone,
    int after,
    @Nullable String follows,
    List<String> when,
    @Nullable String part,
    List<Map<String, JsonNode>> edits,
    @Nullable Fault fault,
    List<String> commands,
    @Nullable Map<String, JsonNode> then) {
  static final List<StepKind> ALL = List.of(Yaml.resource("steps.yaml", StepKind[].class));

  StepKind {
    weight = Math.max(1, weight);
    when = Objects.requireNonNullElse(when, List.of());
    commands = Objects.requireNonNullElse(commands, List.of());
    edits =
        Objects.requireNonNullElse(edits, List.<Map<String, JsonNode>>of(Map.of())).stream()
            .map(each -> afterPart(part, each))
            .toList();
  }

  /** Returns a kind whose edits are computed. */
  static StepKind of(String name, int weight, List<Map<String, JsonNode>> edits) {
    return new StepKind(name, weight, false, 0, null, null, null, edits, null, null, null);
  }

  private static Map<String, JsonNode> afterPart(
      @Nullable String part, Map<String, JsonNode> edits) {
    Map<String, JsonNode> all = new LinkedHashMap<>(part == null ? Map.of() : World.part(part));
    all.putAll(edits);
    return all;
  }

  boolean canFollow(List<Step> before) {
    return before.size() >= after
        && (follows == null || before.stream().anyMatch(step -> step.kind().equals(follows)));
  }

  /** Checks whether both kinds need the same part of the inventory. */
  boolean isRelatedTo(StepKind other) {
    return when.stream().anyMatch(path -> !path.startsWith("!") && other.when.contains(path));
  }

  /** Returns the edits to choose from; none if the kind does not apply or would do nothing. */
  List<Map<String, JsonNode>> choices(InventoryVersion inventory) {
    if (!when.stream().allMatch(inventory::has)) {
      return List.of();
    }
    return edits.stream()
        .filter(each -> !commands.isEmpty() || !inventory.with(each).equals(inventory))
        .toList();
  }
}
