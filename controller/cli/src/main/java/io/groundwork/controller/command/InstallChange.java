package io.groundwork.controller.command;

import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageList;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.ChangedFiles;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.stream.Stream;

/** What install is about to do; plan shows the same. */
record InstallChange(ClusterPlan plan, StageList stages) implements IntendedChange {
  /**
   * Plans it. Changes nothing.
   *
   * @param throttle for moves of replicas, in bytes per second
   */
  static InstallChange of(RunContext context, PlanContext hosts, long throttle) {
    StageList stages = new StageList(context);
    return new InstallChange(stages.plan(hosts, throttle), stages);
  }

  @Override
  public boolean isRepair() {
    return plan.hasDrift()
        && !stages.expects(Stage.Timing.TRANSITION)
        && !stages.expects(Stage.Timing.MAINTENANCE)
        && IntendedChange.super.isRepair();
  }

  @Override
  public boolean isHarmless(ClusterPlan.Item item) {
    return ChangedFiles.isRestored(item, plan.planContext());
  }

  @Override
  public List<Finding> ownFindings() {
    return stages.live().stream().flatMap(each -> each.review().stream()).toList();
  }

  @Override
  public List<Finding> membersWithoutData(NodeQueries nodeQueries) {
    return IntendedChange.super.membersWithoutData(nodeQueries).stream()
        .filter(member -> stages.live().stream().noneMatch(each -> each.restoresData(member)))
        .toList();
  }

  /** Only the errors that the preparations leave count. What they remove is no accepted risk. */
  @Override
  public List<Finding> availabilityRisks(NodeQueries nodeQueries) {
    List<Finding> now = IntendedChange.super.availabilityRisks(nodeQueries);
    NodeQueries later = nodeQueries;
    for (LiveStages each : stages.live()) {
      later = each.afterPreparations(later);
    }
    if (later.equals(nodeQueries) || now.stream().noneMatch(RunContext::isError)) {
      return now;
    }
    return Stream.concat(
            now.stream().filter(risk -> !RunContext.isError(risk)),
            IntendedChange.super.availabilityRisks(later).stream().filter(RunContext::isError))
        .toList();
  }
}
