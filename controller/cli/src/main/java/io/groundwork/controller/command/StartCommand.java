package io.groundwork.controller.command;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.ClusterReading;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.gate.LiveVerification;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange.OfServices;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Starts the stopped services of the clusters in dependency order, with the same gates in between
 * as install. Changes no files.
 */
@Command(
    name = "start",
    description = {
      "Starts what is stopped, in the right order.",
      "",
      "ZooKeeper and controllers start first, then brokers, then Connect. A hung member, which runs with closed ports and makes no progress, gets a new process.",
      "",
      "Verifies the clusters afterwards. Changes no files. A member whose machine is away, whose data is gone or whose disk is full stays down, and the others start."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork start -i hosts.yaml",
      "  groundwork start -i hosts.yaml --only zookeeper"
    })
public final class StartCommand extends HostCommand {
  @Option(
      names = "--yes",
      description =
          "Do not ask if a member is hung, or the hosts know the cluster under another name.")
  private boolean yes;

  @Override
  CommandKind kind() {
    return CommandKind.START;
  }

  @Override
  public void run(RunContext context) {
    PodNote.add(context);
    ClusterReading cluster = new ClusterReader(context).forChange(Access.REPAIR, Absence.REPAIR);
    ChangeReview review = new ChangeReview(context, ChangingCommand.START);
    ReviewedChange<OfServices> reviewed =
        cluster.observe(hosts ->
            review.require(hosts, fit -> OfServices.of(context, fit, (host, service) -> service)));
    reviewed.confirm(consentAtTerminal(yes));
    OfServices change = reviewed.change();
    ClusterPlan plan = change.plan();
    PlanContext planContext = plan.planContext();
    plan.report(context, false);
    GateRunner gateRunner = new GateRunner(context, change.inventoryPlan().phaseList());
    if (plan.hasDrift()) {
      new StageRunner(context, gateRunner).finish(plan);
    } else {
      plan.markUnchanged(context);
      new LiveVerification(gateRunner).requireOpen(plan.phaseList(), planContext, context);
    }
    new LiveCheckRunner(context).checkAfterChange(plan);
    new EndpointReport(context).report(planContext);
  }
}
