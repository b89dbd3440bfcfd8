package io.groundwork.controller.engine.apply;

import io.groundwork.controller.component.StopCheck;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.controller.report.RunAbortedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Schedules the phases of one host in two lanes that run in parallel. Phases that may run ahead,
 * such as unpacking, run one after the other from the start. All other phases run in order; each
 * waits for the gates before it, and for the unpacking of its own component.
 *
 * <p>Phases whose files a service reads at its next start are held back and applied together with
 * the service, so that a running member changes only when it is its turn to restart.
 */
final class HostSchedule {
  private final String host;
  private final List<HostPhase> steps;
  private final GateDependencies gateSchedule;
  private final Map<Integer, RollingRestart> rollingRestarts;
  private final ResourceApplier resourceApplier;
  private final MemberTakeover takeover;
  private final Cancellation cancellation;
  private final Map<HostPhase, CompletableFuture<Void>> aheadPhases = new LinkedHashMap<>();

  HostSchedule(
      String host,
      List<HostPhase> steps,
      GateDependencies gateSchedule,
      Map<Integer, RollingRestart> rollingRestarts,
      ResourceApplier resourceApplier,
      MemberTakeover takeover,
      Cancellation cancellation) {
    this.host = host;
    this.steps = steps;
    this.gateSchedule = gateSchedule;
    this.rollingRestarts = rollingRestarts;
    this.resourceApplier = resourceApplier;
    this.takeover = takeover;
    this.cancellation = cancellation;
    steps.stream()
        .filter(hostPhase -> hostPhase.phase().runsAhead())
        .forEach(hostPhase -> aheadPhases.put(hostPhase, new CompletableFuture<>()));
  }

  /**
   * Starts both lanes. The future completes when both have finished, and fails if either ended
   * early.
   */
  CompletableFuture<Void> start(HostExecutor executor) {
    CompletableFuture<Void> first = executor.start(this::runAhead);
    CompletableFuture<Void> main = executor.start(this::runInOrder);
    return HostExecutor.whenBoth(first, main).whenComplete((done, failure) -> failRemaining());
  }

  private void runAhead() {
    try {
      aheadPhases.forEach((hostPhase, end) -> {
        resourceApplier.apply(hostPhase);
        end.complete(null);
        gateSchedule.completion(hostPhase.index(), host).complete(null);
      });
    } catch (RuntimeException e) {
      halt(e);
      aheadPhases.values().forEach(end -> end.completeExceptionally(e));
      throw e;
    }
  }

  private void runInOrder() {
    try {
      List<HostPhase> heldBack = new ArrayList<>();
      for (HostPhase hostPhase : steps) {
        if (hostPhase.phase().runsAhead()) {
          continue;
        }
        awaitGates(hostPhase);
        heldBack.add(hostPhase);
        if (!hostPhase.phase().waitsForRestart()) {
          applyHeldBack(hostPhase, heldBack);
          heldBack.clear();
        }
      }
      heldBack.forEach(this::apply);
    } catch (RuntimeException e) {
      halt(e);
      failRemaining();
      throw e;
    }
  }

  private void awaitGates(HostPhase hostPhase) {
    CompletableFuture<Void> clear = gateSchedule.mayStart(hostPhase.index(), host);
    if (!clear.isDone()) {
      resourceApplier.reportActivity(
          hostPhase, "waiting for the gates before " + hostPhase.phase().title());
    }
    String title = hostPhase.phase().title();
    resourceApplier.measure(
        hostPhase, Kind.WAIT, "for the gates before: " + title, () -> HostExecutor.join(clear));
    aheadPhases.forEach((before, end) -> {
      if (before.index() < hostPhase.index()
          && before.phase().component().equals(hostPhase.phase().component())) {
        String what = "for: " + before.phase().title();
        resourceApplier.measure(hostPhase, Kind.WAIT, what, () -> HostExecutor.join(end));
      }
    });
    cancellation.throwIfCancelled();
  }

  /**
   * Applies a phase and the phases that were held back for it.
   *
   * @param heldBack the phases to apply; {@code hostPhase} is the last
   */
  private void applyHeldBack(HostPhase hostPhase, List<HostPhase> heldBack) {
    RollingRestart rollingRestart = rollingRestarts.get(hostPhase.index());
    if (rollingRestart == null) {
      heldBack.forEach(this::apply);
      return;
    }
    ResourceApplier.ServiceEffect serviceEffect = resourceApplier.determineServiceEffect(heldBack);
    if (serviceEffect == ResourceApplier.ServiceEffect.RESTART) {
      Optional<StopCheck> stopCheck = rollingRestart.stopCheck(host);
      String wait = "for its turn to restart";
      resourceApplier.reportActivity(hostPhase, wait, "waiting " + wait);
      resourceApplier.measure(
          hostPhase, Kind.WAIT, wait, () -> HostExecutor.join(rollingRestart.awaitTurn(host)));
      stopCheck.ifPresent(check -> resourceApplier.stopAndCheck(hostPhase, check));
      start(hostPhase, heldBack);
      rollingRestart.markRestarted(host);
      return;
    }
    if (serviceEffect == ResourceApplier.ServiceEffect.START) {
      rollingRestart.awaitStart(host);
    }
    start(hostPhase, heldBack);
    rollingRestart.markStarted(host);
  }

  private void start(HostPhase hostPhase, List<HostPhase> heldBack) {
    PhaseList.confirmation(hostPhase.resources())
        .ifPresentOrElse(
            confirmation -> {
              takeover.apply(heldBack, confirmation);
              heldBack.forEach(each -> gateSchedule.completion(each.index(), host).complete(null));
            },
            () -> heldBack.forEach(this::apply));
  }

  private void apply(HostPhase hostPhase) {
    resourceApplier.apply(hostPhase);
    gateSchedule.completion(hostPhase.index(), host).complete(null);
  }

  /** Cancels the run after an unexpected exception, which is an internal error. */
  private void halt(RuntimeException e) {
    if (!(e instanceof RunAbortedException)) {
      cancellation.cancel(Cancellation.CancelReason.FAILED);
    }
  }

  /**
   * Fails the steps that have not run yet, so that hosts waiting for them stop. Completed steps
   * stay completed.
   */
  private void failRemaining() {
    rollingRestarts.values().forEach(rollingRestart -> rollingRestart.markEnded(host));
    gateSchedule.failRemaining(host);
  }
}
