package io.groundwork.controller.command.remove;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.PendingUsers;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a removal changes on the hosts that stay, and uninstalls from the one that leaves. */
record Departure(
    ClusterPlan plan, @Nullable Removal removal, @Nullable Outage outage, boolean deletesData)
    implements IntendedChange {
  /** Members restart to forget the host. That makes nothing worse while none of them is away. */
  @Override
  public boolean isHarmless(ClusterPlan.Item item) {
    String component = item.component();
    PlanContext hosts = plan.planContext();
    return hosts.inventory().with(component).stream()
        .noneMatch(host -> hosts.isAway(host, component));
  }

  /** The stop gates of a repair cannot pass before the partitions of a lost broker have moved. */
  @Override
  public List<Finding> availability(NodeQueries nodeQueries) {
    return plan.planContext().isRepair()
        ? availabilityRisks(nodeQueries)
        : IntendedChange.super.availability(nodeQueries);
  }

  @Override
  public List<Finding> ownFindings() {
    return PendingUsers.refuseUnlisted(plan.planContext());
  }

  @Override
  public boolean keepsCluster(String component) {
    return !plan.planContext().inventory().with(component).isEmpty();
  }
}
