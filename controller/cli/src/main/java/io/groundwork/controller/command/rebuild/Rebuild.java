package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.security.PendingUsers;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.function.Predicate;

/**
 * The installation of the one host, as the review sees it.
 *
 * @param isAway whether the host has yet to join a cluster, even if its services run
 */
record Rebuild(ClusterPlan plan, boolean deletesData, boolean isAway) implements IntendedChange {
  /** A host whose services all run is in use and was not reinstalled, even if it has drifted. */
  @Override
  public boolean isEmpty() {
    return !isAway && (!plan.hasDrift() || serves(component -> true));
  }

  /** It changes one host, whose own gates say what it needs of the others. */
  @Override
  public boolean isRepair() {
    return true;
  }

  @Override
  public List<Finding> ownFindings() {
    boolean isBroker =
        plan.phaseList().phases().stream()
            .anyMatch(
                each -> each.component().equals(Broker.NAME) && !each.resourcesByHost().isEmpty());
    return isBroker ? PendingUsers.refuseUnlisted(plan.planContext()) : List.of();
  }

  /** Checks whether these components have services on the host, and all of them run. */
  boolean serves(Predicate<String> components) {
    List<ClusterPlan.Item> services =
        plan.items()
            .filter(item -> item.resource() instanceof Service)
            .filter(item -> components.test(item.component()))
            .toList();
    return !services.isEmpty()
        && services.stream()
            .map(ClusterPlan.Item::observation)
            .allMatch(seen -> seen.error() == null && !seen.drift().needsStart());
  }
}
