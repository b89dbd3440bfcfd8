package io.groundwork.controller.component.baseline;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Mounts the disks that have a file system before all else. The ids and owners of their data are
 * not in the facts until then, so the hosts are checked and planned again afterwards.
 */
public final class MountStage implements LiveStages {
  private final RunControl run;
  private boolean hasRun;

  MountStage(RunControl run) {
    this.run = run;
  }

  /** Returns the phase that mounts such disks on these hosts; empty if all are mounted. */
  public static Optional<Phase> phase(PlanContext planContext, Set<String> hosts) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (Host host : planContext.hostsWith(Baseline.NAME)) {
      List<Resource> disks =
          DataDisks.awaited(planContext, host).stream()
              .map(disk -> DataDisks.resource(planContext, host, disk))
              .toList();
      if (hosts.contains(host.name()) && !disks.isEmpty()) {
        work.put(host.name(), disks);
      }
    }
    return work.isEmpty() ? Optional.empty() : Optional.of(new Phase(Baseline.NAME, "Disks", work));
  }

  @Override
  public List<Stage> expect(
      PlanContext planContext, Collection<Resource> drifted, long bytesPerSecond) {
    return due(Timing.PREPARATION, planContext);
  }

  @Override
  public List<Stage> due(Timing timing, PlanContext present) {
    if (hasRun
        || timing != Timing.PREPARATION
        || !run.selectedComponents().contains(Baseline.NAME)) {
      return List.of();
    }
    return phase(present, run.changeableHosts()).stream()
        .map(phase ->
            Stage.live(
                timing,
                "existing file systems are mounted, and their data is checked",
                phase.resourcesByHost().keySet(),
                () -> mount(present, phase)))
        .toList();
  }

  private void mount(PlanContext present, Phase phase) {
    hasRun = true;
    run.plan(present, List.of(phase)).apply();
    PlanContext mounted = run.refreshFacts(present);
    Findings findings = new Findings((host, check) -> isFixed(mounted.inventory(), host, check));
    for (Component component : Components.of(mounted.inventory())) {
      if (!mounted.hostsWith(component.schema().name()).isEmpty()) {
        component.preflight(mounted, findings);
      }
    }
    run.stopAtError(findings.all().stream().filter(f -> f.level() == Level.ERROR).toList());
  }

  private static boolean isFixed(Inventory inventory, String name, Check check) {
    Host host = inventory.hosts().get(name);
    return host != null
        && Components.of(inventory).stream()
            .filter(component -> host.has(component.schema().name()))
            .anyMatch(component -> component.requirements(inventory, host).isFixed(check));
  }
}
