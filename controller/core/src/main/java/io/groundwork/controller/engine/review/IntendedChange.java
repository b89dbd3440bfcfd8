package io.groundwork.controller.engine.review;

import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceRestarted;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PlanEffects;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a command is about to do. The command describes it; {@link ChangeReview} judges it. */
public interface IntendedChange {
  /** Returns the resources that the command applies to hosts that serve afterwards. */
  ClusterPlan plan();

  /** Returns how the hosts differ from the inventory, if {@link #plan} has only their services. */
  default ClusterPlan inventoryPlan() {
    return plan();
  }

  /** Checks whether there is nothing to do. The checks that take time are skipped then. */
  default boolean isEmpty() {
    return !plan().hasDrift() && !inventoryPlan().hasDrift();
  }

  /**
   * Checks whether the change makes nothing worse, and so needs no healthy cluster. It restarts no
   * service, and changes nothing that one starts with, unless that {@link #isHarmless}. It gives no
   * disk to a member that stays down: a blank one would pass for the one with the data.
   */
  default boolean isRepair() {
    PlanContext hosts = plan().planContext();
    return Stream.concat(
                ChangedFiles.ofServices(inventoryPlan()),
                plan().drifted().filter(item -> item.observation().drift().needsRestart()))
            .allMatch(this::isHarmless)
        && plan()
            .drifted()
            .filter(item ->
                item.resource() instanceof DataDisk || item.resource() instanceof ExistingDisk)
            .noneMatch(item -> hosts.hostsLeftDown().contains(item.hostPhase().host()));
  }

  /** Checks whether a repair may include this restart, or this change of a service's file. */
  default boolean isHarmless(ClusterPlan.Item item) {
    return false;
  }

  /** Returns the members that would start without their data, after the command's preparations. */
  default List<Finding> membersWithoutData(NodeQueries nodeQueries) {
    return new PlanEffects(inventoryPlan(), nodeQueries, Map.of()).membersWithoutData();
  }

  /** Returns what the restarts would interrupt, after the command's preparations. */
  default List<Finding> availabilityRisks(NodeQueries nodeQueries) {
    return new PlanEffects(plan(), nodeQueries, Map.of()).availabilityRisks();
  }

  /** Adds the restarts that would fail halfway, because members of the cluster are missing. */
  default List<Finding> availability(NodeQueries nodeQueries) {
    ClusterPlan plan = plan();
    List<Finding> risks = new ArrayList<>(availabilityRisks(nodeQueries));
    if (!plan.planContext().unreachable().isEmpty()
        && risks.stream().noneMatch(RunContext::isError)) {
      risks.addAll(new PlanEffects(plan, nodeQueries, Map.of()).refusedRestarts());
    }
    return risks;
  }

  /** Returns the findings about work that only this command does, such as a reboot. */
  default List<Finding> ownFindings() {
    return List.of();
  }

  /** Returns what the command uninstalls; null if nothing. */
  default @Nullable Removal removal() {
    return null;
  }

  /** Returns the hosts that go out of service without a {@link #removal}; null if none. */
  default @Nullable Outage outage() {
    return null;
  }

  /** Checks whether the user has asked to delete data. */
  default boolean deletesData() {
    return false;
  }

  /** Components that are uninstalled from hosts of a plan context. */
  record Removal(PlanContext planContext, Set<String> hosts, Set<String> components) {}

  /** A change of services alone. */
  record OfServices(ClusterPlan plan, ClusterPlan inventoryPlan) implements IntendedChange {
    /** Plans a resource in place of each service; see {@code PhaseList.services}. */
    public static OfServices of(
        RunContext context, PlanContext hosts, BiFunction<String, Service, Resource> as) {
      Planner planner = new Planner(context);
      ClusterPlan whole = planner.plan(hosts);
      return new OfServices(planner.plan(whole.phaseList().guardedServices(as), hosts), whole);
    }

    /** Also checks the members that restart although they match the inventory. */
    @Override
    public List<Finding> membersWithoutData(NodeQueries nodeQueries) {
      List<Finding> found = IntendedChange.super.membersWithoutData(nodeQueries);
      boolean restarts = plan.drifted().anyMatch(i -> i.resource() instanceof ServiceRestarted);
      return found.isEmpty() && restarts
          ? new PlanEffects(plan, nodeQueries, Map.of()).membersWithoutData()
          : found;
    }
  }

  /** A change through a cluster's own protocol, which touches no file and no service. */
  record InCluster(PlanContext planContext, boolean deletesData) implements IntendedChange {
    @Override
    public ClusterPlan plan() {
      return ClusterPlan.join(planContext, List.of());
    }
  }

  /** Returns whether only a member is uninstalled, after it has left its data to the others. */
  default boolean keepsCluster(String component) {
    return false;
  }
}
