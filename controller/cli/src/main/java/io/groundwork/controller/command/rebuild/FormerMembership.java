package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Ends what is left of a host's membership, on the machine and in its clusters, so that it can join
 * again.
 *
 * @param away the clusters that it has yet to join
 */
record FormerMembership(
    RunContext context, PlanContext hosts, Host host, List<MemberRecovery> away) {
  /** Aborts the run if a cluster could not take the machine back. */
  static void requireRecoverable(
      RunContext context, String host, List<MemberRecovery> recoveries, Facts own) {
    recoveries.stream()
        .filter(each -> each.isAway(own))
        .flatMap(each -> each.refusal().stream())
        .findFirst()
        .map(refusal -> refusal.failure(host))
        .ifPresent(context::refuse);
  }

  void reportCleanup() {
    if (!cleanup().isEmpty()) {
      new Planner(context).plan(new PhaseList(cleanup()), hosts).report(context, true);
    }
  }

  /** Clears the machine, and returns whether that was needed. Its facts are outdated then. */
  boolean cleanUp() {
    List<Phase> phases = cleanup();
    if (!phases.isEmpty()) {
      new StageRunner(context).applyIfDrifted(hosts, phases);
    }
    return !phases.isEmpty();
  }

  private List<Phase> cleanup() {
    return away.stream().flatMap(each -> each.cleanup(hosts.facts(host)).stream()).toList();
  }

  /** Returns when the clusters have forgotten the former member. */
  void deregister(GateRunner gateRunner) {
    away.forEach(each -> gateRunner.run(each.deregistrationSteps(hosts.facts(host))));
    gateRunner.requireOpen(
        away.stream().flatMap(each -> each.deregisteredGates().stream()).toList());
  }

  /**
   * Adds to the plan what the clusters have forgotten with the member, and other hosts set, such as
   * the labels of a node. It differs only after {@link #deregister}.
   *
   * @param clusters all of the host, because an interrupted run may have joined without it
   */
  ClusterPlan withRegistration(ClusterPlan plan, List<MemberRecovery> clusters) {
    Predicate<Resource> isLost =
        resource -> clusters.stream().anyMatch(each -> each.isLostWithRegistration(resource));
    List<Phase> phases = new ArrayList<>(plan.phaseList().phases());
    for (Phase whole :
        PhaseList.of(context, hosts, hosts.facts().keySet(), context.selectedComponents())
            .phases()) {
      Map<String, List<Resource>> lost = new LinkedHashMap<>(whole.resourcesByHost());
      lost.remove(host.name());
      lost.replaceAll((other, all) -> all.stream().filter(isLost).toList());
      lost.values().removeIf(List::isEmpty);
      if (!lost.isEmpty()) {
        // The gates of a component's last phase may wait for them.
        int last = phases.stream().map(Phase::component).toList().lastIndexOf(whole.component());
        phases.add(last, new Phase(whole.component(), whole.title(), lost));
      }
    }
    return phases.size() == plan.phaseList().phases().size()
        ? plan
        : new Planner(context).plan(new PhaseList(phases), hosts);
  }
}
