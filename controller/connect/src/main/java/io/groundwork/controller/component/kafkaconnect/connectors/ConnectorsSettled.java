package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Passes when none of these connectors waits for a worker or for its tasks. A failure does not
 * close it, so that it blocks no change: {@link ConnectorHealth} reports it.
 */
record ConnectorsSettled(Workers workers, List<WantedConnector> wanted) implements Gate {

  @Override
  public String name() {
    return "connectors";
  }

  @Override
  public String component() {
    return Worker.NAME;
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(2);
  }

  @Override
  public List<Suspect> suspects() {
    return workers.suspects();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    Map<String, ConnectorState> present;
    try {
      present = ClusterConnectors.read(workers, nodeQueries).byName();
    } catch (IOException e) {
      return new Verdict.NotYet(String.valueOf(e.getMessage()));
    }
    for (WantedConnector each : wanted) {
      ConnectorState state = present.get(each.name());
      if (state != null
          && !state.hasFailure()
          && Stream.of(Target.values())
              .noneMatch(target -> state.hasReached(target, each.needsTask()))) {
        return new Verdict.NotYet(each.name() + " is " + state.describe());
      }
    }
    Map<String, Long> counts =
        present.values().stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.hasFailure() ? "failed" : each.connector().state().word(),
                    TreeMap::new,
                    Collectors.counting()));
    return new Verdict.Pass(
        counts.isEmpty()
            ? "none"
            : counts.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", ")));
  }
}
