package io.groundwork.controller.command.reboot;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A round of reboots, before its first change.
 *
 * @param plan the services, of which the round starts those that are stopped
 * @param hosts the selected machines
 * @param waiting those of them that have work left, by name
 * @param stopped the components whose service does not run, by host
 */
record RebootRound(
    ClusterPlan plan,
    ClusterPlan inventoryPlan,
    RebootPreflight preflight,
    List<RebootHost> hosts,
    Map<String, RebootHost> waiting,
    Map<String, List<String>> stopped)
    implements IntendedChange {
  ClusterServices services() {
    return preflight.services();
  }

  @Override
  public boolean isEmpty() {
    return waiting.isEmpty() && !inventoryPlan.hasDrift();
  }

  @Override
  public List<Finding> ownFindings() {
    return waiting.isEmpty() ? List.of() : preflight.check(waiting.values(), stopped);
  }

  @Override
  public List<Finding> availabilityRisks(NodeQueries nodeQueries) {
    return preflight.availabilityRisks(List.copyOf(waiting.keySet()), stopped);
  }

  @Override
  public @Nullable Outage outage() {
    return waiting.isEmpty()
        ? null
        : Outage.of(Outage.Kind.REBOOT, waiting.values().stream().map(RebootHost::host).toList());
  }
}
