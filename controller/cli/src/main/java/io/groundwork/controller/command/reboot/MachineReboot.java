package io.groundwork.controller.command.reboot;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.command.reboot.MachineGate.CommandSucceeded;
import io.groundwork.controller.command.reboot.MachineGate.DisksMounted;
import io.groundwork.controller.command.reboot.MachineGate.PackageManagerIdle;
import io.groundwork.controller.command.reboot.RebootRecord.Stage;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.engine.ComponentHooks;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.ClockCorrect;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Runs the command on one machine whose services are stopped, reboots it, and checks it. */
record MachineReboot(
    RunContext context, RebootOptions options, ClusterServices services, RebootHost host) {
  /** States of systemd that prove a refusal. During a shutdown it may not answer at all. */
  private static final Set<String> STAYS_UP = Set.of("starting", "running", "degraded");

  /**
   * Returns when the machine is ready for its services. A failure does not cancel the run, so that
   * the other machines of a group can finish.
   *
   * @param others hosts that keep running meanwhile
   * @throws RunAbortedException if it is not; the reason has been reported
   */
  void run(List<String> others) {
    if (!host.hasRebooted()) {
      String command = options.command();
      if (command != null) {
        runCommand(command);
      }
      if (!options.ifNeeded() || isNeeded()) {
        reboot();
      }
    }
    Map<String, String> mounts = new TreeMap<>(host.record().mounts());
    mounts
        .keySet()
        .retainAll(
            new ComponentHooks(context, services.planContext()).dataDirectories(host.name()));
    List<Gate> gates = new ArrayList<>(List.of(new ClockCorrect(host.name(), others)));
    if (!mounts.isEmpty()) {
      gates.add(new DisksMounted(host.name(), mounts));
    }
    requireOpen(gates);
  }

  private void runCommand(String command) {
    context.throwIfCancelled();
    Answer.Text remark =
        host.ask(
            new RebootQuery.StartCommand(host.record().attempt(), command, RebootHost.QUERY_MILLIS),
            "the command was not started");
    if (!remark.text().isEmpty()) {
      host.note(remark.text());
    }
    change(
        "Run",
        "command",
        () -> {
          requireOpen(List.of(new CommandSucceeded(host.name())));
          return new Difference("run", "due", "succeeded");
        });
  }

  private boolean isNeeded() {
    String reason = host.rebootReason();
    host.note(reason == null ? "needs no reboot" : "needs a reboot: " + reason);
    return reason != null;
  }

  private void reboot() {
    requireOpen(List.of(new PackageManagerIdle(host.name())));
    services.disable(host.name());
    context.throwIfCancelled();
    host.advance(Stage.REBOOTING);
    String former = host.boot();
    host.note("rebooting");
    change(
        "Reboot",
        "machine",
        () -> {
          requestReboot(former);
          context.sessionPool().disconnect(host.name());
          Session session =
              new BootWaiter(context, options.bootTimeout()).awaitNewBoot(host.host(), former);
          new ClusterReader(context).reconnect(host.host(), session);
          host.refresh();
          return new Difference("boot", former, host.boot());
        });
  }

  /** The shutdown may end systemctl or the connection first; only the new boot id is a proof. */
  private void requestReboot(String boot) {
    Session session = host.session();
    session.onLoss(expected -> {});
    session.recordOutcome("rebooted");
    try {
      QueryResult<Answer.Text> result =
          session.ask(new RebootQuery.Reboot(boot, RebootHost.QUERY_MILLIS));
      if (!result.isAnswered()
          && session
              .ask(new RebootQuery.Boot(RebootHost.QUERY_MILLIS))
              .matches(now -> STAYS_UP.contains(now.system()))) {
        throw host.refuse("not rebooted", result.why());
      }
    } catch (SessionException e) {
      context.report(new Event.HostActivity(host.name(), "the connection has ended: " + e.why()));
    }
  }

  /** Does a step, and reports it like a resource that was changed. */
  private void change(String phase, String resource, Supplier<Difference> step) {
    context.report(
        Event.HostActivity.of(host.name(), new Event.Work(RebootHost.COMPONENT, phase), phase));
    long start = System.nanoTime();
    boolean _ =
        context.measure(
            host.name(),
            Kind.SETTLE,
            RebootHost.COMPONENT,
            phase,
            () -> {
              List<Difference> drift = List.of(step.get());
              context.report(
                  new Event.ResourceDone(
                      host.name(),
                      RebootHost.COMPONENT,
                      phase,
                      resource,
                      Event.Outcome.CHANGED,
                      drift,
                      (System.nanoTime() - start) / 1_000_000,
                      null));
              return true;
            });
  }

  private void requireOpen(List<Gate> gates) {
    if (!services.gateRunner().findClosedGates(gates).isEmpty()) {
      throw new RunAbortedException("a gate of " + host.name() + " is closed");
    }
  }
}
