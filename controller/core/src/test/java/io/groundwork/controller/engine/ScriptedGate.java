package io.groundwork.controller.engine;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.StartupProgress;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.gate.GatePoller;
import io.groundwork.controller.engine.gate.GateTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks how long the poller waits: returns the verdicts that a test defines.
 *
 * @param startupProgress follows the start of kafka.service on node2; null if the gate waits for no
 *     service
 */
public record ScriptedGate(
    Duration timeout,
    boolean extendsOnProgress,
    @Nullable StartupProgress startupProgress,
    Supplier<Verdict> says)
    implements Gate {

  /** Creates a gate with a fixed timeout. */
  public ScriptedGate(Duration timeout, Supplier<Verdict> says) {
    this(timeout, false, null, says);
  }

  @Override
  public String name() {
    return "scripted";
  }

  @Override
  public String component() {
    return "kafka";
  }

  @Override
  public boolean writes() {
    return false;
  }

  @Override
  public @Nullable Suspect suspect() {
    return startupProgress == null ? null : new Suspect("node2", "kafka.service", 9092, "/data");
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return says.get();
  }

  /** Waits for several gates at the same time, each in its own thread. */
  public static List<Verdict> awaitTogether(
      GatePoller gatePoller, NodeQueries nodeQueries, Gate... gates) {
    // All gates are polled in turn, so that none uses up the simulated time alone.
    Phaser turns = new Phaser(gates.length);
    List<CompletableFuture<Verdict>> verdicts = new ArrayList<>();
    for (Gate gate : gates) {
      Gate inTurn =
          new ScriptedGate(
              gate.timeout(),
              gate.extendsOnProgress(),
              gate.startupProgress(),
              () -> {
                var _ = turns.arriveAndAwaitAdvance();
                return gate.check(nodeQueries);
              });
      verdicts.add(
          CompletableFuture.supplyAsync(
              () -> {
                try {
                  return gatePoller.await(inTurn, GateTimeout.of(inTurn));
                } catch (InterruptedException e) {
                  throw new AssertionError(e);
                } finally {
                  var _ = turns.arriveAndDeregister();
                }
              },
              task -> new Thread(task).start()));
    }
    return verdicts.stream().map(CompletableFuture::join).toList();
  }
}
