package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.KIND;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.REPLICAS;
import static io.groundwork.agent.query.objects.ObjectRow.STATUS;
import static io.groundwork.agent.query.objects.ObjectRow.UID;
import static io.groundwork.controller.component.kubernetes.ObjectRows.json;

import io.groundwork.agent.query.objects.ObjectRow;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The state of a Deployment, StatefulSet, DaemonSet or Job. */
record Workload(ObjectRow row) {
  static final String API_VERSION = ".apiVersion";
  private static final String GENERATION = ".metadata.generation";
  private static final String TEMPLATE =
      ".metadata.annotations.deprecated\\.daemonset\\.template\\.generation";
  private static final String SELECTOR = ".spec.selector.matchLabels";
  private static final String STRATEGY = ".spec.updateStrategy";
  private static final String POLICY = ".spec.podManagementPolicy";

  static final List<String> PATHS =
      List.of(
          API_VERSION,
          KIND,
          NAMESPACE,
          NAME,
          UID,
          GENERATION,
          TEMPLATE,
          SELECTOR,
          REPLICAS,
          STRATEGY,
          POLICY,
          STATUS);

  String title() {
    return row.text(KIND) + " " + row.namespace() + "/" + row.name();
  }

  boolean is(String kind) {
    return row.text(KIND).equals(kind) && row.text(API_VERSION).matches("(apps|batch)/v1");
  }

  String selector() {
    return json(row, SELECTOR)
        .propertyStream()
        .map(label -> label.getKey() + "=" + label.getValue().asString(""))
        .collect(Collectors.joining(","));
  }

  int wanted() {
    return row.number(REPLICAS) + count("desiredNumberScheduled");
  }

  int ready() {
    return count("readyReplicas") + count("numberReady");
  }

  int updated() {
    return count("updatedReplicas") + count("updatedNumberScheduled");
  }

  /** Checks whether its controller has seen the latest change. Jobs do not say so. */
  boolean isObserved() {
    return is("Job") || row.number(GENERATION) == count("observedGeneration");
  }

  /** A Deployment keeps an old pod until the new one is ready. */
  boolean hasSurplus() {
    return count("replicas") > wanted();
  }

  boolean isRollingOut() {
    JsonNode strategy = json(row, STRATEGY);
    int due =
        strategy.path("type").asString("").equals("OnDelete")
            ? 0
            : wanted() - strategy.at("/rollingUpdate/partition").asInt(0);
    return !isObserved() || hasSurplus() || updated() < due;
  }

  /** Checks by its labels whether a pod of a StatefulSet or DaemonSet has the current template. */
  boolean hasTemplateOf(JsonNode labels) {
    return is("DaemonSet")
        ? labels.path("pod-template-generation").asString("").equals(row.text(TEMPLATE))
        : labels.path("controller-revision-hash").equals(json(row, STATUS).path("updateRevision"));
  }

  /** Checks whether it replaces no pod while one is not ready. */
  boolean isOrdered() {
    return row.text(POLICY).equals("OrderedReady");
  }

  boolean hasCondition(String type) {
    return conditions()
        .anyMatch(each -> each.path("type").asString("").equals(type) && isTrue(each));
  }

  /** Returns the conditions that report a failure. Available would only repeat the numbers. */
  Stream<JsonNode> failures() {
    return conditions()
        .filter(each -> !each.path("type").asString("").matches("Available|Suspended"))
        .filter(each -> each.path("type").asString("").contains("Fail") == isTrue(each));
  }

  private Stream<JsonNode> conditions() {
    return json(row, STATUS).path("conditions").valueStream();
  }

  private static boolean isTrue(JsonNode condition) {
    return condition.path("status").asString("").equals("True");
  }

  private int count(String field) {
    return json(row, STATUS).path(field).asInt(0);
  }
}
