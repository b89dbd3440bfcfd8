package io.groundwork.controller.engine.review;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.preflight.NodeConditions;
import io.groundwork.controller.preflight.PrerequisiteChecks;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks whether each host can get and start what the selected components bring. */
final class SupplyChecks {
  private final RunContext context;
  private final PlanContext hosts;
  private final boolean canPlan;
  private @Nullable PhaseList phases;

  SupplyChecks(RunContext context, PlanContext hosts, boolean canPlan) {
    this.context = context;
    this.hosts = hosts;
    this.canPlan = canPlan;
  }

  /** Returns checks that can run at the same time. */
  List<Consumer<Findings>> all(NodeConditions conditions) {
    List<Consumer<Findings>> checks = new ArrayList<>();
    Map<String, Prerequisites> byHost = new HashMap<>();
    for (Component component : context.components()) {
      for (Host host : context.selectedHosts(hosts, component)) {
        byHost.merge(host.name(), component.prerequisites(hosts, host), Prerequisites::and);
        checks.add(found -> component.preflightSources(hosts, host, context.sessionPool(), found));
      }
    }
    for (Host host : hosts.inventory().hosts().values()) {
      Prerequisites needed = byHost.get(host.name());
      Condition condition = conditions.byHost().get(host.name());
      if (needed != null && condition != null) {
        checks.add(
            found ->
                new PrerequisiteChecks(hosts, host, needed, condition.hardening(), found)
                    .check(context.sessionPool(), () -> canPlan ? resources(host) : List.of()));
      }
    }
    return checks;
  }

  private synchronized List<Resource> resources(Host host) {
    if (phases == null) {
      phases = PhaseList.of(context, hosts);
    }
    return phases.hostPhases(host.name()).stream()
        .flatMap(phase -> phase.resources().stream())
        .toList();
  }
}
