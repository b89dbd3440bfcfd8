package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Set;

/** The checks of a rebuild that keep a disk which is only absent from passing for a lost one. */
public record AbsentDisks(RunContext context, PlanContext hosts, Host host) {

  /**
   * @param lost the directories that {@code --lose} names
   * @param ignored the disks that {@code --ignore-disk} names
   */
  public List<Finding> findings(Set<String> lost, Set<String> ignored) {
    List<Finding> unmounted = UnmountedDisks.check(context, hosts, host, ignored);
    return unmounted.isEmpty() ? new OtherDisks(context, hosts, host).findings(lost) : unmounted;
  }
}
