package io.groundwork.controller.command.reset;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Refuses a reset, before the first change, if something that stays depends on what would be
 * removed.
 */
final class ResetPreconditions {
  private final RunContext context;
  private final PlanContext planContext;

  ResetPreconditions(RunContext context, PlanContext planContext) {
    this.context = context;
    this.planContext = planContext;
  }

  /**
   * Checks that no running service that stays needs a component that is reset, or belongs to the
   * same cluster.
   *
   * @param whole the full install plan of all hosts
   */
  void requireNoDependents(PhaseList whole) {
    ClusterPlan services = new Planner(context).plan(services(whole), planContext);
    Set<String> refused = new TreeSet<>();
    for (Item item : services.items().toList()) {
      String host = item.host();
      boolean serves = item.observation().error() == null && !item.drift().needsStart();
      String component = item.component();
      boolean stays =
          !context.changeableHosts().contains(host)
              || !context.selectedComponents().contains(component);
      if (serves && stays && dependsOnResetComponent(host, component)) {
        refused.add(component + " on " + host);
      }
    }
    if (!refused.isEmpty()) {
      throw context.refuse(
          null,
          "reset refused",
          String.join(", ", refused)
              + " would keep running, but cannot work without what would be removed",
          "Nothing was changed. To remove a host from its cluster, run 'groundwork remove --host"
              + " NAME'. To reset the whole cluster, omit --limit and --only.");
    }
  }

  /** Checks whether a component that stays on a host needs one that is reset. */
  private boolean dependsOnResetComponent(String name, String component) {
    Component staying = context.runInputs().components().get(component);
    Host host = context.runInputs().inventory().hosts().get(name);
    if (staying == null || host == null) {
      return false;
    }
    Set<String> needed = new HashSet<>(staying.needs(host));
    boolean below =
        context.changeableHosts().contains(name)
            && needed.stream().anyMatch(context.selectedComponents()::contains);
    return below || clusterGoes(staying, component);
  }

  /**
   * Checks whether an earlier component of the same cluster is reset. Within a cluster, components
   * depend on those before them in the playbook.
   */
  private boolean clusterGoes(Component staying, String component) {
    Inventory inventory = context.runInputs().inventory();
    String cluster = ClusteredComponent.clusterOf(staying, inventory);
    if (cluster == null) {
      return false;
    }
    for (Play play : context.runInputs().playbook().plays()) {
      Component other = context.runInputs().components().get(play.component());
      boolean goes =
          other != null
              && cluster.equals(ClusteredComponent.clusterOf(other, inventory))
              && context.selectedComponents().contains(play.component())
              && context.changeableHosts().stream()
                  .anyMatch(name -> {
                    Host host = context.runInputs().inventory().hosts().get(name);
                    return host != null && host.has(play.component());
                  });
      if (goes) {
        return true;
      }
      if (play.component().equals(component)) {
        return false;
      }
    }
    return false;
  }

  private static PhaseList services(PhaseList all) {
    List<Phase> phases = new ArrayList<>();
    for (Phase phase : all.phases()) {
      Map<String, List<Resource>> work = new LinkedHashMap<>();
      phase
          .resourcesByHost()
          .forEach((host, resources) ->
              work.put(host, resources.stream().filter(Service.class::isInstance).toList()));
      phases.add(new Phase(phase.component(), phase.title(), work));
    }
    return new PhaseList(phases);
  }
}
