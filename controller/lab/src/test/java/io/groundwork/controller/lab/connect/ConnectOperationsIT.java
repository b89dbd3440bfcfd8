package io.groundwork.controller.lab.connect;

import static io.groundwork.controller.lab.ConnectWorkers.SETTINGS;
import static io.groundwork.controller.lab.ConnectWorkers.UNIT;
import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnitHistory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of daily work on workers of Kafka 3.9, one of them beside the broker. */
@Tag(Suite.CONNECT)
@OnLab(own = true)
class ConnectOperationsIT {
  private static final List<String> WORKERS = List.of("node1", "node2");
  private static final String TRACES =
      "ls -d /etc/kafka-connect /opt/kafka-connect* /etc/systemd/system/kafka-connect* 2>/dev/null || true";

  @Test
  void aWorkerIsAServiceLikeTheOthers(Lab lab, @TempDir Path folder) {
    HostsYaml inventory = ConnectWorkers.withOneBroker(lab.up("2").inventory());
    ConnectWorkers.add(inventory, ConnectWorkers.OLD, WORKERS)
        .remove(SETTINGS + "/properties")
        .set("/components/kafka/topics", "{lines: {partitions: 1}}")
        .set(
            SETTINGS + "/connectors/lines",
            "{class: FileStreamSource, topics: {lines: [write]}, properties: {topic: lines, file: /etc/os-release}}");
    run(inventory, "install").expectExit(0);
    assertThat(run(inventory, "status").expectExit(0).text())
        .contains("2 of 2 running, version 3.9.1", "2 workers in the group");
    assertThat(UnitHistory.exposure(lab, UNIT))
        .isLessThanOrEqualTo(UnitHistory.exposure(lab, "kafka"));

    assertThat(run(inventory, "stop", "--only", "kafka").expectExit(3).text())
        .contains("kafka-connect runs on node1, node2");
    run(inventory, "stop", "--limit", "node2").expectExit(0);
    assertThat(run(inventory, "status").expectExit(3).text()).contains("1 of 2 running");
    run(inventory, "start").expectExit(0);

    assertThat(
            run(inventory, "restart", "--connector", "lines", "--reset-offsets", "--yes")
                .expectExit(0)
                .text())
        .contains("lines has no offsets");

    int known = UnitHistory.of(lab, UNIT, WORKERS).size();
    run(inventory, "restart", "--only", "kafka-connect").expectExit(0);
    List<UnitHistory.UnitChange> changes = UnitHistory.of(lab, UNIT, WORKERS);
    assertThat(UnitHistory.restarts(changes.subList(known, changes.size()))).isEqualTo(WORKERS);
    run(inventory, "reboot", "--limit", "node2", "--yes").expectExit(0);

    lab.script("reimage", "node2").expectExit(0);
    run(inventory, "rebuild", "--host", "node2", "--host-key", lab.sshFingerprint("node2"))
        .expectExit(0);

    // The only broker and the only member of ZooKeeper restart for it.
    inventory
        .set("/components/zookeeper/unprotected", "[node1]")
        .set(
            "/components/kafka/unprotected",
            "[lines, __consumer_offsets, groundwork-connect-configs, groundwork-connect-offsets, groundwork-connect-status]");
    inventory.set(
        "/components/security", "{encryption: required, authority: " + folder + "/authority}");
    assertThat(run(inventory, "install").expectExit(0).text())
        .contains("connectors stand still while the workers change their login", "https://");

    run(inventory, "remove", "--host", "node2", "--yes").expectExit(0);
    assertThat(lab.asRoot("node2", TRACES)).isEmpty();
    inventory.remove("/hosts/node2");
    assertThat(run(inventory, "verify").expectExit(0).text()).contains("1 worker in the group");

    run(inventory, "reset", "--only", "kafka-connect", "--yes").expectExit(0);
    assertThat(lab.asRoot("node1", TRACES)).isEmpty();
    lab.asRoot("node1", "systemctl is-active kafka");
  }
}
