package io.groundwork.controller.engine.review;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Asks the components whether the hosts enforce what the inventory states as their protection. */
record UnenforcedProtection(RunContext context) {
  List<Finding> findings(IntendedChange change) {
    ClusterPlan plan = change.plan();
    List<Consumer<Findings>> checks = new ArrayList<>();
    for (Component component : context.components()) {
      for (Host host : plan.planContext().hostsWith(component.schema().name())) {
        Map<Resource, Drift> drifted = new HashMap<>();
        plan.drifted()
            .filter(item -> item.host().equals(host.name()))
            .forEach(item -> drifted.put(item.resource(), item.drift()));
        var on = new LiveCheck.OnPlannedHost(host, drifted, context.sessionPool());
        if (context.isInScope(host.name())) {
          checks.addAll(component.liveChecks(plan.planContext()).at(LiveCheck.PROTECTION, on));
        }
      }
    }
    return context.executor().map(checks, Findings::of).stream()
        .flatMap(each -> each.all().stream())
        .distinct()
        .map(each -> isRepair(change) ? each.withLevel(Level.WARNING) : each)
        .toList();
  }

  /** An edit of topics restarts nothing either, so a repair must also have something to mend. */
  private static boolean isRepair(IntendedChange change) {
    PlanContext hosts = change.plan().planContext();
    return hosts.isRepair()
        || (change.isRepair()
            && change.plan().drifted().anyMatch(item -> startsAgain(hosts, item)));
  }

  private static boolean startsAgain(PlanContext hosts, ClusterPlan.Item item) {
    return item.resource() instanceof Service service
        && MemberComponent.NAMES.contains(item.component())
        && service.unit().equals(item.component() + ".service")
        && new InstalledMachine(hosts.facts().getOrDefault(item.host(), Facts.NONE))
            .hasStarted(service.unit());
  }
}
