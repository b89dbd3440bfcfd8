package io.groundwork.controller.command.status;

import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Runs status any number of times over the same connections. If a host falls silent, the reading
 * begins again without it.
 */
final class StatusWatch implements Operation, AutoCloseable {
  private final Operation status;
  private final Duration refresh;
  private final Duration silence;
  private @Nullable KeptConnections connections;
  private List<Login> logins = List.of();

  private record Login(String host, String address, Host.Ssh ssh, Host.Sudo sudo) {}

  StatusWatch(Operation status, Duration refresh, Duration silence) {
    this.status = status;
    this.refresh = refresh;
    this.silence = silence;
  }

  @Override
  public void run(RunContext run) {
    KeptConnections kept = connectionsFor(run);
    run.cancellation().onCancel(kept::abandonReading);
    while (true) {
      Queue<Event> events = new ConcurrentLinkedQueue<>();
      RunContext reading = kept.newReading(run, events::add);
      run.throwIfCancelled();
      CompletableFuture<Void> done = run.executor().start(() -> status.run(reading));
      reading.cancellation().onCancel(() -> done.cancel(true));
      done.exceptionally(thrownBelow -> null).join();
      if (!reading.cancellation().isInterrupted()) {
        events.forEach(run::report);
        reading.sessionPool().unreportedLosses().forEach(loss -> run.report(loss.failure()));
        var hosts = reading.hostOutcomes().hostStates();
        hosts.complete().forEach(run.hostOutcomes()::markComplete);
        run.hostOutcomes().markUnreachable(hosts.unreachable());
        HostExecutor.join(done);
        return;
      }
    }
  }

  /** Connects anew if the hosts or their logins were edited in the inventory. */
  private KeptConnections connectionsFor(RunContext run) {
    List<Login> wanted =
        run.runInputs().inventory().hosts().values().stream()
            .map(host -> new Login(host.name(), host.address(), host.ssh(), host.sudo()))
            .toList();
    if (connections == null || !wanted.equals(logins)) {
      close();
      logins = wanted;
      LoginLimit limited = new LoginLimit(run.runInputs().connector(), System::nanoTime);
      connections = new KeptConnections(run.withConnector(limited), refresh, silence);
    }
    return connections;
  }

  @Override
  public void close() {
    if (connections != null) {
      connections.close();
    }
  }
}
