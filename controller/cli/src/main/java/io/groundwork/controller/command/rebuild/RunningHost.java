package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.DamageSearch;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.gate.LiveVerification;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.RunAbortedException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A host whose units are all active, and which has no damaged file. A unit that keeps crashing is
 * active most of the time, so only the gates show that there is nothing to do.
 */
record RunningHost(RunContext context, String name, ClusterPlan plan, GateRunner gateRunner) {

  void verify(boolean hasCopied) {
    if (plan.hasDrift()) {
      plan.report(context, true);
      throw context.refuse(
          name,
          "not rebuilt",
          "its services are running, so it needs no rebuild, but it differs from the inventory",
          "Nothing was changed. Run: groundwork install --limit "
              + plan.itemsByHost().keySet().stream()
                  .filter(plan::hasDrift)
                  .sorted()
                  .collect(Collectors.joining(",")));
    }
    // The gates of its clusters would wait for a member that never comes.
    Predicate<Gate> isOwn = gate -> name.equals(gate.host());
    List<Gate> own = closed(isOwn);
    own.stream()
        .flatMap(gate -> gate.suspects().stream())
        .filter(suspect ->
            !plan.planContext().facts().getOrDefault(name, Facts.NONE).isListening(suspect.unit()))
        .findFirst()
        .ifPresent(suspect -> context.refuse(failing(suspect.unit())));
    if (!own.isEmpty() || !closed(isOwn.negate()).isEmpty()) {
      throw new RunAbortedException("a gate is closed");
    }
    gateRunner.requireOpen(LiveVerification.due(plan.phaseList(), plan.planContext(), context));
    context.note(
        name,
        "",
        hasCopied
            ? "the host has copied the rest, and is back in its cluster"
            : "nothing to do: the machine was not reinstalled, or it has already been rebuilt");
    context.hostOutcomes().markComplete(name);
  }

  private List<Gate> closed(Predicate<Gate> isChecked) {
    PhaseList checked =
        new PhaseList(
            plan.phaseList().phases().stream()
                .map(phase -> phase.withGates(phase.gates().stream().filter(isChecked).toList()))
                .toList());
    return new LiveVerification(gateRunner).checkReadOnly(checked);
  }

  private Event.Failed failing(String unit) {
    Advice advice = Advice.when(Premise.CAUSE_REMOVED, AdviceStep.run("start", "--limit", name));
    String directories = String.join(", ", new DamageSearch(context).directories(name, unit));
    if (!directories.isEmpty()) {
      advice =
          advice.or(
              Premise.DATA_DAMAGED,
              HostTask.STOP_UNIT.on(name, unit),
              HostTask.MOVE_AWAY.on(name, directories),
              AdviceStep.again());
    }
    return new Event.Failed(
        name,
        "not rebuilt",
        unit + " does not serve, see the closed gate above; no damaged file was found",
        advice,
        ExitCodes.FAILED);
  }
}
