package io.groundwork.controller.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs a real node_exporter and the resources of a playbook beside a running cluster, and
 * removes them again.
 */
@Tag(Suite.HOSTS)
@OnLab(LabState.INSTALLED)
class NodeExporterIT {
  private static final String PLAYBOOK =
      """
      plays:
        - play: Own
          hosts: node1
          resources:
            - unit: {name: own.service, content: "[Service]\\nExecStart=/bin/sleep infinity\\n"}
            - command: {run: [touch, /opt/own], unless: [test, -e, /opt/own], undo: [rm, /opt/own]}
      """;

  private static Path tarball = Path.of("");
  private final Lab lab;

  NodeExporterIT(Lab lab) {
    this.lab = lab;
  }

  /** Packs Debian's program once; it is kept in the lab's cache. */
  @BeforeAll
  static void pack() {
    String script = Lab.sources().resolve("vagrant/node-exporter/pack").toString();
    CommandOutput packed =
        RunningCommand.start(Map.of(), List.of(script)).await(Duration.ofMinutes(5)).expectExit(0);
    tarball = Path.of(packed.text().lines().reduce("", (first, last) -> last));
  }

  private HostsYaml inventory(int port) {
    String version = tarball.getFileName().toString().replaceAll("node_exporter-|\\.linux.*", "");
    HostsYaml inventory = lab.inventory();
    inventory.set(
        "/components/node-exporter",
        "{version: %s, archive: %s, port: %d}".formatted(version, tarball, port));
    return inventory.set("/hosts/node1/roles", "[zookeeper, kafka, node-exporter]");
  }

  @Test
  void metricsAreServedAndAResetRemovesEverything(@TempDir Path folder) throws IOException {
    String before =
        lab.asRoot("node1", "find /opt /etc/systemd /etc/profile.d | sort; id -u kafka");
    HostsYaml inventory = inventory(9101);
    Path playbook = Files.writeString(folder.resolve("own.yaml"), PLAYBOOK);
    inventory.set("/components/playbook/files", "['" + playbook + "']");

    CommandOutput installed = Groundwork.install(inventory).expectExit(0);
    assertThat(installed.hosts("whole")).contains("node1");
    assertThat(installed.changedResources()).noneMatch(resource -> resource.contains("kafka"));
    assertThat(Groundwork.install(inventory).expectExit(0).count("changed")).isZero();
    lab.asRoot("node2", "exec 3<>/dev/tcp/" + inventory.get("/hosts/node1/address") + "/9101");

    lab.asRoot("node1", "systemctl is-active own && ls /opt/own");

    String file = inventory.write().toString();
    Groundwork.run("status", "-i", file).expectExit(0);
    lab.asRoot("node1", "systemctl stop node-exporter own");
    assertThat(Groundwork.run("status", "-i", file).expectExit(3).text())
        .contains("node-exporter.service is not active", "own.service is not active");
    Groundwork.run("verify", "-i", file, "--only", "node-exporter").expectExit(3);

    Groundwork.run("reset", "-i", file, "--only", "node-exporter,playbook", "--yes").expectExit(0);
    assertThat(lab.asRoot("node1", "find /opt /etc/systemd /etc/profile.d | sort; id -u kafka"))
        .isEqualTo(before);
    assertThat(lab.asRoot("node1", "getent passwd node-exporter || true")).isEmpty();
  }

  @Test
  void aPortInUseIsReportedBeforeAnyChange() {
    CommandOutput refused = Groundwork.install(inventory(22)).expectExit(3);
    assertThat(refused.text()).contains("port 22 is in use by sshd");
    assertThat(refused.count("changed")).isZero();
  }
}
