package io.groundwork.controller.engine;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.StopCheck;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts and restarts a clustered service on the hosts of a phase without risking a running quorum.
 *
 * <p>Stopped members start in parallel, after the component's start gates have passed (their data
 * may be missing). Running members that need a restart wait until all stopped members have started.
 * Then they restart one at a time, in the order that the component defines: the leader last, and
 * determined again before each restart.
 *
 * <p>Two conditions must hold before each restart:
 *
 * <ul>
 *   <li>The read-only gates of each member pass, except of members that still wait for their own
 *       restart. Those may run an old configuration, which the gates do not accept.
 *   <li>The component's stop gates for the next member pass, or the read-only gates of the cluster
 *       if it defines none.
 * </ul>
 *
 * <p>After the last restart, the gates of the phase verify all members.
 */
final class RollingRestart {
  private final Phase phase;
  private final RollingRestartPolicy rollingRestartPolicy;
  private final NodeQueries nodeQueries;
  private final Consumer<List<Gate>> gateChecker;
  private final Consumer<List<Step>> stepRunner;
  private final Map<String, CompletableFuture<Boolean>> restartNeeded = new HashMap<>();
  private final Map<String, CompletableFuture<Void>> turns = new HashMap<>();
  private final Map<String, CompletableFuture<Void>> ends = new HashMap<>();

  RollingRestart(
      Phase phase,
      RollingRestartPolicy rollingRestartPolicy,
      NodeQueries nodeQueries,
      Consumer<List<Gate>> gateChecker,
      Consumer<List<Step>> stepRunner,
      Executor threads) {
    this.phase = phase;
    this.rollingRestartPolicy = rollingRestartPolicy;
    this.nodeQueries = nodeQueries;
    this.gateChecker = gateChecker;
    this.stepRunner = stepRunner;
    for (String host : phase.resourcesByHost().keySet()) {
      restartNeeded.put(host, new CompletableFuture<>());
      turns.put(host, new CompletableFuture<>());
      ends.put(host, new CompletableFuture<>());
    }
    CompletableFuture<Void> unused =
        CompletableFuture.allOf(restartNeeded.values().toArray(CompletableFuture[]::new))
            .thenRunAsync(this::conduct, threads)
            .whenComplete((done, failure) -> release(failure));
  }

  boolean has(String host) {
    return restartNeeded.containsKey(host);
  }

  /** Waits until a stopped member may start. */
  void awaitStart(String host) {
    List<Gate> gates = rollingRestartPolicy.startGates(host);
    if (!gates.isEmpty()) {
      gateChecker.accept(gates);
    }
  }

  /** Returns the check between the stop and the start of a member. Call it before its turn. */
  Optional<StopCheck> stopCheck(String host) {
    return rollingRestartPolicy.stopCheck(host, nodeQueries);
  }

  /** Records that the member has started, or that it needed neither start nor restart. */
  void markStarted(String host) {
    future(restartNeeded, host).complete(false);
  }

  /**
   * Announces that a running member needs a restart. The future completes when it is the member's
   * turn.
   */
  CompletableFuture<Void> awaitTurn(String host) {
    future(restartNeeded, host).complete(true);
    return future(turns, host);
  }

  /** Records that the member has been restarted. */
  void markRestarted(String host) {
    future(ends, host).complete(null);
  }

  /** Records that the host has ended before its start or restart was complete. */
  void markEnded(String host) {
    RunAbortedException gone = new RunAbortedException(host + " has ended");
    future(restartNeeded, host).completeExceptionally(gone);
    future(ends, host).completeExceptionally(gone);
  }

  private void conduct() {
    Set<String> waiting = new TreeSet<>();
    restartNeeded.forEach(
        (host, restart) -> {
          if (HostExecutor.join(restart)) {
            waiting.add(host);
          }
        });
    while (!waiting.isEmpty()) {
      String host = next(waiting);
      checkGatesBeforeRestart(waiting, host);
      future(turns, host).complete(null);
      HostExecutor.join(future(ends, host));
      waiting.remove(host);
    }
  }

  /**
   * Returns the next member in the component's order. Members missing from that order come last.
   */
  private String next(Set<String> waiting) {
    return rollingRestartPolicy.restartOrder(List.copyOf(waiting), nodeQueries).stream()
        .filter(waiting::contains)
        .findFirst()
        .orElseGet(() -> waiting.iterator().next());
  }

  /**
   * Checks the gates of the individual members first. Until a restarted member reports itself,
   * information about the cluster may be older than its restart.
   */
  private void checkGatesBeforeRestart(Set<String> waiting, String next) {
    List<Gate> gates = phase.gates().stream().filter(gate -> !gate.writes()).toList();
    gateChecker.accept(
        gates.stream().filter(g -> g.host() != null && !waiting.contains(g.host())).toList());
    stepRunner.accept(rollingRestartPolicy.stepsBetweenRestarts(next));
    List<Gate> before = rollingRestartPolicy.stopGates(next);
    gateChecker.accept(
        before.isEmpty() ? gates.stream().filter(gate -> gate.host() == null).toList() : before);
  }

  private void release(@Nullable Throwable failure) {
    if (failure != null) {
      turns.values().forEach(turn -> turn.completeExceptionally(failure));
    }
  }

  private static <T> CompletableFuture<T> future(
      Map<String, CompletableFuture<T>> futures, String host) {
    CompletableFuture<T> future = futures.get(host);
    if (future == null) {
      throw new IllegalArgumentException(host + " is not part of this run");
    }
    return future;
  }
}
