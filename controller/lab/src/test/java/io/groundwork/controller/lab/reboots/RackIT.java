package io.groundwork.controller.lab.reboots;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClusterReplicas;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Restarts and reboots six brokers by racks: node1 and node4 are in rack a, node2 and node5 in b,
 * node3 and node6 in c. A partition under load has two of its three replicas in rack a.
 */
@UnderLoad
@Tag(Suite.REBOOTS)
@OnLab(LabState.KAFKA_4)
class RackIT {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String TOPIC = "stray";
  private static final List<Integer> STRAY_REPLICAS = List.of(0, 3, 1);
  private static final List<String> NODES =
      List.of("node1", "node2", "node3", "node4", "node5", "node6");
  private static final List<String> RACK_B = List.of("node2", "node5");

  /** Records the state of the broker, and waits while the test holds it back. */
  private static final String PATCH =
      "systemctl is-active kafka >>/root/patched; while [ -e /root/hold ]; do sleep 0.2; done";

  private final Lab lab;

  RackIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void racksGoTogetherUnlessTheirReplicasForbidItAndClientsNoticeNothing() throws Exception {
    lab.markDirty();
    lab.addHosts("6");
    HostsYaml racks = lab.kafka4Inventory();
    for (int i = 0; i < NODES.size(); i++) {
      racks.set("/hosts/" + NODES.get(i) + "/kafka/rack", List.of("a", "b", "c").get(i % 3));
    }
    Groundwork.install(racks).expectExit(0);
    racks.set("/components/kafka/restart", "rack");
    assertThat(Groundwork.install(racks).expectExit(0).changedResources()).isEmpty();
    String inventory = racks.write().toString();

    LoadSettings settings = new LoadSettings(TOPIC, 6, 100, 100, Duration.ofMinutes(15));
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), settings)) {
      ignoreRacks();
      restart(inventory);
      reboot(inventory);
      lab.endWithoutRefusal(load, "restarts and reboots by racks");
    }
  }

  private void ignoreRacks() throws Exception {
    try (ClusterReplicas replicas = new ClusterReplicas(lab)) {
      ClusterReplicas.get(
          replicas
              .admin
              .alterPartitionReassignments(
                  Map.of(
                      new TopicPartition(TOPIC, 0),
                      Optional.of(new NewPartitionReassignment(STRAY_REPLICAS))))
              .all());
      Instant end = Instant.now().plus(LIMIT);
      while (!Set.copyOf(replicas.inSync(TOPIC).get(0)).equals(Set.copyOf(STRAY_REPLICAS))) {
        assertThat(Instant.now()).as("the partition moves").isBefore(end);
        Thread.sleep(200);
      }
    }
  }

  private void restart(String inventory) {
    CommandOutput restarted =
        Groundwork.run("restart", "-i", inventory, "--only", "kafka", "--output", "json")
            .expectExit(0);

    assertThat(restarted.changedResources()).hasSize(NODES.size());
    assertThat(notes(restarted))
        .filteredOn(note -> note.startsWith("round "))
        .satisfiesExactly(
            first ->
                assertThat(first).contains("node1; rack a: node4 cannot go together", "stray-0"),
            second -> assertThat(second).isEqualTo("round 2: node4"),
            third -> assertThat(third).isEqualTo("round 3: node2 + node5"),
            fourth -> assertThat(fourth).isEqualTo("round 4: node3 + node6"));
  }

  /** Kills the run while the command runs on both machines of rack b. */
  private void reboot(String inventory) throws InterruptedException {
    List<String> before = bootIds();
    RACK_B.forEach(node -> lab.asRoot(node, "touch /root/hold"));
    String[] words = {"reboot", "-i", inventory, "--run", PATCH, "--yes", "--output", "json"};
    RunningCommand killed = Groundwork.start(words);
    while (!RACK_B.stream().allMatch(this::isPatched)) {
      if (killed.endsWithin(Duration.ofSeconds(3))) {
        throw new AssertionError("the run has ended\n" + killed.await(LIMIT));
      }
    }
    killed.kill();
    assertThat(killed.await(LIMIT).out())
        .containsPattern("rack a: node[14] cannot go together.*stray-0");
    RACK_B.forEach(node -> lab.asRoot(node, "rm /root/hold"));

    CommandOutput continued = Groundwork.run(words).expectExit(0);

    assertThat(continued.hosts("whole")).containsExactlyElementsOf(NODES);
    assertThat(notes(continued)).anyMatch(note -> note.contains("in this order: node2 + node5"));
    assertThat(bootIds()).doesNotContainAnyElementsOf(before);
    NODES.forEach(node -> assertThat(lab.asRoot(node, "cat /root/patched")).isEqualTo("inactive"));
  }

  private boolean isPatched(String node) {
    return lab.script("enter", node, "test", "-e", "/root/patched").exit() == 0;
  }

  private List<String> bootIds() {
    return NODES.stream()
        .map(node -> lab.asRoot(node, "cat /proc/sys/kernel/random/boot_id"))
        .toList();
  }

  private static List<String> notes(CommandOutput output) {
    return output.events("note").stream().map(note -> note.path("text").asString("")).toList();
  }
}
