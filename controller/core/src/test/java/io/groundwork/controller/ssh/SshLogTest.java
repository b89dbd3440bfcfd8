package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.report.DebugLog;
import io.groundwork.inventory.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SshLogTest extends SshConnectorScenario {
  private Path file;

  @BeforeEach
  void openTheLog() throws IOException {
    file = directory.resolve("runs/debug.log");
    DebugLog.open(file);
  }

  @AfterEach
  void closeTheLog() {
    DebugLog.close();
  }

  @Test
  void theLogHasTheHandshakeButNoPasswordKeyOrPayload() throws Exception {
    sshd.accept("ops", "pass-of-ops");

    open(host("user: ops, password: pass-of-ops")).connection().close();
    open(host("key: " + key, "pass-of-sudo")).connection().close();

    assertThat(Files.readString(file))
        .contains(
            "node1 ssh connecting to ops@[127.0.0.1]:",
            "Server identity string",
            "Negotiated algorithms",
            "`password` auth successful",
            "`publickey` auth successful")
        .doesNotContain(
            "pass-of-ops",
            "pass-of-sudo",
            "welcome to this machine",
            Files.readAllLines(key).get(1).substring(0, 60));
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  @SuppressWarnings("deprecation") // The point is a server with only an obsolete algorithm.
  void aFailedHandshakeNamesTheAlgorithmsOfBothSides() throws IOException {
    sshd.requireKeyExchange(BuiltinDHFactories.dhg1);

    assertThat(refusal(host("key: " + key))).isNotNull();

    assertThat(Files.readString(file))
        .contains("the connection failed", "diffie-hellman-group1-sha1", "curve25519-sha256");
  }

  @Test
  void secretsAndEscapesThatAHostSendsAreRemoved() throws IOException {
    DebugLog.hide(List.of(new Secret("known-value")));

    DebugLog.write(
        "node1", "client", "known-value \u001b[2Jand password=unknown-value\nnode2 ssh forged");

    assertThat(Files.readString(file))
        .endsWith(" node1 client ******** and password=********\n  | node2 ssh forged\n");
  }
}
