package io.groundwork.controller.command.status;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Preflight;
import io.groundwork.controller.engine.facts.Preflight.Access;
import io.groundwork.controller.report.Event.ClusterStatus;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.history.RunLogs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the state of the running clusters: their read-only gates, each checked once, the services
 * of their members, which member may stop, and the space on data disks.
 */
public final class StatusOperation implements Operation {
  private final boolean plans;
  private final RunLogs runLogs;

  /**
   * @param plans whether to add what an install would change
   * @param runLogs the past runs on this machine
   */
  public StatusOperation(boolean plans, RunLogs runLogs) {
    this.plans = plans;
    this.runLogs = runLogs;
  }

  @Override
  public void run(RunContext context) {
    Preflight preflight = new Preflight(context);
    PlanContext reached =
        plans
            ? preflight.prepareReadOnlyPlanContext(Access.STATUS)
            : preflight.connect(Access.STATUS);
    if (reached.facts().isEmpty()) {
      return;
    }
    PlanContext planContext =
        plans ? reached : StatusReader.withoutArchives(context.runInputs(), reached);
    StatusReader reader = new StatusReader(context, planContext);
    CompletableFuture<StatusReader.ClusterAnswers> answers = context.executor().start(reader::ask);
    var clients = context.executor().start(() -> ClientAccess.lines(context, planContext));
    List<StatusLine> members = reader.memberLines(runLogs);
    List<StatusLine> lines = new ArrayList<>(HostExecutor.join(answers).after(members));
    lines.addAll(HostExecutor.join(clients));
    if (plans) {
      lines.addAll(PlannedDrift.lines(context, planContext));
    }
    List<String> components = lines.stream().map(StatusLine::component).distinct().toList();
    lines.sort(Comparator.comparingInt(line -> components.indexOf(line.component())));
    context.report(new ClusterStatus(lines));
    reached.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }
}
