package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers lists as kubectl prints them, from objects in YAML. An object's uid is its name. */
public final class FakeApiServer implements NodeQueries {
  static final Instant START = Instant.parse("2026-12-19T10:00:00Z");
  private static final Pattern STEP =
      Pattern.compile("(\\.\\.?)((?:\\\\\\.|[\\w/-])+)|\\[(\\*|0|\\?\\(@\\.type==\"(\\w+)\"\\))]");

  private final List<ObjectNode> objects = new ArrayList<>();
  String log = "";

  /** Adds an object of the namespace a, created a second after the start, or changes it. */
  public FakeApiServer put(String kind, String name, String fields) {
    ObjectNode object =
        objects.stream()
            .filter(each -> each.at("/metadata/name").asString("").equals(name))
            .findFirst()
            .orElseGet(() -> add(kind, name));
    YamlValues.merge(object, YamlValues.parse("{" + fields + "}"));
    return this;
  }

  private ObjectNode add(String kind, String name) {
    ObjectNode object =
        YamlValues.parse(
            "{apiVersion: %s/v1, kind: %s, metadata: {name: %s, uid: %3$s, namespace: a, generation: 1, creationTimestamp: '%s'}}"
                .formatted(
                    kind.equals("Job") ? "batch" : "apps", kind, name, START.plusSeconds(1)));
    objects.add(object);
    return object;
  }

  /** Adds a pod that is not ready, on a node. */
  public FakeApiServer pod(String name, String owner, String status) {
    return put(
            "Pod",
            name,
            "metadata: {ownerReferences: [{uid: %s}]}, spec: {nodeName: n1}, status: {phase: Pending}"
                .formatted(owner))
        .put("Pod", name, "status: {" + status + "}");
  }

  /** Adds an event, so many seconds after the start. The clock shows 100. */
  FakeApiServer event(String uid, int second, String type, String reason, String message) {
    add("Event", "e" + objects.size())
        .put("type", type)
        .put("reason", reason)
        .put("message", message)
        .put("lastTimestamp", START.plusSeconds(second).toString())
        .putObject("involvedObject")
        .put("uid", uid);
    return this;
  }

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    if (query instanceof KubernetesQuery.Objects list) {
      return table(list.kind().replaceFirst("s$", ""), list.columns());
    } else if (query instanceof KubernetesQuery.ObjectsOfFiles files) {
      return table("deployment|statefulset|daemonset|job|certificate", files.columns());
    }
    return query instanceof KubernetesQuery.Read
        ? new Answer.Text(log)
        : new Answer.Numeric(START.plusSeconds(100).toEpochMilli());
  }

  /**
   * Checks whether a query is for the pods, nodes and budgets of a drain's forecast, or for claims.
   */
  public static boolean isOfForecast(KubernetesQuery.Objects list) {
    return list.kind().matches("poddisruptionbudgets|persistentvolumes")
        || list.columns().contains(ObjectRow.LABELS)
        || list.columns().contains(".spec.volumes[*].persistentVolumeClaim.claimName");
  }

  private Answer table(String kinds, List<String> columns) {
    return new Answer.Text(
        objects.stream()
            .filter(each -> each.path("kind").asString("").toLowerCase(Locale.ROOT).matches(kinds))
            .map(each ->
                ObjectRow.BEGIN
                    + "\t"
                    + columns.stream()
                        .map(path -> cell(each, path))
                        .collect(Collectors.joining("\t")))
            .collect(Collectors.joining("\n")));
  }

  private static String cell(JsonNode object, String path) {
    Stream<JsonNode> found = Stream.of(object);
    for (MatchResult step : STEP.matcher(path).results().toList()) {
      found = found.flatMap(node -> follow(node, step));
    }
    return found
        .map(node -> node.isValueNode() ? node.asString("") : node.toString())
        .collect(Collectors.joining(" "));
  }

  private static Stream<JsonNode> follow(JsonNode node, MatchResult step) {
    if (step.group(2) != null) {
      String name = step.group(2).replace("\\", "");
      return step.group(1).equals("..")
          ? node.findValues(name).stream()
          : Stream.ofNullable(node.get(name));
    }
    return step.group(4) != null
        ? node.valueStream().filter(each -> each.path("type").asString("").equals(step.group(4)))
        : node.valueStream().limit(step.group(3).equals("0") ? 1 : Long.MAX_VALUE);
  }
}
