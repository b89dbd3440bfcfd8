package io.groundwork.controller.ssh;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.Host.Ssh.HostKeys;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.connection.channel.direct.PTYMode;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.transport.TransportException;

/** An SSH connection with a host or a bastion. {@link SshDialer} opens it. */
final class SshConnection implements AutoCloseable {
  // A lost peer is detected after three unanswered keep-alives, about 15 s.
  private static final int KEEP_ALIVE_SECONDS = 5;
  private static final int KEEP_ALIVE_MISSES = 3;
  // Longer than a busy node takes to reply. Dead connections are ended by the keep-alive.
  private static final int REPLY_MILLIS = 120_000;
  private static final int LOCAL_WINDOW = 8 * 1024 * 1024;
  // A normal disconnect takes milliseconds. After this time the connection is cut.
  private static final Duration GOODBYE = Duration.ofSeconds(2);

  /**
   * The settings for opening a connection.
   *
   * @param timeout for the whole connection, with the login
   * @param tcpTimeout for the TCP connection only: a dead machine does not answer at all
   */
  record SshOptions(HostKeys policy, KnownHosts knownHosts, Duration timeout, Duration tcpTimeout) {
    static SshOptions of(Host host) {
      Ssh ssh = host.ssh();
      Duration timeout = Duration.ofSeconds(ssh.connectTimeout());
      if (ssh.vagrant() != null) {
        VagrantMachine machine =
            new VagrantProject(SshTargets.path(ssh.vagrant())).machine(host.name());
        return new SshOptions(
            HostKeys.ACCEPT_NEW, new KnownHosts(machine.knownHosts()), timeout, timeout);
      }
      return new SshOptions(
          ssh.hostKeys(), new KnownHosts(SshTargets.path(ssh.knownHosts())), timeout, timeout);
    }

    /** Returns these options with a shorter limit for the TCP connection, if it is shorter. */
    SshOptions withTcpTimeout(Duration limit) {
      Duration shorter = limit.compareTo(timeout) < 0 ? limit : timeout;
      return new SshOptions(policy, knownHosts, timeout, shorter);
    }

    SshOptions withoutTcpTimeout() {
      return withTcpTimeout(timeout);
    }
  }

  private final SshTarget sshTarget;
  private final SshLink link;
  private final SshAlgorithms algorithms;
  private final LinkClient client;
  private final Set<CommandInput> inputs = ConcurrentHashMap.newKeySet();
  private final Lock tunnelTurn = new ReentrantLock(true);
  private volatile Runnable onClose = () -> {};

  SshConnection(SshTarget sshTarget, SshLink link) {
    this.sshTarget = sshTarget;
    this.link = link;
    this.algorithms = new SshAlgorithms(new SshLog(sshTarget.host()));
    this.client = new LinkClient(algorithms);
    // Called before the library waits for pending writes.
    client.getTransport().setDisconnectListener((reason, message) -> stopWriting());
    client.getConnection().setTimeoutMs(REPLY_MILLIS);
    client.getConnection().setWindowSize(LOCAL_WINDOW);
    KeepAliveRunner keepAlive = (KeepAliveRunner) client.getConnection().getKeepAlive();
    keepAlive.setKeepAliveInterval(KEEP_ALIVE_SECONDS);
    keepAlive.setMaxAliveCount(KEEP_ALIVE_MISSES);
  }

  SshTarget sshTarget() {
    return sshTarget;
  }

  /**
   * Opens the link, exchanges keys and logs in.
   *
   * @throws SshLink.Dropped if another attempt may succeed
   */
  void connect(SshDialer.Handshake handshake, Duration timeout) throws IOException {
    algorithms.setKeyAlgorithms(handshake.hostKeyTypes());
    client.addHostKeyVerifier(handshake.verifier());
    client.getTransport().setTimeoutMs((int) timeout.toMillis());
    link.open();
    try {
      client.start(link);
    } catch (IllegalStateException e) {
      // If the peer disconnects between two steps, sshj reports it as a programming error.
      throw new IOException(sshTarget.endpoint() + " closed the connection during its setup", e);
    }
    handshake.login().run(client);
    client.getTransport().setTimeoutMs(REPLY_MILLIS);
  }

  /** Sets what to release when the connection is closed. It may be run more than once. */
  void onClose(Runnable release) {
    onClose = release;
  }

  /** Returns a link from the sshd of this connection to another host; it is not open yet. */
  SshLink tunnel(SshTarget target) {
    return new BastionTunnel(client.getConnection(), target, tunnelTurn, this::forceClose);
  }

  /** Runs a command line, which sshd passes to the login shell. */
  Session.Command exec(String line, boolean terminal) throws IOException {
    Session session = client.startSession();
    if (terminal) {
      session.allocatePTY("dumb", 80, 24, 0, 0, Map.of(PTYMode.ECHO, 0));
    }
    return session.exec(line);
  }

  /** Returns the standard input of a command that runs on this connection. */
  CommandInput input(Session.Command command) {
    CommandInput input = new CommandInput(command.getOutputStream());
    inputs.add(input);
    return input;
  }

  private void stopWriting() {
    inputs.forEach(CommandInput::cancel);
  }

  boolean isAlive() {
    return client.getTransport().isRunning();
  }

  /** Cuts the connection without a disconnect message. Threads that wait for it fail. */
  void forceClose() {
    stopWriting();
    link.cut();
    onClose.run();
    try {
      client.getTransport().die(new IOException("cut"));
    } catch (RuntimeException e) {
      // The link was never open.
    }
  }

  @Override
  @SuppressWarnings("try") // The resource only has to be open.
  public void close() {
    stopWriting();
    try (ConnectionDeadline ignored = new ConnectionDeadline(GOODBYE, this::forceClose)) {
      client.disconnect();
    } catch (IOException e) {
      forceClose();
    }
    link.cut();
    onClose.run();
  }

  /** A client of sshj that runs on a link instead of a socket of its own. */
  private static final class LinkClient extends SSHClient {
    // sshj resolves this name only to name its threads. Names behind a bastion may not resolve.
    private static final String ANY_ADDRESS = "0.0.0.0";
    private volatile boolean connected;

    LinkClient(SshAlgorithms algorithms) {
      super(algorithms);
    }

    void start(SshLink link) throws IOException {
      try {
        trans.init(ANY_ADDRESS, DEFAULT_PORT, link.in(), link.out());
      } catch (TransportException e) {
        boolean answered =
            e.getDisconnectReason() == DisconnectReason.PROTOCOL_VERSION_NOT_SUPPORTED;
        throw answered ? e : link.endedEarly();
      }
      connected = true;
      doKex();
      conn.getKeepAlive().start();
    }

    @Override
    public boolean isConnected() {
      return connected;
    }
  }
}
