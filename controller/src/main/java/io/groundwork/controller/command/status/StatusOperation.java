package io.groundwork.controller.command.status;

import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.apply.PendingStages;
import io.groundwork.controller.engine.facts.DataDiskUsage;
import io.groundwork.controller.engine.facts.Preflight;
import io.groundwork.controller.engine.facts.Preflight.Access;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.report.Event.ClusterStatus;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.history.RunLogs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the state of the running clusters: their read-only gates, each checked once, the services
 * of their members, which member may stop, and the space on data disks.
 */
public final class StatusOperation implements Operation {
  /** What planning reads from a JDK's archive. */
  private static final Map<String, String> RELEASE = Map.of("JAVA_VERSION", "17");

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
            ? preflight.prepareReadOnlyPlanContext(Access.VERIFY)
            : preflight.connect(Access.VERIFY);
    if (reached.facts().isEmpty()) {
      return;
    }
    PlanContext planContext = plans ? reached : withoutArchives(context.runInputs(), reached);
    List<Phase> phases = PhaseList.of(context, planContext).phases();
    List<Gate> gates =
        phases.stream()
            .flatMap(phase -> phase.gates().stream())
            .filter(gate -> !gate.writes() && !gate.isPrecondition() && gate.host() == null)
            .distinct()
            .toList();
    ServiceStates services = new ServiceStates(context, planContext, gates);
    LostMajorities lost =
        new LostMajorities(context.runInputs(), services, gates, own -> check(context, own));
    List<Phase> askable = phases.stream().filter(phase -> lost.spares(phase.component())).toList();
    // Questions to a cluster that is down would only wait for their time limits.
    List<Gate> answerable =
        gates.stream()
            .filter(gate -> !services.isDown(gate.component()) && lost.spares(gate.component()))
            .toList();
    CompletableFuture<List<StatusLine>> verdicts =
        context.executor().start(() -> check(context, answerable));
    CompletableFuture<List<StatusLine>> stoppable =
        context
            .executor()
            .start(() -> new StoppableHosts(context, planContext, services).lines(lost::spares));
    CompletableFuture<List<StatusLine>> unprotected =
        context.executor().start(() -> unprotected(context, askable, services));
    CompletableFuture<List<StatusLine>> reports =
        context
            .executor()
            .start(() -> ServiceReports.lines(context, planContext, services, lost::spares));
    CompletableFuture<List<StatusLine>> disks =
        context.executor().start(() -> disks(context, planContext));
    List<StatusLine> lines = new ArrayList<>();
    String cluster = planContext.inventory().cluster();
    lines.addAll(UnreachableHosts.lines(planContext.unreachable(), cluster, runLogs));
    lines.addAll(services.lines());
    lines.addAll(lost.lines());
    new PendingStages(context, planContext)
        .outlooks()
        .forEach(
            (component, text) ->
                lines.add(new StatusLine(component, null, "metadata", Level.PASS, text)));
    lines.addAll(HostExecutor.join(reports));
    lines.addAll(HostExecutor.join(verdicts));
    lines.addAll(HostExecutor.join(stoppable));
    lines.addAll(HostExecutor.join(unprotected));
    lines.addAll(HostExecutor.join(disks));
    lines.addAll(expiries(context, planContext));
    if (plans) {
      lines.addAll(PlannedDrift.lines(context, planContext));
    }
    List<String> components = lines.stream().map(StatusLine::component).distinct().toList();
    lines.sort(Comparator.comparingInt(line -> components.indexOf(line.component())));
    context.report(new ClusterStatus(lines));
    reached.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  /** Describes what will stop working at a known time. */
  private static List<StatusLine> expiries(RunContext context, PlanContext planContext) {
    List<StatusLine> lines = new ArrayList<>();
    for (Component component : context.runInputs().components().values()) {
      Findings findings = new Findings();
      component.checkExpiry(planContext, findings);
      for (Finding found : findings.all()) {
        String text = found.seen() + ". " + found.action();
        lines.add(
            new StatusLine(
                component.schema().name(), found.host(), found.check(), found.level(), text));
      }
    }
    return lines;
  }

  /**
   * Returns the context with a description of each archive instead of the archive itself. Gates do
   * not depend on it, and the files may be on another machine.
   */
  private static PlanContext withoutArchives(RunInputs runInputs, PlanContext reached) {
    Map<String, ArchiveFile> archives = new HashMap<>();
    for (ArchiveSpec spec : ArchiveSpec.all(reached.inventory(), runInputs.components().values())) {
      archives.put(
          spec.location(), new ArchiveFile(spec.location(), "sha256", "", 0, 0, "", RELEASE));
    }
    return new PlanContext(reached.inventory(), reached.facts(), archives, reached.unreachable());
  }

  /** Describes what is interrupted whenever one of the members restarts or fails. */
  private static List<StatusLine> unprotected(
      RunContext context, List<Phase> phases, ServiceStates services) {
    return phases.stream()
        .filter(phase -> phase.rollingRestartPolicy() != null)
        .flatMap(phase -> unprotected(context, phase, services).stream())
        .distinct()
        .toList();
  }

  private static List<StatusLine> unprotected(
      RunContext context, Phase phase, ServiceStates services) {
    List<String> serving =
        phase.resourcesByHost().keySet().stream()
            .filter(host -> services.isServing(phase.component(), host))
            .toList();
    return phase.rollingRestartPolicy() == null || serving.isEmpty()
        ? List.of()
        : phase.rollingRestartPolicy().availabilityRisks(serving, context.sessionPool()).stream()
            .map(
                risk ->
                    new StatusLine(phase.component(), null, "no spare", Level.WARNING, risk.seen()))
            .toList();
  }

  private static List<StatusLine> check(RunContext context, List<Gate> gates) {
    List<CompletableFuture<StatusLine>> lines = new ArrayList<>();
    for (Gate gate : gates) {
      lines.add(context.executor().start(() -> check(context, gate)));
    }
    return HostExecutor.awaitAll(lines);
  }

  private static StatusLine check(RunContext context, Gate gate) {
    Verdict verdict = gate.check(context.sessionPool());
    return verdict instanceof Verdict.Pass pass
        ? new StatusLine(gate.component(), null, gate.name(), Level.PASS, pass.proof())
        : new StatusLine(gate.component(), null, gate.name(), Level.ERROR, verdict.why());
  }

  /** Names the data disks that need attention; if there are none, the fullest one. */
  private static List<StatusLine> disks(RunContext context, PlanContext planContext) {
    List<DataDiskUsage.Usage> all = DataDiskUsage.measure(context, planContext);
    List<StatusLine> lines =
        all.stream()
            .filter(disk -> disk.level() != Level.PASS)
            .map(
                disk ->
                    new StatusLine("disks", disk.host(), "data disk", disk.level(), disk.text()))
            .toList();
    return lines.isEmpty()
        ? all.stream().max(Comparator.comparingInt(DataDiskUsage.Usage::percent)).stream()
            .map(
                disk ->
                    new StatusLine(
                        "disks", null, "fullest", Level.PASS, disk.host() + ": " + disk.text()))
            .toList()
        : lines;
  }
}
