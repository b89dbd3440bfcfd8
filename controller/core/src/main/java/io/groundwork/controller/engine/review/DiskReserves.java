package io.groundwork.controller.engine.review;

import io.groundwork.agent.resource.DiskReserve;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.DiskRelief;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.UnreadableParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Computes the changes of the hosts' reserves. Like their records, these count as no drift. */
record DiskReserves(RunContext context, PlanContext hosts) {
  List<Map<String, Resource>> restore(Set<String> on) {
    return changes(on, context.selectedComponents(), reserve -> reserve);
  }

  List<Map<String, Resource>> release(IntendedChange.Removal removal) {
    return changes(
        removal.hosts(),
        removal.components(),
        reserve -> DiskReserve.Released.all(reserve.directories()));
  }

  private List<Map<String, Resource>> changes(
      Set<String> on, Set<String> components, Function<DiskReserve, Resource> change) {
    List<Map<String, Resource>> changes = new ArrayList<>();
    for (String name : components) {
      if (context.runInputs().components().get(name) instanceof DiskRelief component) {
        hosts.hostsWith(name).stream()
            .filter(host -> on.contains(host.name()))
            .filter(host -> !new UnreadableParts(context, hosts).on(host.name()).contains(name))
            .forEach(
                host -> changes.add(Map.of(host.name(), change.apply(component.reserve(host)))));
      }
    }
    return changes;
  }
}
