package io.groundwork.controller.component.baseline;

import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Closes the ports that the members have left during an install, such as the plaintext ones. The
 * firewall's own phases precede the restarts, so they must keep these ports open.
 */
final class PortClosingStage implements LiveStages {
  private final RunControl run;

  /** The ports that the plan keeps open only for the running members, by host. */
  private final Map<String, List<RequiredPort>> kept = new HashMap<>();

  PortClosingStage(RunControl run) {
    this.run = run;
  }

  @Override
  public List<Stage> expect(
      PlanContext planContext, Collection<Resource> drifted, long bytesPerSecond) {
    for (Host host : planContext.hostsWith(Baseline.NAME)) {
      if (run.selectedComponents().contains(Baseline.NAME)
          && run.changeableHosts().contains(host.name())
          && Baseline.managesFirewalld(planContext, host)) {
        kept.put(host.name(), FirewallRules.ports(planContext, host, PortUse.CLOSING).toList());
      }
    }
    boolean restarts = drifted.stream().anyMatch(Service.class::isInstance);
    return stage(restarts ? kept.values().stream().flatMap(List::stream) : Stream.of(), () -> {});
  }

  @Override
  public List<Stage> due(Timing timing, PlanContext present) {
    if (timing != Timing.FOLLOW_UP) {
      return List.of();
    }
    Stream<RequiredPort> left =
        present.hostsWith(Baseline.NAME).stream()
            .flatMap(host ->
                FirewallRules.ports(present, host, PortUse.CLOSED)
                    .filter(kept.getOrDefault(host.name(), List.of())::contains));
    return stage(left, () -> close(present));
  }

  private static List<Stage> stage(Stream<RequiredPort> ports, Runnable steps) {
    List<String> names = ports.map(RequiredPort::ports).distinct().sorted().toList();
    String text = "the firewall closes " + String.join(", ", names);
    return names.isEmpty()
        ? List.of()
        : List.of(Stage.live(Timing.FOLLOW_UP, text, Set.of(), steps));
  }

  private void close(PlanContext present) {
    List<Phase> phases =
        run.phases(present, Set.copyOf(kept.keySet()), Set.of(Baseline.NAME)).stream()
            .filter(phase -> phase.has(Firewall.class))
            .toList();
    for (Host host : present.hostsWith(Baseline.NAME)) {
      kept.replace(host.name(), FirewallRules.ports(present, host, PortUse.CLOSING).toList());
    }
    RunControl.PlannedPhases plan = run.plan(present, phases);
    if (plan.hasDrift()) {
      plan.finish();
    }
  }
}
