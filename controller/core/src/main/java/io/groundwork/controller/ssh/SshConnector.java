package io.groundwork.controller.ssh;

import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.controller.report.EventSink;
import io.groundwork.controller.runtime.AgentRuntime;
import io.groundwork.controller.runtime.RuntimeProvider;
import io.groundwork.controller.session.AgentChannel;
import io.groundwork.controller.session.Connector;
import io.groundwork.controller.session.KnownLogin;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Opens sessions over SSH with one connection per host, through its bastion if it has one. Normally
 * a single command is enough: it becomes root and starts the installed agent. The progress names
 * each step; the longest is building the Java runtime, which is needed once for each JDK.
 */
public final class SshConnector implements Connector {
  private final RuntimeProvider runtimes;
  private final SessionFactory sessions;
  private final EventSink events;
  private final SshTargets targets = new SshTargets(System.getenv());
  private final SshDialer dialer = new SshDialer();
  private final Duration startTimeout;
  private final Duration tcpTimeout;

  /**
   * @param events receives what each host is waiting for, and how long each step took
   * @param tcpTimeout maximum time for a TCP connection, if the inventory allows more
   */
  public SshConnector(
      RuntimeProvider runtimes, SessionFactory sessions, EventSink events, Duration tcpTimeout) {
    this(runtimes, sessions, events, AgentStarter.LIMIT, tcpTimeout);
  }

  SshConnector(
      RuntimeProvider runtimes,
      SessionFactory sessions,
      EventSink events,
      Duration startTimeout,
      Duration tcpTimeout) {
    this.runtimes = runtimes;
    this.sessions = sessions;
    this.events = events;
    this.startTimeout = startTimeout;
    this.tcpTimeout = tcpTimeout;
  }

  @Override
  public Session open(Host host) {
    SshConnection connection = timed(host, Kind.CONNECT, "connecting", () -> connect(host));
    try {
      events.add(new Event.HostActivity(host.name(), "starting the agent"));
      return timed(host, Kind.CONNECT, "starting the agent", () -> start(host, connection));
    } catch (IOException e) {
      connection.forceClose();
      throw SshErrors.lost(host.name(), "starting the agent", e);
    } catch (RuntimeException e) {
      connection.forceClose();
      throw e;
    }
  }

  /** Returns none for a Vagrant machine, because Vagrant reuses its SSH port for others. */
  @Override
  public Optional<KnownLogin> knownLogin(Host host) {
    if (host.ssh().vagrant() != null) {
      return Optional.empty();
    }
    SshTarget target = targets.of(host);
    List<String> fingerprints =
        TrustedKeys.of(target, SshConnection.SshOptions.of(host).knownHosts()).keys().stream()
            .map(entry -> entry.key().digest())
            .distinct()
            .toList();
    return Optional.of(new KnownLogin(target.user(), target.address(), target.port(), fingerprints))
        .filter(_ -> !fingerprints.isEmpty());
  }

  private Session start(Host host, SshConnection connection) throws IOException {
    if (ViewerSession.isViewer(host)) {
      return ViewerSession.open(connection, startTimeout);
    }
    AgentStarter agentStarter = new AgentStarter(connection, host, runtimes, events, startTimeout);
    AgentStarter.StartedAgent agent = agentStarter.run();
    Runnable uploadProbe = () -> agentStarter.uploadProbe(agent.runtime(), () -> connect(host));
    return sessions.create(host, agent.channel(), agent.runtime(), uploadProbe);
  }

  /** Work that may throw a checked exception. */
  @FunctionalInterface
  private interface Work<T, E extends Exception> {
    T run() throws E;
  }

  /** Does one step and reports its duration, even if it fails. */
  private <T, E extends Exception> T timed(Host host, Kind kind, String what, Work<T, E> work)
      throws E {
    long began = System.nanoTime();
    try {
      return work.run();
    } finally {
      long millis = (System.nanoTime() - began) / 1_000_000;
      events.add(new Event.TimeSpent(host.name(), kind, "", what, 0, millis));
    }
  }

  private SshConnection connect(Host host) {
    SshConnection.SshOptions sshOptions =
        SshConnection.SshOptions.of(host).withTcpTimeout(tcpTimeout);
    SshTarget target = targets.of(host);
    try {
      return dialer.login(target, sshOptions);
    } catch (SessionException e) {
      SshTarget current = host.ssh().vagrant() == null ? target : targets.refreshed(host);
      if (current.equals(target)) {
        throw ViewerSession.isViewer(host) ? ViewerSession.explained(e) : e;
      }
      return dialer.login(current, sshOptions);
    }
  }

  /** Creates the session with an agent that has just been started. */
  @FunctionalInterface
  public interface SessionFactory {

    /**
     * Creates a session over the channel. The session closes the channel.
     *
     * @param runtime the started runtime; the agent's hello must contain its digest
     * @param uploadProbe uploads the probe to the node
     */
    Session create(Host host, AgentChannel channel, AgentRuntime runtime, Runnable uploadProbe);
  }
}
