package io.groundwork.controller.command;

import io.groundwork.controller.command.execution.ByteRate;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.PendingStages;
import io.groundwork.controller.engine.apply.StageList;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.ClusterReading;
import io.groundwork.controller.engine.facts.DataDiskUsage;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.gate.LiveVerification;
import io.groundwork.controller.engine.gate.MemberHealth;
import io.groundwork.controller.engine.members.AbsentQuorums;
import io.groundwork.controller.engine.members.AbsentQuorums.AbsentQuorum;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.review.ComponentChecks;
import io.groundwork.controller.preflight.VulnerabilityCheck;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Command;

/** Checks all gates of the running clusters and reports drift. Leaves no lasting changes. */
@Command(
    name = "verify",
    description = {
      "Checks the running clusters and reports drift. Repairs nothing.",
      "",
      "Runs all gates (health checks), and compares the hosts with the inventory. Exit code 3 if"
          + " something is wrong."
    },
    footer = {
      "",
      "Examples:",
      "  groundwork verify -i hosts.yaml",
      "  groundwork verify -i hosts.yaml --only zookeeper"
    })
public final class VerifyCommand extends HostCommand {
  @Override
  CommandKind kind() {
    return CommandKind.VERIFY;
  }

  @Override
  public void run(RunContext context) {
    ClusterReading reading = new ClusterReader(context).forComparison(Access.VERIFY);
    PlanContext all = reading.hosts();
    ComponentChecks checks = new ComponentChecks(context);
    checks.reportMachines(all);
    context.report(new MissingData(context, all).findings());
    AbsentQuorum quorum =
        new AbsentQuorums(context, all)
            .find()
            .filter(
                found -> found.cluster().stream().anyMatch(context.selectedComponents()::contains))
            .orElse(null);
    if (quorum != null) {
      context.report(quorum.isCertain() ? List.of(quorum.finding()) : quorum.warnings());
    }
    if (quorum == null || (!quorum.isCertain() && !hasClosedGate(context, all, quorum.name()))) {
      checks.reportClusters(all);
      verify(context, reading);
      return;
    }
    // The gates of its cluster would only wait for their time limits.
    Set<String> others = new HashSet<>(context.selectedComponents());
    quorum.cluster().forEach(others::remove);
    verify(context.withComponents(others), reading);
    quorum
        .cluster()
        .forEach(name ->
            context
                .hostOutcomes()
                .markIncomplete(all.hostsWith(name).stream().map(Host::name).toList()));
  }

  /** The gates of a quorum wait for members that start, and say why others crash. */
  private static boolean hasClosedGate(RunContext context, PlanContext all, String quorum) {
    if (!context.selectedComponents().contains(quorum)) {
      return false;
    }
    PhaseList phases = PhaseList.of(context.withComponents(Set.of(quorum)), all);
    return !new LiveVerification(new GateRunner(context, phases).withShortTimeouts())
        .checkReadOnly(phases)
        .isEmpty();
  }

  private static void verify(RunContext context, ClusterReading reading) {
    ComponentChecks checks = new ComponentChecks(context);
    context.report(VulnerabilityCheck.checkBriefly(reading.hosts(), context.components()));
    Function<PlanContext, ClusterPlan> planner =
        hosts -> new PendingStages(context, hosts).planWithPreview();
    ClusterPlan plan = reading.observe(planner);
    LiveCheckRunner liveChecks = new LiveCheckRunner(context);
    LiveCheckRunner.PendingChecks reports = liveChecks.begin(plan.phaseList(), plan.planContext());
    checks.start(plan).forEach(liveChecks::report);
    List<DataDiskUsage.Usage> disks = DataDiskUsage.measure(context, plan.planContext());
    disks.stream()
        .filter(disk -> disk.level() != Level.PASS)
        .forEach(disk -> context.report(disk.finding()));
    LiveVerification liveVerification =
        new LiveVerification(new GateRunner(context, plan.phaseList()).withShortTimeouts());
    List<Gate> closed = new ArrayList<>(liveVerification.checkReadOnly(plan.phaseList()));
    new MemberHealth(context, plan.planContext())
        .findings()
        .values()
        .forEach(found -> found.forEach(liveChecks::report));
    if (closed.isEmpty() && plan.hasDrift()) {
      // Some resources are read from the cluster, which may have been starting. It answers now.
      plan = reading.with(plan.planContext()).observe(planner);
    }
    plan.report(context, true);
    plan.markUnchanged(context);
    if (closed.isEmpty()) {
      new StageList(context)
          .expect(plan, ByteRate.DEFAULT)
          .live()
          .forEach(LiveStages::reportUnfinished);
    }
    if (closed.isEmpty()) {
      closed.addAll(liveVerification.checkWriting(plan.phaseList()));
    }
    liveChecks.reportReadiness(plan.planContext());
    reports.finish(closed.isEmpty() && !plan.hasDrift());
    context
        .hostOutcomes()
        .markIncomplete(
            disks.stream()
                .filter(disk -> disk.level() == Level.ERROR)
                .map(DataDiskUsage.Usage::host)
                .toList());
    for (Gate gate : closed) {
      context
          .hostOutcomes()
          .markIncomplete(LiveVerification.affectedHosts(gate, plan.planContext()));
    }
  }
}
