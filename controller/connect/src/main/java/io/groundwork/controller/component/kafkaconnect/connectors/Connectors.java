package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The phases of the connectors. Their secrets are written before the workers start, because a new
 * worker gets tasks at once. The connectors change afterwards, when all workers have the plug-ins.
 */
public final class Connectors {
  private final Workers workers;
  private final List<PlannedConnector> all;

  public Connectors(PlanContext planContext, Workers workers, List<WantedConnector> wanted) {
    this.workers = workers;
    this.all =
        wanted.stream().map(each -> new PlannedConnector(planContext, workers, each)).toList();
  }

  Workers workers() {
    return workers;
  }

  List<PlannedConnector> all() {
    return all;
  }

  /** Returns the names of those whose secrets a running worker does not have yet. */
  public Set<String> withNewSecrets() {
    return all.stream()
        .filter(each -> workers.running().stream().anyMatch(each::lacksSecrets))
        .map(each -> each.wanted().name())
        .collect(Collectors.toSet());
  }

  /** Checks whether an installed connector knows only brokers that the inventory has replaced. */
  public boolean hasFormerBrokers(String name, ConnectorState installed) {
    return all.stream()
        .anyMatch(each -> each.wanted().name().equals(name) && each.replacesBrokersOf(installed));
  }

  /** Returns the phase that writes the secrets; none without connectors. */
  public List<Phase> beforeRestarts() {
    Map<String, List<Resource>> files = new LinkedHashMap<>();
    for (Worker worker : workers.reachable()) {
      files.put(
          worker.name(),
          all.stream().<Resource>flatMap(each -> each.file(worker).stream()).toList());
    }
    return all.isEmpty() ? List.of() : List.of(new Phase(Worker.NAME, "Secrets", files));
  }

  /** Returns the phase that creates and changes the connectors; none without connectors. */
  public List<Phase> afterStart() {
    Worker worker = workers.queried();
    List<Resource> resources = all.stream().<Resource>map(each -> each.resource(worker)).toList();
    Gate settled =
        new ConnectorsSettled(workers, all.stream().map(PlannedConnector::wanted).toList());
    Phase phase = new Phase(Worker.NAME, "Connectors", Map.of(worker.name(), resources));
    return all.isEmpty() ? List.of() : List.of(phase.withGates(List.of(settled)));
  }
}
