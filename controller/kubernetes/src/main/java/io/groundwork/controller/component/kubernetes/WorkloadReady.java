package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Passes when all pods of a workload are ready, with its current configuration.
 *
 * @param controlPlane the host that is asked
 * @param kind statefulset or deployment
 * @param selector the labels of the pods
 */
public record WorkloadReady(
    String component,
    String controlPlane,
    String kind,
    String namespace,
    String workload,
    String selector)
    implements Gate {
  /**
   * Time for the images to be pulled, and for one restart. Other gates of a workload are checked at
   * the same time, so they need it, too.
   */
  public static final Duration TIMEOUT = Duration.ofMinutes(10);

  static final int KUBECTL_MILLIS = 15_000;

  private static final List<String> COLUMNS =
      List.of(
          ".metadata.name",
          ".metadata.generation",
          ".status.observedGeneration",
          ".spec.replicas",
          ".status.readyReplicas",
          ".status.updatedReplicas",
          ".status.replicas");

  /** Returns the gate for a {@link StatefulService}. */
  public static WorkloadReady of(String component, String controlPlane, StatefulService service) {
    return new WorkloadReady(
        component,
        controlPlane,
        "statefulset",
        service.namespace(),
        service.name(),
        StatefulService.selector(service.name()));
  }

  @Override
  public String name() {
    return workload + " pods ready";
  }

  @Override
  public Duration timeout() {
    return TIMEOUT;
  }

  @Override
  public boolean extendsOnProgress() {
    return true;
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return Verdict.of(
        nodeQueries.ask(
            controlPlane,
            new KubernetesQuery.Objects(kind, namespace, "", COLUMNS, KUBECTL_MILLIS)),
        list ->
            list.text()
                .lines()
                // Numbers that are 0 are missing, and an answer ends with its last character.
                .map(line -> (line + "\t".repeat(COLUMNS.size())).split("\t", -1))
                .filter(cells -> cells[0].equals(workload))
                .findFirst()
                .map(cells -> evaluate(cells, nodeQueries))
                .orElseGet(() -> new Verdict.NotYet(workload + " does not exist yet")));
  }

  private Verdict evaluate(String[] cells, NodeQueries nodeQueries) {
    int wanted = number(cells[3]);
    int ready = number(cells[4]);
    int updated = number(cells[5]);
    String text = ready + " of " + wanted + " pods ready";
    if (!cells[1].equals(cells[2])) {
      return new Verdict.NotYet(text + ", and Kubernetes has not seen the latest change yet");
    }
    // A Deployment keeps the old pod until the new one is ready.
    boolean hasOldPods = number(cells[6]) > wanted;
    if (ready < wanted || hasOldPods) {
      String why = hasOldPods ? text + ", but not yet with the new configuration" : text;
      return new PodProblems(controlPlane, namespace, nodeQueries)
          .explain(selector, why, Instant.EPOCH);
    }
    return updated < wanted
        ? new Verdict.NotYet(text + ", " + updated + " with the new configuration")
        : new Verdict.Pass(text);
  }

  static int number(String text) {
    return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
  }
}
