package io.groundwork.controller.command;

import io.groundwork.controller.engine.StageList;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.command.rebalance.InstallMoves;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.LiveCheckRunner;
import io.groundwork.controller.engine.PendingStages;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;

/** What install is about to do; plan shows the same. */
record InstallChange(ClusterPlan plan, InstallMoves moves, StageList stages)
    implements IntendedChange {
  /**
   * Plans it. Changes nothing.
   *
   * @param throttle for moves of replicas, in bytes per second
   */
  static InstallChange of(RunContext context, PlanContext hosts, long throttle) {
    StageList stages = new StageList(context);
    PlanContext target = hosts;
    for (LiveStages each : stages.live()) {
      target = each.target(target);
    }
    PendingStages pending = new PendingStages(context, target);
    ClusterPlan plan = pending.planWithPreview(new LiveCheckRunner(context).installPhases(target));
    pending.stages().stream()
        .filter(stage -> plan.hasDrift() || stage.timing() == Timing.MAINTENANCE)
        .forEach(pending::requireWithinScope);
    return new InstallChange(plan, new InstallMoves(context, plan, throttle), stages.expect(plan, throttle));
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
