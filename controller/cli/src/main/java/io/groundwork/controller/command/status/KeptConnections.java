package io.groundwork.controller.command.status;

import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.HostOutcomes;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.SessionPool;
import io.groundwork.controller.report.EventSink;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The connections to all hosts, which stay open for many readings. */
public final class KeptConnections implements AutoCloseable {
  private final Map<String, KeptConnection> connections = new HashMap<>();
  private final HostExecutor executor;
  private volatile Cancellation reading = new Cancellation();

  /**
   * Starts to connect.
   *
   * @param refresh pause between two attempts to reach a host
   * @param silence a host that does not answer for this long is away, and ends the reading
   */
  public KeptConnections(RunContext run, Duration refresh, Duration silence) {
    executor = new HostExecutor(run.scope().forks());
    for (Host host : run.runInputs().inventory().hosts().values()) {
      connections.put(
          host.name(),
          new KeptConnection(
              host, run.runInputs().connector(), executor, refresh, silence, this::abandonReading));
    }
    connections.values().forEach(KeptConnection::start);
  }

  /** Returns a context of its own, so that nothing piles up in the run's, and no loss ends it. */
  public RunContext newReading(RunContext run, EventSink events) {
    RunInputs inputs =
        run.withConnector(host -> Objects.requireNonNull(connections.get(host.name())).session())
            .runInputs()
            .withEvents(events);
    reading = new Cancellation();
    return new RunContext(
        inputs,
        run.scope(),
        run.executor(),
        new SessionPool(inputs.connector(), inputs.inventory()),
        new HostOutcomes(run.changeableHosts()),
        run.passedGates(),
        reading);
  }

  /** Interrupts the context of the last reading. */
  public void abandonReading() {
    reading.cancel(Cancellation.CancelReason.INTERRUPTED);
  }

  @Override
  public void close() {
    try (executor) {
      HostExecutor.awaitAll(
          connections.values().stream().map(each -> executor.start(each::close)).toList());
    }
  }
}
