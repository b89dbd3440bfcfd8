package io.groundwork.controller.engine.apply;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.GroupRestartPolicy;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.StopCheck;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.RestartGroup;
import io.groundwork.controller.report.RunAbortedException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Starts and restarts a clustered service on the hosts of a phase without risking a running quorum.
 *
 * <p>Stopped members start in parallel, after the component's start gates have passed (their data
 * may be missing). Running members that need a restart wait until all stopped members have started.
 * Then they restart one at a time, in the order that the component defines: the leader last, and
 * determined again before each restart. If the component defines groups, other members of the next
 * one's group join it, as far as the running cluster allows.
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
 * <p>A group is formed only then, when the state of the cluster has settled, and has its own gates.
 *
 * <p>After the last restart, the gates of the phase verify all members.
 */
final class RollingRestart {
  private final Phase phase;
  private final RollingRestartPolicy rollingRestartPolicy;
  private final RunContext context;
  private final GateRunner gateRunner;
  private final CatchUpThrottles throttles;
  private final Map<String, CompletableFuture<Boolean>> restartNeeded = new HashMap<>();
  private final Map<String, CompletableFuture<Void>> turns = new HashMap<>();
  private final Map<String, CompletableFuture<Void>> ends = new HashMap<>();
  private int rounds;

  RollingRestart(
      Phase phase,
      RollingRestartPolicy rollingRestartPolicy,
      RunContext context,
      GateRunner gateRunner,
      CatchUpThrottles throttles) {
    this.throttles = throttles;
    this.phase = phase;
    this.rollingRestartPolicy = rollingRestartPolicy;
    this.context = context;
    this.gateRunner = gateRunner;
    for (String host : phase.resourcesByHost().keySet()) {
      restartNeeded.put(host, new CompletableFuture<>());
      turns.put(host, new CompletableFuture<>());
      ends.put(host, new CompletableFuture<>());
    }
    CompletableFuture<Void> _ =
        CompletableFuture.allOf(restartNeeded.values().toArray(CompletableFuture[]::new))
            .thenRunAsync(this::conduct, context.executor().threads())
            .whenComplete((done, failure) -> release(failure));
  }

  boolean has(String host) {
    return restartNeeded.containsKey(host);
  }

  /** Waits until a stopped member may start. */
  void awaitStart(String host) {
    List<Gate> gates = rollingRestartPolicy.startGates(host);
    if (!gates.isEmpty()) {
      gateRunner.requireOpen(gates);
    }
  }

  /** Returns the check between the stop and the start of a member. Call it before its turn. */
  Optional<StopCheck> stopCheck(String host) {
    return rollingRestartPolicy.stopCheck(host, context.sessionPool());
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
    restartNeeded.forEach((host, restart) -> {
      if (HostExecutor.join(restart)) {
        waiting.add(host);
      }
    });
    while (!waiting.isEmpty()) {
      List<String> order = order(waiting);
      checkGatesBeforeRestart(waiting, order.get(0));
      List<String> hosts = group(order);
      hosts.forEach(host ->
          gateRunner.run(rollingRestartPolicy.stepsBeforeRestart(host, context.sessionPool())));
      hosts.forEach(host -> future(turns, host).complete(null));
      HostExecutor.awaitAll(hosts.stream().map(host -> future(ends, host)).toList());
      hosts.forEach(waiting::remove);
    }
  }

  /** Returns the members in the component's order. Members missing from that order come last. */
  private List<String> order(Set<String> waiting) {
    Set<String> order =
        new LinkedHashSet<>(
            rollingRestartPolicy.restartOrder(List.copyOf(waiting), context.sessionPool()));
    order.retainAll(waiting);
    order.addAll(waiting);
    return List.copyOf(order);
  }

  /** Returns the first member, and those that restart with it, after their gates have passed. */
  private List<String> group(List<String> order) {
    GroupRestartPolicy groups = rollingRestartPolicy.groups();
    if (groups == null) {
      return List.of(order.get(0));
    }
    RestartGroup group =
        RestartGroup.first(order, RestartGroup.rules(groups, context.sessionPool()));
    if (group.hosts().size() > 1) {
      gateRunner.requireOpen(groups.stopGates(Set.copyOf(group.hosts())));
    }
    rounds++;
    String text = "round " + rounds + ": " + RestartGroup.describe(List.of(group));
    String reasons =
        group.reasons().stream().map(reason -> "; " + reason).collect(Collectors.joining());
    context.note(null, phase.component(), text + reasons);
    return group.hosts();
  }

  /**
   * Checks the gates of the individual members first. Until a restarted member reports itself,
   * information about the cluster may be older than its restart.
   */
  private void checkGatesBeforeRestart(Set<String> waiting, String next) {
    Set<String> restarted = new LinkedHashSet<>(restartNeeded.keySet());
    restarted.removeAll(waiting);
    List<Gate> gates = phase.gates().stream().filter(gate -> !gate.writes()).toList();
    gateRunner.requireOpen(
        gates.stream().filter(g -> g.host() != null && !waiting.contains(g.host())).toList());
    throttles.await(rollingRestartPolicy, restarted);
    gateRunner.run(rollingRestartPolicy.stepsBetweenRestarts(next));
    List<Gate> before = rollingRestartPolicy.stopGates(next);
    gateRunner.requireOpen(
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
