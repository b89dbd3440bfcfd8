package io.groundwork.controller.lab.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs on a host with the settings that security guides ask for. */
@Tag(Suite.PLATFORMS)
@OnLab(own = true)
class HardenedHostIT {
  private final Lab lab;

  HardenedHostIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void kafkaIsInstalledDespiteNoexecOneSessionAndAStrictUmask(@TempDir Path directory)
      throws IOException {
    lab.up("1");
    lab.asRoot(
        "node1",
        """
        mount --rbind /var /var && mount -o remount,bind,noexec /var
        echo 'MaxSessions 1' >/etc/ssh/sshd_config.d/hardened.conf && systemctl reload ssh
        echo 'Defaults umask=0077, umask_override, log_input' >/etc/sudoers.d/hardened
        """);
    Path playbook =
        Files.writeString(
            directory.resolve("own.yaml"),
            "plays: [{play: Own, resources: [command: {run: [touch, /srv/own], creates: /srv/own}]}]");
    HostsYaml inventory =
        lab.kafka4Inventory().set("/components/playbook", "{files: [" + playbook + "]}");

    CommandOutput first = Groundwork.install(inventory).expectExit(0);

    assertThat(first.events("finding"))
        .filteredOn(finding -> finding.path("level").asString("").equals("warning"))
        .extracting(finding -> finding.path("check").asString(""))
        .contains("sudo-log")
        .doesNotContain("programs-run");
    assertThat(lab.asRoot("node1", "stat -c '%a %U' /opt/groundwork /var/lib/groundwork /srv/own"))
        .isEqualTo("700 root\n700 root\n644 root");
    assertThat(Groundwork.install(inventory).expectExit(0).count("changed")).isZero();
    assertThat(sendCompressed(inventory))
        .as("zstd's native library is loaded")
        .containsPattern("libzstd-jni\\S*\\.so");

    lab.asRoot("node1", "echo 'Defaults noexec' >/etc/sudoers.d/hardened");
    assertThat(Groundwork.install(inventory).expectExit(4).out()).contains("!noexec");

    lab.asRoot("node1", "rm /etc/sudoers.d/hardened; chown vagrant /opt");
    assertThat(Groundwork.install(inventory).expectExit(4).out())
        .contains("another user than root");
  }

  /** Makes the broker decompress a message, and returns the files that it has mapped then. */
  private String sendCompressed(HostsYaml inventory) {
    return lab.asRoot(
        "node1",
        """
        echo text | JAVA_HOME=/opt/jdk/current /opt/kafka/current/bin/kafka-console-producer.sh \\
          --bootstrap-server %s:9092 --topic packed --compression-codec zstd
        cat /proc/$(systemctl show -p MainPID --value kafka)/maps
        """
            .formatted(inventory.get("/hosts/node1/address")));
  }

  @Test
  void theAgentRunsOnAJdkWithoutJlink() {
    lab.up("1");
    HostsYaml inventory = lab.kafka4Inventory();
    inventory.set(
        "/components/agent",
        "{runtime_jdk: {archive: %s, sha512: %s}}"
            .formatted(
                inventory.get("/components/jdk/archive"), inventory.get("/components/jdk/sha512")));

    Groundwork.run("check", "-i", inventory.write().toString()).expectExit(0);

    assertThat(lab.asRoot("node1", "cat /var/lib/groundwork/agent/*/release"))
        .as("a linked runtime would have only the agent's modules")
        .contains("java.sql");
  }
}
