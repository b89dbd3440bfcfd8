package io.groundwork.controller.command;

import io.groundwork.controller.command.reboot.ClocksAfterReboot;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.GateRunner;
import io.groundwork.controller.engine.LiveCheckRunner;
import io.groundwork.controller.engine.LiveVerification;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.engine.PhaseScheduler;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.Preflight.Access;
import io.groundwork.controller.engine.RestartRisks;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.ServicePhases;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import picocli.CommandLine.Command;

/**
 * Starts the stopped services of the clusters in dependency order, with the same gates in between
 * as install. Changes no files.
 */
@Command(
    name = "start",
    description = {
      "Starts stopped ZooKeeper members and Kafka controllers, then stopped Kafka brokers.",
      "",
      "Verifies the clusters afterwards. Changes no files."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork start -i hosts.yaml",
      "  groundwork start -i hosts.yaml --only zookeeper"
    })
public final class StartCommand extends HostCommand {
  @Override
  CommandKind kind() {
    return CommandKind.START;
  }

  @Override
  public void run(RunContext context) {
    PodNote.add(context);
    Preflight preflight = new Preflight(context);
    Planner planner = new Planner(context);
    ClusterPlan whole =
        preflight.observe(preflight.prepareCheckedPlanContext(Access.CHANGE), planner::plan);
    PlanContext planContext = whole.planContext();
    PhaseList phaseList = whole.phaseList();
    RestartRisks.requireData(context, whole);
    ServicePhases.requireUnchangedFiles(context, whole);
    ClusterPlan plan = planner.plan(ServicePhases.of(phaseList), planContext);
    ClocksAfterReboot.require(context, plan);
    plan.report(context, false);
    GateRunner gateRunner = context.gateRunner(phaseList);
    if (plan.hasDrift()) {
      new PhaseScheduler(context, gateRunner).apply(plan);
    } else {
      plan.markUnchanged(context);
      new LiveVerification(gateRunner)
          .requireOpen(plan.phaseList(), planContext, context.hostOutcomes());
    }
    new LiveCheckRunner(context).checkAfterChange(plan);
    InstallCommand.endpoints(context, planContext);
  }
}
