package io.groundwork.controller.component.pulsar;

import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.controller.component.kubernetes.WorkloadRules;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.bind.DidYouMean;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Validates {@code pulsar.values}. helm itself accepts any value, and ignores unknown ones. */
final class ChartValueValidation {
  private static final String COUNT = "replicaCount";

  private final Inventory inventory;
  private final SettingProblems problems;

  private ChartValueValidation(Inventory inventory, SettingProblems problems) {
    this.inventory = inventory;
    this.problems = problems;
  }

  static void check(Inventory inventory, SettingProblems problems) {
    PodPlacement placement = PodPlacement.of(inventory, PulsarComponent.NAME);
    PulsarSettings settings = PulsarComponent.settings(placement.hosts().get(0));
    if (settings.values().isEmpty()) {
      return;
    }
    ChartValueValidation validation = new ChartValueValidation(inventory, problems);
    JsonNode values = PulsarValues.given(settings);
    validation.entries(List.of(), values);
    validation.counts(values, placement.hosts().size());
    validation.copies(
        values, new PulsarValues(settings, placement.hosts().size(), List.of(), null, ""));
  }

  private void entries(List<String> path, JsonNode map) {
    for (Map.Entry<String, JsonNode> entry : map.properties()) {
      List<String> keys = Stream.concat(path.stream(), Stream.of(entry.getKey())).toList();
      Violation violation = entry(keys, entry.getValue());
      report(violation, keys);
      if (violation == null && entry.getValue().isObject()) {
        entries(keys, entry.getValue());
      }
    }
  }

  private @Nullable Violation entry(List<String> keys, JsonNode value) {
    String path = String.join(".", keys);
    String key = keys.get(keys.size() - 1);
    Optional<ReservedValue> reserved = ReservedValue.ofPath(path);
    if (reserved.isPresent()) {
      return reserved.get().refusal(path);
    }
    if (keys.size() > 1 && keys.get(keys.size() - 2).equals(PulsarValues.CONFIG_DATA)) {
      return property(path, key, value);
    }
    boolean isInSection =
        keys.size() == 1 || (keys.size() == 2 && ReservedValue.isBelow(keys.get(0)));
    if (isInSection && key.contains(".")) {
      return new Violation(
          "helm ignores the key " + key, "write a map for each part of it, as in a: {b: value}");
    }
    if (!value.isObject() && (ReservedValue.isBelow(path) || isMap(keys))) {
      return new Violation(
          path + ": expected keys and values", "anything else would remove the values below it");
    }
    if (path.equals(PulsarValues.EXTRA_OBJECTS) && !value.isArray()) {
      return new Violation(path + ": expected a list", "write a - before each object");
    }
    return switch (key) {
      case "extraEnvs" -> item(path, value, "name", ReservedValue::ofVariable);
      case "extraVolumeMounts" -> item(path, value, "mountPath", ReservedValue::ofMount);
      default -> keys.size() == 1 ? spelling(key) : null;
    };
  }

  private static boolean isMap(List<String> keys) {
    return PulsarValues.PARTS.contains(keys.get(0))
        && (keys.size() == 1 || keys.equals(List.of(keys.get(0), PulsarValues.CONFIG_DATA)));
  }

  private @Nullable Violation property(String path, String name, JsonNode value) {
    if (value.isContainer()) {
      return new Violation(path + ": expected a single value", "write a list as one text: a,b");
    }
    return ReservedValue.ofVariable(name)
        .map(reserved -> reserved.refusal(path))
        .orElseGet(() -> WorkloadRules.secret(name, value.asString(""), inventory));
  }

  /** Returns the refusal of the first item of a list whose field has a reserved value. */
  private static @Nullable Violation item(
      String path,
      JsonNode list,
      String field,
      Function<String, Optional<ReservedValue>> reserved) {
    return list.findValues(field).stream()
        .map(value -> value.asString(""))
        .flatMap(
            text -> reserved.apply(text).map(each -> each.refusal(text + " in " + path)).stream())
        .findFirst()
        .orElse(null);
  }

  private static @Nullable Violation spelling(String key) {
    String meant =
        key.matches("bookies?") ? "bookkeeper" : DidYouMean.suggest(key, PulsarValues.PARTS);
    return meant == null || meant.equals(key)
        ? null
        : Violation.warning("the chart has no value " + key + ", so helm ignores it", meant);
  }

  private void counts(JsonNode values, int nodes) {
    for (String part : PulsarValues.PARTS) {
      JsonNode count = values.path(part).path(COUNT);
      if (!count.isMissingNode() && !part.equals("autorecovery")) {
        report(count(part, YamlValues.wholeNumber(count, 0), nodes), List.of(part, COUNT));
      }
    }
  }

  private static @Nullable Violation count(String part, int count, int nodes) {
    if (count < 1) {
      return new Violation(part + " needs at least one pod", "set a whole number from 1 on");
    }
    if (part.equals("zookeeper") && count % 2 == 0) {
      return new Violation(
          "ZooKeeper with " + count + " members survives no more failures than with one less",
          "set an odd number");
    }
    return part.matches("zookeeper|bookkeeper") && count > nodes
        ? new Violation(
            "%d pods of %s need volumes on as many hosts, but %d have the role pulsar"
                .formatted(count, part, nodes),
            "add the role to more hosts, or set at most " + nodes)
        : null;
  }

  /** Brokers do not start before there are as many bookies as a message is spread over. */
  private void copies(JsonNode values, PulsarValues defaults) {
    int bookies =
        YamlValues.wholeNumber(values.path("bookkeeper").path(COUNT), defaults.replicas());
    String key = "managedLedgerDefaultEnsembleSize";
    JsonNode set = values.path("broker").path(PulsarValues.CONFIG_DATA).path(key);
    int ensemble = YamlValues.wholeNumber(set, defaults.copies());
    if (bookies > 0 && ensemble > bookies) {
      report(
          new Violation(
              "each topic needs " + ensemble + " bookies, but there would be " + bookies,
              "raise bookkeeper.replicaCount, or lower "
                  + key
                  + " and the quorums in broker.configData"),
          set.isMissingNode()
              ? List.of("bookkeeper", COUNT)
              : List.of("broker", PulsarValues.CONFIG_DATA, key));
    }
  }

  private void report(@Nullable Violation violation, List<String> keys) {
    problems.checkShared(
        violation, Stream.concat(Stream.of("values"), keys.stream()).toArray(String[]::new));
  }
}
