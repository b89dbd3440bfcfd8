package io.groundwork.controller.command.status;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.DescribedArchives;
import io.groundwork.controller.engine.facts.HungMembers;
import io.groundwork.controller.engine.members.AbsentQuorums;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.report.Event.ClusterStatus;
import io.groundwork.controller.report.ResultEvent;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.StatusSample;
import io.groundwork.controller.report.console.ClusterPicture;
import io.groundwork.controller.report.history.RunLogs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of the running clusters: their read-only gates, the services of their members,
 * which member may stop, and the space on data disks.
 */
public final class StatusOperation implements Operation {
  private final boolean plans;
  private final RunLogs runLogs;
  private boolean hasTable;
  private @Nullable String inventoryFile;

  /**
   * @param plans whether to add what an install would change
   * @param runLogs the past runs on this machine
   */
  public StatusOperation(boolean plans, RunLogs runLogs) {
    this.plans = plans;
    this.runLogs = runLogs;
  }

  /**
   * Also reports the overview that a terminal shows.
   *
   * @param inventory the file as typed, for the next commands; null for the default
   */
  public StatusOperation withTable(@Nullable String inventory) {
    hasTable = true;
    inventoryFile = inventory;
    return this;
  }

  @Override
  public void run(RunContext context) {

    PlanContext reached =
        plans
            ? new ClusterReader(context).forComparison(Access.STATUS).hosts()
            : new HungMembers(context, new ClusterReader(context).read(Access.STATUS)).find();
    if (reached.facts().isEmpty()) {
      return;
    }
    PlanContext planContext = plans ? reached : DescribedArchives.of(context.runInputs(), reached);
    StatusReader reader = new StatusReader(context, planContext);
    HostExecutor executor = context.executor();
    var results = executor.start(() -> ask(context, planContext, reader));
    var clients = executor.start(() -> ClientAccess.lines(context, planContext));
    // Only a finding carries its advice as a value.
    context.report(List.copyOf(new MemberReader(context, planContext).lostQuorums().values()));
    new AbsentQuorums(context, planContext)
        .find()
        .filter(
            quorum -> !quorum.lacksData() && context.selectedComponents().contains(quorum.name()))
        .ifPresent(quorum -> context.report(quorum.finding()));
    ClusterPicture picture =
        MachineReading.of(context, planContext, reader, runLogs, List.of())
            .with(HostExecutor.join(results))
            .picture();
    List<StatusLine> lines = new ArrayList<>(picture.lines());
    lines.addAll(HostExecutor.join(clients));
    if (plans) {
      lines.addAll(PlannedDrift.lines(context, planContext));
    }
    List<String> components = lines.stream().map(StatusLine::component).distinct().toList();
    lines.sort(Comparator.comparingInt(line -> components.indexOf(line.component())));
    context.report(new ClusterStatus(lines));
    context.report(
        new ResultEvent.Measured(
            context.components().stream()
                .flatMap(component -> component.certificateEnds(planContext).stream())
                .sorted(Comparator.comparingLong(StatusSample::value))
                .toList()));
    if (hasTable) {
      Map<String, Integer> partitions =
          ledPartitions(context, planContext, HostExecutor.join(results).answers().components());
      context.report(
          new StatusOverviews(picture.withLines(lines), partitions, inventoryFile).overview());
    }
    reached.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  /** Only the table shows leaders, so scripts need not wait for them. */
  private CheckResults ask(RunContext context, PlanContext planContext, StatusReader reader) {
    return hasTable
        ? CheckResults.ask(context, planContext, reader)
        : new CheckResults(Instant.now(), reader.ask(), Map.of());
  }

  private static Map<String, Integer> ledPartitions(
      RunContext context, PlanContext planContext, List<String> components) {
    Map<String, Integer> counts = new HashMap<>();
    for (String name : components) {
      Component component = Objects.requireNonNull(context.runInputs().components().get(name));
      counts.putAll(component.liveChecks(planContext).ledPartitions(context.sessionPool()));
    }
    return counts;
  }
}
