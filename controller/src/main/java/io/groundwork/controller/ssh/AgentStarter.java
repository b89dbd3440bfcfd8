package io.groundwork.controller.ssh;

import io.groundwork.agent.wire.Preamble;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.TimeSpent;
import io.groundwork.controller.report.EventSink;
import io.groundwork.controller.runtime.AgentRuntime;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import io.groundwork.controller.session.AgentChannel;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts the agent over an SSH connection, and uploads it first if the node does not have it. */
final class AgentStarter {
  // sudo sometimes waits for a slow directory service, and a JVM on a loaded node takes seconds to
  // start.
  static final Duration LIMIT = Duration.ofSeconds(60);
  private final SshConnection connection;
  private final Host host;
  private final AgentRuntime runtime;
  private final EventSink events;
  private final @Nullable Secret password;
  private final Duration limit;
  private RootAccess rootAccess;

  /**
   * @param events receives what is uploaded, and how long that took
   * @param limit how long the node may take to answer after the login
   */
  AgentStarter(
      SshConnection connection, Host host, AgentRuntime runtime, EventSink events, Duration limit) {
    this.connection = connection;
    this.host = host;
    this.runtime = runtime;
    this.events = events;
    this.limit = limit;
    this.password = host.sudo().password();
    this.rootAccess = RootAccess.root(connection.sshTarget().user(), password != null);
  }

  /**
   * Starts the agent.
   *
   * @return the agent's streams, after its preamble
   */
  AgentChannel run() throws IOException {
    Outcome first = startOnTerminalIfNeeded();
    if (first.channel != null) {
      return first.channel;
    }
    if (first.report != null) {
      checkAndUpload(first.report);
    }
    Outcome second = start();
    if (second.report != null) {
      NodeRequirements.check(host.name(), second.report, runtime);
    }
    if (second.channel == null) {
      throw new SessionException(
          host.name(),
          "agent did not start",
          "it was uploaded to /var/lib/groundwork, but is missing there",
          "Check whether another program deletes files in that directory.");
    }
    return second.channel;
  }

  private Outcome startOnTerminalIfNeeded() throws IOException {
    try {
      return start();
    } catch (RootFailure e) {
      if (!e.wantsTerminal()) {
        throw e;
      }
      rootAccess = rootAccess.onTerminal();
      return start();
    }
  }

  private void checkAndUpload(NodeReport report) throws IOException {
    NodeRequirements.check(host.name(), report, runtime);
    upload("the agent", runtime.agent());
  }

  /**
   * Uploads the probe to the node while the agent is running.
   *
   * @throws SessionException if the upload fails
   */
  void uploadProbe() {
    try {
      upload("the probe", runtime.probe());
    } catch (IOException e) {
      throw SshErrors.lost(host.name(), "uploading the probe", e);
    }
  }

  private void upload(String what, Bundle bundle) throws IOException {
    events.add(new Event.HostActivity(host.name(), "uploading " + what));
    long began = System.nanoTime();
    new BundleUpload(connection, rootAccess, password).upload(bundle);
    long millis = (System.nanoTime() - began) / 1_000_000;
    long bytes = Files.size(bundle.tarball());
    events.add(new TimeSpent(host.name(), TimeSpent.Kind.TRANSFER, "", what, bytes, millis));
  }

  private Outcome start() throws IOException {
    var script =
        BootstrapScripts.start(
            runtime.agent().digest(), runtime.probe().digest(), rootAccess.terminal());
    try (ConnectionDeadline deadline = new ConnectionDeadline(limit, connection::forceClose)) {
      return start(script, deadline);
    }
  }

  private Outcome start(List<String> script, ConnectionDeadline deadline) throws IOException {
    try {
      RootProcess process = RootProcess.start(connection, rootAccess, password, script);
      String mark = process.awaitMarker(Preamble.TEXT, BootstrapScripts.NODE);
      if (mark.equals(BootstrapScripts.NODE)) {
        NodeReport report = NodeReport.parse(process.line());
        process.close();
        return new Outcome(null, report);
      }
      return new Outcome(
          new AgentChannel(process.out(), process.in(), process.err(), connection), null);
    } catch (IOException e) {
      // Checks the deadline and not the state of the connection, which may still be closing.
      if (deadline.expired()) {
        throw noAnswerError();
      }
      throw e;
    }
  }

  private SessionException noAnswerError() {
    SshTarget sshTarget = connection.sshTarget();
    return new SessionException(
        host.name(),
        "agent did not start",
        "no response within " + limit.toSeconds() + " s",
        "Test the login manually: ssh -p "
            + sshTarget.port()
            + " "
            + sshTarget.user()
            + "@"
            + sshTarget.address()
            + " true </dev/null, then the same with sudo -n true. Usual causes are a login profile"
            + " that waits for input, and a sudo that hangs.");
  }

  private record Outcome(@Nullable AgentChannel channel, @Nullable NodeReport report) {}

  /**
   * Uploads a bundle to a node. As root, it writes to a staging directory that only root can write,
   * verifies the digest there, unpacks, syncs to disk, and renames. The next upload removes what an
   * interrupted one has left.
   */
  private static final class BundleUpload {
    // A slow connection still transfers 20 MB in this time. A slower one is not usable.
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int CHUNK = 256 * 1024;

    private final SshConnection connection;
    private final RootAccess rootAccess;
    private final @Nullable Secret password;

    BundleUpload(SshConnection connection, RootAccess rootAccess, @Nullable Secret password) {
      this.connection = connection;
      this.rootAccess = rootAccess;
      this.password = password;
    }

    /**
     * Uploads and installs the bundle.
     *
     * @throws SessionException if that fails; nothing is left behind
     */
    void upload(Bundle bundle) throws IOException {
      var script = BootstrapScripts.deliver(bundle, rootAccess.terminal());
      try (ConnectionDeadline ignored = new ConnectionDeadline(LIMIT, connection::forceClose);
          RootProcess process = RootProcess.start(connection, rootAccess, password, script)) {
        process.awaitMarker(BootstrapScripts.READY, BootstrapScripts.READY_TTY);
        boolean sent = send(bundle, process.in());
        String mark = process.awaitMarker(BootstrapScripts.DONE, BootstrapScripts.FAILED);
        if (!mark.equals(BootstrapScripts.DONE) || !sent) {
          throw refused(bundle, process.line());
        }
      }
    }

    /**
     * Sends the data. Returns false if the node stops reading: it has already sent the reason,
     * which the caller reads.
     */
    private boolean send(Bundle bundle, OutputStream in) throws IOException {
      byte[] chunk = new byte[CHUNK];
      try (InputStream file = Files.newInputStream(bundle.tarball())) {
        int n;
        while ((n = file.read(chunk)) > 0) {
          try {
            in.write(chunk, 0, n);
          } catch (IOException e) {
            if (!connection.isAlive()) {
              throw e;
            }
            return false;
          }
        }
      }
      in.flush();
      return true;
    }

    private SessionException refused(Bundle bundle, String why) {
      return new SessionException(
          connection.sshTarget().host(),
          "upload failed",
          "the " + bundle.kind() + " was uploaded, but not installed: " + NodeText.clean(why),
          "Run the command again. If it still fails, check /var/lib/groundwork on the node.");
    }
  }
}
