package io.groundwork.controller.engine.apply;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.report.RunAbortedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Determines when gates are checked and which hosts wait for them.
 *
 * <p>The gates of a single host are checked as soon as that host has completed the phase. The gates
 * of a cluster are checked when all of its members have completed the phase and their own gates
 * have passed. A host proceeds to a later phase when its own gates and those of its clusters have
 * passed.
 *
 * <p>All futures here complete: hosts complete their steps or fail them in any case, and gates
 * pass, stay closed or are cancelled. So no host waits forever.
 */
final class GateDependencies {
  private final List<Map<String, CompletableFuture<Void>>> done = new ArrayList<>();
  private final List<Map<String, CompletableFuture<Void>>> startConditions = new ArrayList<>();
  private final List<CompletableFuture<Void>> gates = new ArrayList<>();
  private final Map<String, CompletableFuture<Void>> last;
  private final Consumer<List<Gate>> gateChecker;
  private final Executor threads;

  /**
   * Prepares the futures of all phases. Each gate is checked only when the hosts it depends on are
   * ready.
   *
   * @param hosts all hosts of the run
   * @param waitingHosts returns the hosts that wait for the cluster gates of a phase
   * @param gateChecker checks gates; returns when they pass, and throws otherwise
   */
  GateDependencies(
      List<Phase> phases,
      Set<String> hosts,
      Function<Phase, Set<String>> waitingHosts,
      Consumer<List<Gate>> gateChecker,
      Executor threads) {
    this.gateChecker = gateChecker;
    this.threads = threads;
    Map<String, CompletableFuture<Void>> before = new HashMap<>();
    hosts.forEach(host -> before.put(host, CompletableFuture.completedFuture(null)));
    for (Phase phase : phases) {
      startConditions.add(Map.copyOf(before));
      Map<String, CompletableFuture<Void>> ends = new HashMap<>();
      hosts.forEach(host -> ends.put(host, new CompletableFuture<>()));
      done.add(ends);
      if (!phase.gates().isEmpty()) {
        enter(phase, waitingHosts.apply(phase), ends, before);
      }
    }
    last = before;
  }

  /** Completes when the host may start the phase. Fails if an earlier gate is closed. */
  CompletableFuture<Void> mayStart(int phase, String host) {
    return of(startConditions.get(phase), host);
  }

  /** Returns the future that the caller completes when the host has completed the phase. */
  CompletableFuture<Void> completion(int phase, String host) {
    return of(done.get(phase), host);
  }

  /** Completes when all gates that concern the host have passed. */
  CompletableFuture<Void> verified(String host) {
    return of(last, host);
  }

  /** Marks all phases of a host without work as complete. */
  void completeAll(String host) {
    done.forEach(phase -> of(phase, host).complete(null));
  }

  /** Fails all phases that the host has not completed. */
  void failRemaining(String host) {
    RunAbortedException ended = new RunAbortedException(host + " has ended");
    done.forEach(phase -> of(phase, host).completeExceptionally(ended));
  }

  /** Returns the futures of all gate checks. */
  List<CompletableFuture<Void>> gates() {
    return List.copyOf(gates);
  }

  /** Adds the gates of a phase. Hosts wait for them before all later phases. */
  private void enter(
      Phase phase,
      Set<String> waitingHosts,
      Map<String, CompletableFuture<Void>> ends,
      Map<String, CompletableFuture<Void>> before) {
    Map<String, CompletableFuture<Void>> ready = new HashMap<>();
    ends.forEach((host, end) -> ready.put(host, all(List.of(end, of(before, host)))));
    Map<String, List<Gate>> own = new LinkedHashMap<>();
    List<Gate> shared = new ArrayList<>();
    for (Gate gate : phase.gates()) {
      String host = gate.host();
      if (host != null && ready.containsKey(host)) {
        own.computeIfAbsent(host, name -> new ArrayList<>()).add(gate);
      } else {
        shared.add(gate);
      }
    }
    List<CompletableFuture<Void>> members = new ArrayList<>();
    waitingHosts.forEach(host -> members.add(of(ready, host)));
    own.forEach((host, asked) -> {
      CompletableFuture<Void> open = after(of(ready, host), asked);
      before.put(host, all(List.of(of(before, host), open)));
      members.add(open);
    });
    if (!shared.isEmpty()) {
      CompletableFuture<Void> open = after(all(members), shared);
      waitingHosts.forEach(host -> before.put(host, all(List.of(of(before, host), open))));
    }
  }

  private CompletableFuture<Void> after(CompletableFuture<Void> from, List<Gate> asked) {
    CompletableFuture<Void> open = from.thenRunAsync(() -> gateChecker.accept(asked), threads);
    gates.add(open);
    return open;
  }

  private static CompletableFuture<Void> all(List<CompletableFuture<Void>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new));
  }

  private static CompletableFuture<Void> of(
      Map<String, CompletableFuture<Void>> futures, String host) {
    CompletableFuture<Void> future = futures.get(host);
    if (future == null) {
      throw new IllegalArgumentException(host + " is not part of this run");
    }
    return future;
  }
}
