package io.groundwork.controller.command;

import io.groundwork.controller.command.rebalance.InstallMoves;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.LiveCheckRunner;
import io.groundwork.controller.engine.MaintenanceRunner;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;

/** What install is about to do; plan shows the same. */
record InstallChange(ClusterPlan plan, InstallMoves moves, MaintenanceRunner maintenance)
    implements IntendedChange {
  /**
   * Plans it. Changes nothing.
   *
   * @param throttle for moves of replicas, in bytes per second
   */
  static InstallChange of(RunContext context, PlanContext hosts, long throttle) {
    MaintenanceRunner maintenance = new MaintenanceRunner(context, hosts);
    maintenance.requireAllHosts();
    PhaseList phases = new LiveCheckRunner(context).installPhases(hosts);
    ClusterPlan plan = new Planner(context).plan(maintenance.addPreview(phases), hosts);
    return new InstallChange(plan, new InstallMoves(context, plan, throttle), maintenance);
  }

  @Override
  public List<Finding> ownFindings() {
    return moves.report();
  }

  @Override
  public List<Finding> membersWithoutData(NodeQueries nodeQueries) {
    return moves.membersWithoutData(plan);
  }

  @Override
  public List<Finding> availabilityRisks(NodeQueries nodeQueries) {
    return moves.availabilityRisks(plan);
  }
}
