package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the edits of a workload once the API server runs, if the review found none. */
record WorkloadEdits(PlanContext planContext, String component) implements DeferredCheck {
  /** The queries of this gate. They are sent although the facts show no API server. */
  static final class AfterStart implements NodeQueries {
    private final NodeQueries nodeQueries;
    private @Nullable String failure;

    private AfterStart(NodeQueries nodeQueries) {
      this.nodeQueries = nodeQueries;
    }

    @Override
    public Answer send(String host, NodeQuery.ReadOnly<?> query) {
      Answer answer = nodeQueries.send(host, query);
      QueryResult<?> result = QueryResult.of(query, answer);
      // A single object may be missing, but a list always exists.
      if (query instanceof KubernetesQuery.Objects && !result.isAnswered()) {
        failure = result.why();
      }
      return answer;
    }
  }

  /** Returns the phase before the workload's objects change; none if the review could ask. */
  Optional<Phase> gate(Host controlPlane) {
    return WorkloadPhases.wasApplied(planContext, component)
            && !ClusterObjects.hasApiServer(planContext.facts(controlPlane))
        ? Optional.of(
            new Phase(component, "Review", Map.of(controlPlane.name(), List.of()))
                .withGates(List.of(this)))
        : Optional.empty();
  }

  @Override
  public String name() {
    return "pods keep their data";
  }

  @Override
  public boolean judgesInstalledValues() {
    return true;
  }

  @Override
  public List<Finding> findings(NodeQueries nodeQueries) throws IOException {
    AfterStart queries = new AfterStart(nodeQueries);
    Findings findings = new Findings();
    Components.of(planContext.inventory()).stream()
        .filter(each -> each.schema().name().equals(component))
        .forEach(each -> each.liveChecks(planContext).run(LiveCheck.EDITS, queries, findings));
    if (queries.failure != null) {
      throw new IOException(queries.failure);
    }
    return findings.all();
  }
}
