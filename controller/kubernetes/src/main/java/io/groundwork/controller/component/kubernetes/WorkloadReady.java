package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Passes when all pods of a workload are ready, with its current configuration.
 *
 * @param controlPlane the host that is asked
 * @param kind statefulset or deployment
 */
public record WorkloadReady(
    String component, String controlPlane, String kind, String namespace, String workload)
    implements Gate {
  /**
   * Time for the images to be pulled, and for one restart. Other gates of a workload are checked at
   * the same time, so they need it, too.
   */
  public static final Duration TIMEOUT = Duration.ofMinutes(10);

  static final int KUBECTL_MILLIS = 15_000;

  /** Returns the gate for a {@link StatefulService}. */
  public static WorkloadReady of(String component, String controlPlane, StatefulService service) {
    return new WorkloadReady(
        component, controlPlane, "statefulset", service.namespace(), service.name());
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
        ObjectRows.list(nodeQueries, controlPlane, kind, namespace, "", Workload.PATHS),
        rows ->
            rows.stream()
                .filter(row -> row.name().equals(workload))
                .findFirst()
                .map(row -> evaluate(new Workload(row), nodeQueries))
                .orElseGet(() -> new Verdict.NotYet(workload + " does not exist yet")));
  }

  private Verdict evaluate(Workload state, NodeQueries nodeQueries) {
    String text = state.ready() + " of " + state.wanted() + " pods ready";
    if (!state.isObserved()) {
      return new Verdict.NotYet(text + ", and Kubernetes has not seen the latest change yet");
    }
    if (state.hasSurplus()) {
      text += ", but not yet with the new configuration";
    } else if (state.ready() >= state.wanted()) {
      if (state.updated() >= state.wanted()) {
        return new Verdict.Pass(text);
      }
      text += ", " + state.updated() + " with the new configuration";
    }
    return new PodProblems(controlPlane, namespace, nodeQueries)
        .explain(state, text, Instant.EPOCH, Set.of());
  }
}
