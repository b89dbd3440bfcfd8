package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.HostKeys.Comparison;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.KnownHosts.HostKey;
import io.groundwork.inventory.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the host keys of a reinstalled machine: they are read without a login, and accepted only
 * with proof.
 */
class SshHostKeysTest {
  @TempDir Path directory;
  private final SshHostKeys keys = new SshHostKeys();
  private Path knownHosts;
  private KeyPair pair;
  private LoopbackSshd machine;
  private LoopbackSshd bastionSshd;

  @BeforeEach
  void start() throws Exception {
    knownHosts = directory.resolve("known_hosts");
    pair = LoopbackSshd.newKey("EC");
    machine = new LoopbackSshd(pair).start();
    bastionSshd = new LoopbackSshd(LoopbackSshd.newKey("EC")).start();
    bastionSshd.accept("gate", "open");
  }

  @AfterEach
  void stop() throws Exception {
    machine.close();
    bastionSshd.close();
  }

  @Test
  void aNewKeyIsReadWithoutALoginAndTrustedAfterItsAcceptance() throws Exception {
    String old = line(machine.port(), LoopbackSshd.newKey("EC"));
    Files.writeString(knownHosts, old + "\n" + line(2222, pair) + "\n");

    Comparison before = keys.compare(host(""));

    assertThat(before.trusted()).isFalse();
    assertThat(before.known()).hasSize(1);
    assertThat(before.presented()).containsExactly(key(pair));
    assertThat(keys.accept(host(""), before.presented().get(0))).isPresent();
    assertThat(keys.compare(host("")).trusted()).isTrue();
    assertThat(Files.readString(knownHosts)).doesNotContain(old).contains(line(2222, pair));
  }

  @Test
  void aHostBehindABastionIsReadThroughIt() throws Exception {
    Host host = hostBehindBastion("open");

    Comparison before = keys.compare(host);

    assertThat(before.place()).isEqualTo("[127.0.0.1]:" + machine.port());
    assertThat(before.presented()).containsExactly(key(pair));
    List<String> bastion = Files.readAllLines(knownHosts);
    assertThat(bastion)
        .hasSize(1)
        .first()
        .asString()
        .startsWith("[127.0.0.1]:" + bastionSshd.port());
    assertThat(keys.accept(host, before.presented().get(0))).isPresent();
    assertThat(Files.readAllLines(knownHosts)).hasSize(2).containsAll(bastion);
    assertThat(keys.compare(host).trusted()).isTrue();
  }

  @Test
  void aBastionThatRejectsTheLoginIsReported() {
    Host host = hostBehindBastion("shut");

    SessionException refusal =
        catchThrowableOfType(SessionException.class, () -> keys.compare(host));

    assertThat(refusal.what()).contains("login refused");
    assertThat(refusal.why()).doesNotContain("shut");
  }

  @Test
  void aRevokedKeyCannotBeAccepted() throws Exception {
    Files.writeString(knownHosts, "@revoked " + line(machine.port(), pair) + "\n");

    SessionException refusal =
        catchThrowableOfType(SessionException.class, () -> keys.compare(host("")));

    assertThat(refusal.what()).isEqualTo("host key revoked");
  }

  private static String line(int port, KeyPair pair) {
    HostKey key = HostKey.of(pair.getPublic());
    return "[127.0.0.1]:" + port + " " + key.type() + " " + key.blob();
  }

  /** Returns the machine, with these additional SSH settings. */
  private Host host(String ssh) {
    return HostsYaml.host(
        "{address: 127.0.0.1, ssh: {port: %d, known_hosts: %s, host_keys: accept-new, %s}}"
            .formatted(machine.port(), knownHosts, ssh));
  }

  private Host hostBehindBastion(String password) {
    return host(
        "bastion: {address: 127.0.0.1, port: %d, user: gate, password: %s}"
            .formatted(bastionSshd.port(), password));
  }

  /** Converts the public key of a pair to the type of the HostKeys interface. */
  private static HostKeys.Key key(KeyPair pair) {
    HostKey key = HostKey.of(pair.getPublic());
    return new HostKeys.Key(key.type(), key.blob(), key.digest());
  }
}
