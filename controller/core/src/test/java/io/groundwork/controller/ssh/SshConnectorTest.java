package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.report.Event;
import io.groundwork.controller.session.AgentChannel;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.KnownHosts.HostKey;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SshConnectorTest extends SshConnectorScenario {
  @Test
  void aKeyLogsInAndOutputOfAProfileIsSkipped() throws Exception {
    AgentChannel channel = open(host("key: " + key));

    assertThat(channel.out().readNBytes(5)).isEqualTo("frame".getBytes(StandardCharsets.UTF_8));
    channel.connection().close();
  }

  @Test
  void eachStageOfTheConnectionIsReported() throws Exception {
    open(host("key: " + key)).connection().close();

    assertThat(events)
        .filteredOn(Event.HostActivity.class::isInstance)
        .extracting("activity")
        .containsExactly("starting the agent");
    assertThat(events)
        .filteredOn(Event.TimeSpent.class::isInstance)
        .extracting("activity")
        .containsExactly("connecting", "starting the agent");
  }

  @Test
  void aRejectedKeyIsReportedWithAllAttemptsAndTheAcceptedMethods() throws Exception {
    sshd.accept(LoopbackSshd.newKey("EC").getPublic());

    SessionException refusal = refusal(host("key: " + key));

    assertThat(refusal.what()).isEqualTo("login refused");
    assertThat(refusal.why()).contains(key.toString(), "accepted methods", "publickey");
  }

  @Test
  void aPasswordAlsoWorksForKeyboardInteractive() throws Exception {
    sshd.accept("root", "pa ss");
    open(host("password: pa ss")).connection().close();
    assertThat(refusal(host("password: wrong")).what()).isEqualTo("login refused");

    sshd.requireKeyboardInteractive();
    open(host("password: pa ss")).connection().close();
    assertThat(refusal(host("password: wrong")).why()).doesNotContain("wrong");
  }

  @Test
  void strictRefusesAnUnknownHostAndAChangedKeyIsAlwaysRefused() throws Exception {
    assertThat(refusal(host("key: " + key + ", host_keys: strict")).what())
        .isEqualTo("host key unknown");

    open(host("key: " + key)).connection().close();
    open(host("key: " + key + ", host_keys: strict")).connection().close();

    Path known = directory.resolve("known_hosts");
    String foreign = HostKey.of(LoopbackSshd.newKey("EC").getPublic()).blob();
    String[] words = Files.readString(known).strip().split(" ", -1);
    Files.writeString(known, words[0] + " " + words[1] + " " + foreign + "\n");
    assertThat(refusal(host("key: " + key)).what()).isEqualTo("host key changed");
  }

  @Test
  void closingDoesNotWaitForAWriterToABlockedNode() throws Exception {
    sshd.run((line, in, out, err) -> {
      var _ = agent(out, "");
      Thread.currentThread().join();
      return 0;
    });
    AgentChannel channel = open(host("key: " + key));
    CompletableFuture<Throwable> failed = new CompletableFuture<>();
    Thread writer = new Thread(() -> failed.complete(writeWithoutEnd(channel.in())));
    writer.start();
    while (writer.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    Instant start = Instant.now();

    channel.in().close();
    channel.connection().close();

    assertThat(failed.get(5, TimeUnit.SECONDS)).isInstanceOf(IOException.class);
    assertThat(Duration.between(start, Instant.now())).isLessThan(Duration.ofSeconds(10));
  }

  @Test
  void aProfileThatWaitsForInputIsNoLostConnection() {
    timeout = Duration.ofMillis(500);
    sshd.run((line, in, out, err) -> in.readAllBytes().length);

    SessionException refusal = refusal(host("key: " + key));

    assertThat(refusal.what()).isEqualTo("agent did not start");
    assertThat(refusal.nextStep()).contains("profile", "root@127.0.0.1");
  }

  private static Throwable writeWithoutEnd(OutputStream in) {
    try {
      while (true) {
        in.write(new byte[1 << 16]);
      }
    } catch (IOException e) {
      return e;
    }
  }

  @Test
  void aSilentHostCostsOnlyItsTimeout() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Instant start = Instant.now();

      SessionException refusal =
          refusal(
              host("key: " + key + ", port: " + silent.getLocalPort() + ", connect_timeout: 1"));

      assertThat(refusal.what()).isEqualTo("unreachable");
      assertThat(refusal.why()).contains("within 1 s");
      assertThat(Duration.between(start, Instant.now())).isLessThan(Duration.ofSeconds(5));
    }
  }

  @Test
  void aRefusedConnectionIsReportedDifferentlyFromASilentHost() throws Exception {
    int port;
    try (ServerSocket closed = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      port = closed.getLocalPort();
    }

    assertThat(refusal(host("key: " + key + ", port: " + port)).what())
        .isEqualTo("connection refused");
    assertThat(refusal(host("key: " + key + ", address: no-such-host.invalid")).what())
        .isEqualTo("unreachable");
  }

  @Test
  void unexpectedOutputIsQuotedWithoutEscapes() {
    sshd.run((line, in, out, err) -> {
      out.write("\u001b[31mThis account is closed.\u001b[0m\n".getBytes(StandardCharsets.UTF_8));
      return 1;
    });

    SessionException refusal = refusal(host("key: " + key));

    assertThat(refusal.what()).isEqualTo("agent did not start");
    assertThat(refusal.why()).contains("exit status 1", "stdout: This account is closed.");
    assertThat(refusal.why()).doesNotContain("\u001b");
  }

  @Test
  void aConnectionGoesThroughABastion() throws Exception {
    try (LoopbackSshd bastion = new LoopbackSshd(LoopbackSshd.newKey("EC")).start()) {
      bastion.accept("gate", "open");
      String via = "{address: 127.0.0.1, port: " + bastion.port() + ", user: gate, password: open}";

      AgentChannel channel = open(host("key: " + key + ", bastion: " + via));

      assertThat(channel.out().readNBytes(5)).isEqualTo("frame".getBytes(StandardCharsets.UTF_8));
      channel.connection().close();
    }
  }
}
