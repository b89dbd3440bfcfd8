package io.groundwork.controller.engine.apply;

import io.groundwork.controller.component.HostDrain;
import io.groundwork.controller.engine.ComponentHooks;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.SessionException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Moves the work of a host to others before its reboot or upgrade, and brings it back. */
public record DrainRunner(
    RunContext context, GateRunner gateRunner, String host, List<HostDrain> drains) {
  /**
   * Drains the host. If that fails, the host gets work again, and the run ends.
   *
   * @param stopped what the run has then not done, for the message
   * @param undo runs after a failure, if the host works as before
   */
  public void begin(String stopped, Runnable undo) {
    if (drains.stream().allMatch(each -> gateRunner.attempt(each.begin()))) {
      return;
    }
    if (drains.stream().allMatch(each -> gateRunner.attempt(each.cancel()))) {
      undo.run();
    }
    throw context.refuse(
        host,
        stopped,
        "it could not be drained",
        "Fix what keeps its pods from moving, then run the same command again.");
  }

  /** Gives the host work again once it can do it, also after the drain of an earlier run. */
  public void end() {
    for (HostDrain drain : drains) {
      gateRunner.requireOpen(drain.gatesAfter());
      gateRunner.run(List.of(drain.end()));
    }
  }

  /**
   * Drains a host, does the work, and ends the drain.
   *
   * @param hasWork if false, only the end of an interrupted drain is left to do
   */
  static void around(
      ComponentHooks hooks, GateRunner gateRunner, String host, boolean hasWork, Runnable work) {
    RunContext context = hooks.context();
    DrainRunner drain = new DrainRunner(context, gateRunner, host, hooks.drains(host));
    AtomicBoolean isCancelled = new AtomicBoolean();
    if (hasWork) {
      gateRunner.requireOpen(hooks.gatesBefore(host));
    }
    try {
      if (hasWork) {
        drain.begin("maintenance stopped", () -> isCancelled.set(true));
      }
      work.run();
      drain.end();
    } catch (RunAbortedException | SessionException e) {
      if (!isCancelled.get()) {
        String text = "not finished: it may still be drained. The same command continues here";
        context.note(host, "", text);
      }
      throw e;
    }
  }
}
