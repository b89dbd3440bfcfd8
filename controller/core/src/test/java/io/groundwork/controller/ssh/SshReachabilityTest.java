package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks whether a host answers, from this machine or through its bastion. */
class SshReachabilityTest {
  private static final int MAX_PENDING = 64;
  @TempDir Path directory;
  private final SshReachability reachability = new SshReachability();
  private LoopbackSshd machine;
  private LoopbackSshd bastionSshd;

  @BeforeEach
  void start() throws Exception {
    machine = new LoopbackSshd(LoopbackSshd.newKey("EC")).start();
    bastionSshd = new LoopbackSshd(LoopbackSshd.newKey("EC")).start();
    bastionSshd.accept("gate", "open");
  }

  @AfterEach
  void stop() throws Exception {
    machine.close();
    bastionSshd.close();
  }

  @Test
  void aHostThatAcceptsConnectionsAnswersWithAnyKey() {
    assertThat(reachability.of(host("127.0.0.1", machine.port(), "")))
        .hasValueSatisfying(seen -> assertThat(seen).contains("accepts SSH connections"));
  }

  @Test
  void aHostThatRefusesConnectionsAnswers() throws Exception {
    int port = machine.port();
    machine.close();

    assertThat(reachability.of(host("127.0.0.1", port, "")))
        .hasValueSatisfying(seen -> assertThat(seen).contains("refuses SSH connections"));
  }

  @Test
  void aSilentHostDoesNotAnswer() throws Exception {
    List<Socket> waiting = new ArrayList<>();
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      fill(full, waiting);

      assertThat(reachability.of(host("127.0.0.1", full.getLocalPort(), ""))).isEmpty();
    } finally {
      for (Socket each : waiting) {
        each.close();
      }
    }
  }

  /** A status waits only for its own limit, however long the inventory allows. */
  @Test
  void aSilentHostIsGivenUpAfterTheTcpLimit() throws Exception {
    List<Socket> waiting = new ArrayList<>();
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      fill(full, waiting);
      Host silent = host("127.0.0.1", full.getLocalPort(), "");
      SshConnection.SshOptions patient = SshConnection.SshOptions.of(silent);

      SessionException lost =
          catchThrowableOfType(
              SessionException.class,
              () ->
                  new SshDialer()
                      .login(SshTarget.of(silent), patient.withTcpTimeout(Duration.ofSeconds(1))));

      assertThat(lost.why()).endsWith("did not answer within 1 s");
      assertThat(patient.withTcpTimeout(Duration.ofHours(1))).isEqualTo(patient);
    } finally {
      for (Socket each : waiting) {
        each.close();
      }
    }
  }

  @Test
  void anUnresolvedNameIsUnknown() {
    SessionException unknown =
        catchThrowableOfType(
            SessionException.class, () -> reachability.of(host("gone.invalid", 22, "")));

    assertThat(unknown.what()).isEqualTo("reachability unknown");
    assertThat(unknown.why()).contains("gone.invalid");
  }

  @Test
  void aHostBehindABastionIsTriedFromTheBastion() throws Exception {
    int port = machine.port();
    String via = bastion("open");

    assertThat(reachability.of(host("127.0.0.1", port, via)))
        .hasValueSatisfying(seen -> assertThat(seen).contains("accepts SSH connections"));
    machine.close();
    // The test's server, unlike OpenSSH, does not report why it could not connect.
    SessionException unknown =
        catchThrowableOfType(
            SessionException.class, () -> reachability.of(host("127.0.0.1", port, via)));
    assertThat(unknown.what()).isEqualTo("reachability unknown");
  }

  @Test
  void errorTextsOfABastionAreRecognized() {
    SshTarget sshTarget = SshTarget.of(host("127.0.0.1", 22, ""));
    assertThat(
            SshReachability.failed(
                sshTarget,
                new IOException("Opening `direct-tcpip` channel failed: Connection refused")))
        .isPresent();
    for (String silence : List.of("Connection timed out", "No route to host")) {
      assertThat(SshReachability.failed(sshTarget, new IOException(silence))).isEmpty();
    }
    for (String other : List.of("administratively prohibited", "Name or service not known")) {
      SessionException unknown =
          catchThrowableOfType(
              SessionException.class,
              () -> SshReachability.failed(sshTarget, new IOException(other)));
      assertThat(unknown.why()).contains(other);
    }
  }

  @Test
  void aBastionThatRejectsTheLoginGivesUnknown() {
    String via = bastion("shut");

    SessionException unknown =
        catchThrowableOfType(
            SessionException.class, () -> reachability.of(host("127.0.0.1", machine.port(), via)));

    assertThat(unknown.what()).contains("login refused");
  }

  /** Fills the queue of a listening socket, so that it ignores further connections. */
  private static void fill(ServerSocket full, List<Socket> waiting) throws IOException {
    for (int i = 0; i < MAX_PENDING; i++) {
      Socket one = new Socket();
      try {
        one.connect(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), full.getLocalPort()), 300);
        waiting.add(one);
      } catch (SocketTimeoutException e) {
        one.close();
        return;
      }
    }
    throw new AssertionError("it takes all who come");
  }

  private String bastion(String password) {
    return "bastion: {address: 127.0.0.1, port: %d, user: gate, password: %s}"
        .formatted(bastionSshd.port(), password);
  }

  private Host host(String address, int port, String ssh) {
    return HostsYaml.host(
        "{address: 10.0.0.1, ssh: {address: %s, port: %d, known_hosts: %s, host_keys: accept-new,"
                .formatted(address, port, directory.resolve("known_hosts"))
            + " connect_timeout: 2, "
            + ssh
            + "}}");
  }
}
