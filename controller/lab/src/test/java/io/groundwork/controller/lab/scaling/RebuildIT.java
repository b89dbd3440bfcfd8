package io.groundwork.controller.lab.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.KafkaTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Rebuilds;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Reinstalls hosts of a running Kafka 4 cluster and lets them rejoin it. */
@UnderLoad
@Tag(Suite.SCALING)
@OnLab(LabState.KAFKA_4)
class RebuildIT {
  private static final int MAX_ATTEMPTS = 6;

  private final Lab lab;
  private final Rebuilds rebuilds;

  RebuildIT(Lab lab) {
    this.lab = lab;
    this.rebuilds = new Rebuilds(lab, lab.kafka4Inventory());
  }

  @Test
  void aWipedMachineReturnsUnderLoadWithItsNewHostKey() throws Exception {
    List<String> started = serviceProcesses("node1", "node3");
    List<String> known = knownHosts();
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), LoadSettings.of("wiped"))) {
      lab.script("reimage", "node2").expectExit(0);
      String fingerprint = lab.sshFingerprint("node2");
      String former = fingerprintOf(line(known, "node2"));

      CommandOutput installed = rebuilds.run("install").expectExit(4);
      assertThat(failures(installed)).anySatisfy(f -> assertThat(f).contains(fingerprint, former));
      assertThat(failures(installed)).anyMatch(f -> f.contains("groundwork rebuild --host node2"));

      CommandOutput shown = rebuilds.rebuild("node2").expectExit(4);
      assertThat(failures(shown)).anySatisfy(f -> assertThat(f).contains(fingerprint, former));
      assertThat(failures(shown)).anyMatch(f -> f.contains("--host-key FINGERPRINT"));
      assertThat(failures(rebuilds.rebuild("node2", "--host-key", former).expectExit(4)))
          .anySatisfy(f -> assertThat(f).contains(fingerprint, former));
      assertThat(knownHosts()).isEqualTo(known);

      rebuilds.rebuild("node2", "--host-key", fingerprint).expectExit(0);
      lab.end(load, "rebuild of a wiped machine");
    }
    assertThat(serviceProcesses("node1", "node3")).isEqualTo(started);
    List<String> after = new ArrayList<>(knownHosts());
    assertThat(after.remove(line(after, "node2"))).isTrue();
    List<String> others = new ArrayList<>(known);
    others.remove(line(known, "node2"));
    assertThat(after).isEqualTo(others);
    assertThat(KafkaTools.of(lab).controllers()).containsExactly(3000, 3001, 3002);
    assertThat(rebuilds.run("install").expectExit(0).count("changed")).isZero();
    rebuilds.verify();
  }

  @Test
  void aRemainingDataDiskIsReused() throws Exception {
    String meta = lab.asRoot("node3", "cat /var/lib/kafka{,-controller}/meta.properties");
    lab.script(
            "reimage",
            "node3",
            "--keep-data",
            "/var/lib/kafka",
            "--keep-data",
            "/var/lib/kafka-controller")
        .expectExit(0);
    lab.asRoot("node3", "chown -R 4711:4711 /var/lib/kafka /var/lib/kafka-controller");
    String segment =
        lab.asRoot("node3", "stat -c '%i %u' /var/lib/kafka/" + LabState.TOPIC + "-0/*.log");

    rebuilds.rebuildWithNewKey("node3").expectExit(0);

    assertThat(lab.asRoot("node3", "id -u kafka")).isEqualTo("4711");
    assertThat(lab.asRoot("node3", "cat /var/lib/kafka{,-controller}/meta.properties"))
        .isEqualTo(meta);
    assertThat(lab.asRoot("node3", "stat -c '%i %u' /var/lib/kafka/" + LabState.TOPIC + "-0/*.log"))
        .isEqualTo(segment);
    rebuilds.verify();
  }

  @Test
  void idsMissingFromTheInventoryAreReadFromTheCluster() throws Exception {
    lab.script("reimage", "node1").expectExit(0);
    HostsYaml inventory =
        lab.kafka4Inventory()
            .remove("/hosts/node1/kafka/id")
            .remove("/hosts/node1/kafka-controller/id");

    new Rebuilds(lab, inventory).rebuildWithNewKey("node1").expectExit(0);

    assertThat(lab.asRoot("node1", "grep -h node.id= /var/lib/kafka{,-controller}/meta.properties"))
        .isEqualTo("node.id=0\nnode.id=3000");
    rebuilds.verify();
  }

  @Test
  void aRebuildIsRefusedWhileAStoppedBrokerHasTheNewestMessages() throws Exception {
    KafkaTools.of(lab).run("kafka-topics.sh", "--create --topic pair --replica-assignment 0:1");
    // After a clean stop, node1 has the only in-sync replica at once.
    lab.asRoot("node2", "systemctl stop kafka");
    lab.script("reimage", "node2").expectExit(0);
    List<String> known = knownHosts();
    lab.asRoot("node1", "systemctl stop kafka");
    try {
      CommandOutput refused = rebuilds.rebuildWithNewKey("node2").expectExit(3);
      assertThat(failures(refused)).anyMatch(f -> f.contains("cannot do without this host"));
      assertThat(refused.out())
          .contains("may have the newest messages of pair-0", "start --only kafka --limit node1");
      assertThat(knownHosts()).isEqualTo(known);
      assertThat(lab.asRoot("node2", "ls /opt")).isEmpty();
    } finally {
      lab.asRoot("node1", "systemctl start kafka");
    }
    lab.awaitPort(lab.brokers().get(0));
    CommandOutput back = rebuilds.rebuildWithNewKey("node2");
    for (int i = 0; i < MAX_ATTEMPTS && back.exit() == 3; i++) {
      // The returning broker may not be registered yet. Each attempt waits up to 20 s.
      back = rebuilds.rebuildWithNewKey("node2");
    }
    back.expectExit(0);
    rebuilds.verify();
    KafkaTools.of(lab).run("kafka-topics.sh", "--delete --topic pair");
  }

  @Test
  @Tag(Suite.CI)
  void aBrokerWithoutItsDataStartsOnlyWhenTheLossIsAccepted() {
    KafkaTools.of(lab).run("kafka-topics.sh", "--create --topic alone --replica-assignment 1");
    try {
      lab.asRoot("node2", "systemctl stop kafka; rm -r /var/lib/kafka");
      assertThat(
              lab.asRoot(
                  "node2",
                  "systemctl start kafka || echo refused; systemctl stop kafka; systemctl reset-failed kafka; journalctl --sync; journalctl -t kafka -n 5"))
          .startsWith("refused")
          .contains("data-gone: /var/lib/kafka is gone");
      for (String command : List.of("plan", "start", "restart", "install")) {
        CommandOutput refused = rebuilds.run(command).expectExit(3);
        assertThat(Rebuilds.missingDataFinding(refused, "node2"))
            .contains("alone-0", "groundwork rebuild --host node2");
        assertThat(refused.summary().path("changed").asInt()).isZero();
      }
      assertThat(lab.asRoot("node2", "systemctl is-active kafka || true")).isEqualTo("inactive");
      assertThat(lab.asRoot("node2", "ls /var/lib").lines()).doesNotContain("kafka");

      assertThat(rebuilds.rebuild("node2").expectExit(3).out()).contains("--lose alone");
      assertThat(lab.asRoot("node2", "systemctl is-active kafka || true")).isEqualTo("inactive");
      assertThat(rebuilds.rebuild("node2", "--lose", "alone").expectExit(0).events("gate"))
          .extracting(gate -> gate.path("gate").asString(""))
          .contains("lost partitions have a leader");
      rebuilds.verify();
    } finally {
      KafkaTools.of(lab).run("kafka-topics.sh", "--delete --topic alone");
    }
  }

  @Test
  void aHealthyMachineIsLeftAlone() {
    String before = programsAndSettings("node2");
    CommandOutput whole = rebuilds.rebuild("node2").expectExit(0);

    assertThat(whole.summary().path("changed").asInt()).isZero();
    assertThat(programsAndSettings("node2")).isEqualTo(before);
  }

  /**
   * Returns a digest of programs and settings only, since the broker keeps writing to its data
   * directories.
   */
  private String programsAndSettings(String node) {
    return lab.asRoot(node, "find /opt /etc -printf '%p %s %T@ %m %U %G\\n' | sort | sha256sum");
  }

  /** Returns the main process and the start time of each service on these hosts. */
  private List<String> serviceProcesses(String... nodes) {
    return Stream.of(nodes)
        .map(node ->
            lab.asRoot(
                node, "systemctl show -p MainPID -p ActiveEnterTimestamp kafka kafka-controller"))
        .toList();
  }

  private List<String> knownHosts() throws IOException {
    return Files.readAllLines(Path.of(lab.kafka4Inventory().get("/ssh/known_hosts")));
  }

  private String line(List<String> known, String node) {
    String address = lab.kafka4Inventory().get("/hosts/" + node + "/address");
    return known.stream().filter(l -> l.startsWith(address + " ")).findFirst().orElseThrow();
  }

  private static String fingerprintOf(String line) throws IOException {
    Path file = Files.createTempFile("key-", ".pub");
    Files.writeString(file, line.substring(line.indexOf(' ') + 1) + "\n");
    try {
      return RunningCommand.start(java.util.Map.of(), List.of("ssh-keygen", "-lf", file.toString()))
          .await(Duration.ofSeconds(10))
          .expectExit(0)
          .text()
          .split(" ", -1)[1];
    } finally {
      Files.delete(file);
    }
  }

  private static List<String> failures(CommandOutput output) {
    return output.events().stream()
        .filter(e -> e.has("next") || e.path("event").asString("").equals("failed"))
        .map(JsonNode::toString)
        .toList();
  }
}
