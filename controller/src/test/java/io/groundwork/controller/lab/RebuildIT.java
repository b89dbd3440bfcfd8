package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reinstalls hosts of a running cluster and lets them rejoin it. */
@UnderLoad
@OnLab(LabState.INSTALLED)
class RebuildIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);
  private static final int MAX_ATTEMPTS = 6;
  private static final String TOPICS =
      "JAVA_HOME=/opt/jdk/current /opt/kafka/current/bin/kafka-topics.sh --bootstrap-server ";
  private final Lab lab;

  RebuildIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aWipedMachineReturnsUnderLoadWithItsNewHostKey() throws Exception {
    List<String> started = serviceProcesses("node1", "node3");
    List<String> known = knownHosts();
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), LoadSettings.of("wiped"))) {
      lab.script("reimage", "node2").expectExit(0);
      String fingerprint = lab.sshFingerprint("node2");
      String former = fingerprintOf(line(known, "node2"));

      CommandOutput installed = Groundwork.install(lab.inventory()).expectExit(4);
      assertThat(failures(installed)).anySatisfy(f -> assertContains(f, fingerprint, former));
      assertThat(failures(installed)).anyMatch(f -> f.contains("groundwork rebuild --host node2"));

      CommandOutput shown = rebuild("node2").expectExit(4);
      assertThat(failures(shown)).anySatisfy(f -> assertContains(f, fingerprint, former));
      assertThat(failures(shown)).anyMatch(f -> f.contains("--host-key FINGERPRINT"));
      assertThat(failures(rebuild("node2", "--host-key", former).expectExit(4)))
          .anySatisfy(f -> assertContains(f, fingerprint, former));
      assertThat(knownHosts()).isEqualTo(known);

      rebuild("node2", "--host-key", fingerprint).expectExit(0);
      lab.end(load, "rebuild of a wiped machine");
    }
    assertThat(serviceProcesses("node1", "node3")).isEqualTo(started);
    List<String> after = new ArrayList<>(knownHosts());
    assertThat(after.remove(line(after, "node2"))).isTrue();
    List<String> others = new ArrayList<>(known);
    others.remove(line(known, "node2"));
    assertThat(after).isEqualTo(others);
    verify();
  }

  @Test
  void aRemainingDataDiskIsReused() throws Exception {
    String meta = lab.asRoot("node3", "cat /var/lib/kafka/meta.properties");
    lab.script(
            "reimage",
            "node3",
            "--keep-data",
            "/var/lib/kafka",
            "--keep-data",
            "/var/lib/zookeeper")
        .expectExit(0);
    lab.asRoot("node3", "chown -R 4711:4711 /var/lib/kafka; chown -R 4712:4712 /var/lib/zookeeper");
    String segment =
        lab.asRoot("node3", "stat -c '%i %u' /var/lib/kafka/" + LabState.TOPIC + "-0/*.log");

    rebuild("node3", "--host-key", lab.sshFingerprint("node3")).expectExit(0);

    assertThat(lab.asRoot("node3", "id -u kafka; id -u zookeeper")).isEqualTo("4711\n4712");
    assertThat(lab.asRoot("node3", "cat /var/lib/kafka/meta.properties")).isEqualTo(meta);
    assertThat(lab.asRoot("node3", "stat -c '%i %u' /var/lib/kafka/" + LabState.TOPIC + "-0/*.log"))
        .isEqualTo(segment);
    verify();
  }

  @Test
  void idsMissingFromTheInventoryAreReadFromTheCluster() throws Exception {
    lab.script("reimage", "node1").expectExit(0);
    HostsYaml inventory =
        lab.inventory().remove("/hosts/node1/kafka/id").remove("/hosts/node1/zookeeper/id");

    rebuild(inventory, "node1", "--host-key", lab.sshFingerprint("node1")).expectExit(0);

    assertThat(lab.asRoot("node1", "cat /var/lib/zookeeper/myid")).isEqualTo("1");
    assertThat(lab.asRoot("node1", "grep broker.id= /var/lib/kafka/meta.properties"))
        .isEqualTo("broker.id=0");
    verify();
  }

  @Test
  void aRebuildIsRefusedWhileAnotherMemberIsDown() throws Exception {
    lab.script("reimage", "node2").expectExit(0);
    List<String> known = knownHosts();
    lab.asRoot("node1", "systemctl stop kafka");
    try {
      CommandOutput refused =
          rebuild("node2", "--host-key", lab.sshFingerprint("node2")).expectExit(3);
      assertThat(failures(refused)).anyMatch(f -> f.contains("cannot do without this host"));
      assertThat(knownHosts()).isEqualTo(known);
      assertThat(lab.asRoot("node2", "ls /opt")).isEmpty();
    } finally {
      lab.asRoot("node1", "systemctl start kafka");
    }
    CommandOutput back = rebuild("node2", "--host-key", lab.sshFingerprint("node2"));
    for (int i = 0; i < MAX_ATTEMPTS && back.exit() == 3; i++) {
      // The returning broker's replicas are out of sync for a while. Each attempt waits up to 20 s.
      back = rebuild("node2", "--host-key", lab.sshFingerprint("node2"));
    }
    back.expectExit(0);
    verify();
  }

  @Test
  void aBrokerWithoutItsDataStartsOnlyWhenTheLossIsAccepted() {
    topics("--create --topic alone --replica-assignment 1");
    try {
      lab.asRoot("node2", "systemctl stop kafka; rm -r /var/lib/kafka");
      for (String command : List.of("plan", "start", "restart", "install")) {
        CommandOutput refused =
            Groundwork.run(command, "-i", inventoryFile(), "--output", "json").expectExit(3);
        assertContains(
            missingDataFinding(refused, "node2"), "alone-0", "groundwork rebuild --host node2");
        assertThat(refused.summary().path("changed").asInt()).isZero();
      }
      assertThat(lab.asRoot("node2", "systemctl is-active kafka || true")).isEqualTo("inactive");
      assertThat(lab.asRoot("node2", "ls /var/lib")).doesNotContain("kafka");

      assertThat(rebuild("node2").expectExit(3).out()).contains("--lose alone");
      assertThat(lab.asRoot("node2", "systemctl is-active kafka || true")).isEqualTo("inactive");
      rebuild("node2", "--lose", "alone").expectExit(0);
      verify();
    } finally {
      topics("--delete --topic alone");
    }
  }

  @Test
  void aTopicThatWasDeletedWhileTheBrokerWasAwayDoesNotBlockItsRebuild() {
    topics("--create --topic deleted --replica-assignment 0:1:2");
    lab.asRoot("node2", "systemctl stop kafka; rm -r /var/lib/kafka");
    topics("--delete --topic deleted");

    rebuild("node2").expectExit(0);
    verify();
  }

  @Test
  void aMemberWithoutItsDataReturnsOnlyByARebuild() {
    lab.asRoot("node3", "systemctl stop zookeeper; rm -r /var/lib/zookeeper/*");

    CommandOutput refused = Groundwork.install(lab.inventory()).expectExit(3);
    assertContains(
        missingDataFinding(refused, "node3"),
        "/var/lib/zookeeper",
        "groundwork rebuild --host node3");
    assertThat(refused.summary().path("changed").asInt()).isZero();
    assertThat(lab.asRoot("node3", "systemctl is-active zookeeper || true")).isEqualTo("inactive");
    assertThat(lab.asRoot("node3", "ls /var/lib/zookeeper")).isEmpty();

    rebuild("node3").expectExit(0);
    assertThat(lab.asRoot("node3", "cat /var/lib/zookeeper/myid")).isEqualTo("3");
    verify();
  }

  @Test
  void aHealthyMachineIsLeftAlone() {
    String before = programsAndSettings("node2");
    CommandOutput whole = rebuild("node2").expectExit(0);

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

  private CommandOutput rebuild(String node, String... more) {
    return rebuild(lab.inventory(), node, more);
  }

  private CommandOutput rebuild(HostsYaml inventory, String node, String... more) {
    List<String> command =
        Stream.concat(
                Stream.of(
                    "rebuild",
                    "-i",
                    inventory.write().toString(),
                    "--host",
                    node,
                    "--output",
                    "json"),
                Stream.of(more))
            .toList();
    return Groundwork.start(command.toArray(String[]::new)).await(TIMEOUT);
  }

  private void verify() {
    Groundwork.run("verify", "-i", lab.inventory().write().toString()).expectExit(0);
  }

  private void topics(String arguments) {
    lab.asRoot("node1", TOPICS + lab.brokers().get(0) + " " + arguments);
  }

  private String inventoryFile() {
    return lab.inventory().write().toString();
  }

  /**
   * Returns the finding that a member's data is missing, which must be the only one of its kind.
   */
  private static String missingDataFinding(CommandOutput run, String node) {
    List<JsonNode> gone =
        run.events("finding").stream()
            .filter(finding -> finding.path("check").asText().equals("data-gone"))
            .toList();
    assertThat(gone).hasSize(1);
    assertThat(gone.get(0).path("host").asText()).isEqualTo(node);
    assertThat(gone.get(0).path("level").asText()).isEqualTo("error");
    return gone.get(0).toString();
  }

  /** Returns the main process and the start time of each service on these hosts. */
  private List<String> serviceProcesses(String... nodes) {
    return Stream.of(nodes)
        .map(
            node ->
                lab.asRoot(
                    node, "systemctl show -p MainPID -p ActiveEnterTimestamp kafka zookeeper"))
        .toList();
  }

  private List<String> knownHosts() throws IOException {
    return Files.readAllLines(Path.of(lab.inventory().get("/ssh/known_hosts")));
  }

  private String line(List<String> known, String node) {
    String address = lab.inventory().get("/hosts/" + node + "/address");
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
          .split(" ")[1];
    } finally {
      Files.delete(file);
    }
  }

  private static List<String> failures(CommandOutput output) {
    return output.events().stream()
        .filter(e -> e.has("next") || e.path("event").asText().equals("failed"))
        .map(JsonNode::toString)
        .toList();
  }

  private static void assertContains(String text, String... words) {
    assertThat(text).contains(words);
  }
}
