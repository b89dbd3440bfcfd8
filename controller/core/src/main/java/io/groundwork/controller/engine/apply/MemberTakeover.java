package io.groundwork.controller.engine.apply;

import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.controller.report.RunAbortedException;
import java.util.List;

/**
 * Takes one member over, in its turn of a rolling restart. The take-over is confirmed only when the
 * member's own gates have passed. If they or any resource fail, the former process is started
 * again.
 */
final class MemberTakeover {
  private final RunContext context;
  private final GateRunner gateRunner;
  private final ResourceApplier resourceApplier;

  MemberTakeover(RunContext context, GateRunner gateRunner, ResourceApplier resourceApplier) {
    this.context = context;
    this.gateRunner = gateRunner;
    this.resourceApplier = resourceApplier;
  }

  /**
   * Applies the phases of the member's turn.
   *
   * @param phases the last one starts the service
   * @throws RunAbortedException if the member was not taken over
   */
  void apply(List<HostPhase> phases, Takeover.Confirmed confirmation) {
    context.throwIfCancelled();
    HostPhase start = phases.get(phases.size() - 1);
    boolean isStarted = false;
    try {
      for (HostPhase phase : phases) {
        resourceApplier.apply(
            ResourceApplier.with(
                phase,
                phase.resources().stream()
                    .filter(each -> !each.equals(confirmation))
                    .toArray(Resource[]::new)));
      }
      isStarted = true;
      gateRunner.requireOpen(
          start.phase().gates().stream()
              .filter(gate -> !gate.writes() && start.host().equals(gate.host()))
              .toList());
      resourceApplier.apply(ResourceApplier.with(start, confirmation));
    } catch (RunAbortedException e) {
      // Ctrl-C is no reason to restart a member once more, but must not leave it stopped.
      boolean staysOurs = isStarted && context.cancellation().isInterrupted();
      String text = state(confirmation.unit(), !staysOurs && handBack(start, confirmation.unit()));
      context.note(start.host(), start.phase().component(), text);
      throw e;
    }
  }

  private boolean handBack(HostPhase start, String unit) {
    try {
      return resourceApplier.recover(ResourceApplier.with(start, new HandBack(unit)));
    } catch (RunAbortedException e) {
      // The loss of the host has been reported.
      return false;
    }
  }

  private static String state(String unit, boolean isHandedBack) {
    if (isHandedBack) {
      return unit + " has not taken over; the member is left to the former installation";
    }
    return "the take-over by "
        + unit
        + " is incomplete, and the member may be down; groundwork install completes it, groundwork reset undoes it";
  }
}
