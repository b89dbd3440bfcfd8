package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.Session.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Observes all hosts in parallel and returns their drift. Each host is observed in one batch. */
public final class Planner {
  private final RunContext context;

  public Planner(RunContext context) {
    this.context = context;
  }

  /** Plans everything that the run may change. */
  public ClusterPlan plan(PlanContext planContext) {
    return plan(PhaseList.of(context, planContext), planContext);
  }

  /** Plans these phases only. */
  public ClusterPlan plan(PhaseList phaseList, PlanContext planContext) {
    HostExecutor executor = context.executor();
    Map<String, CompletableFuture<List<Item>>> observations = new LinkedHashMap<>();
    for (String host : planContext.facts().keySet()) {
      List<HostPhase> steps = phaseList.hostPhases(host);
      if (!steps.isEmpty()) {
        observations.put(
            host, executor.start(() -> executor.runWithHostLimit(() -> observe(host, steps))));
      }
    }
    context
        .cancellation()
        .onCancel(() -> observations.values().forEach(observation -> observation.cancel(true)));
    HostExecutor.awaitAll(List.copyOf(observations.values()));
    Map<String, List<Item>> items = new LinkedHashMap<>();
    observations.forEach((host, observation) -> items.put(host, HostExecutor.join(observation)));
    return new ClusterPlan(planContext, phaseList, items);
  }

  private List<Item> observe(String host, List<HostPhase> steps) {
    context.report(new Event.HostActivity(host, "comparing with the inventory"));
    List<Resource> resources = new ArrayList<>();
    steps.forEach(hostPhase -> resources.addAll(hostPhase.resources()));
    Session session = context.sessionPool().session(host);
    List<Observation> observations =
        context.measure(
            host, Kind.LOOK, "", "comparing with the inventory", () -> session.observe(resources));
    if (observations.size() != resources.size()) {
      throw new IllegalArgumentException(
          host
              + " observed "
              + observations.size()
              + " resources, but "
              + resources.size()
              + " were expected");
    }
    List<Item> items = new ArrayList<>();
    for (HostPhase hostPhase : steps) {
      for (Resource resource : hostPhase.resources()) {
        items.add(new Item(hostPhase, resource, observations.get(items.size())));
      }
    }
    return items;
  }
}
