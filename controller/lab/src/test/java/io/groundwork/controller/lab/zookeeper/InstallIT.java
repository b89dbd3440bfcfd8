package io.groundwork.controller.lab.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClusterTools;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs a cluster on three bare hosts, verifies it, and repairs it after faults. */
@Tag(Suite.ZOOKEEPER)
@OnLab(LabState.INSTALLED)
class InstallIT {
  private static ClusterTools tools;

  @TempDir private Path plans;
  private final Lab lab;
  private final HostsYaml inventory;

  InstallIT(Lab lab) {
    this.lab = lab;
    this.inventory = lab.inventory();
  }

  @BeforeAll
  static void unpackTools(@TempDir Path directory) throws IOException {
    tools = ClusterTools.in(directory);
  }

  @Test
  void theEnsembleHasOneLeaderAndTwoFollowers() {
    assertThat(addresses().map(a -> tools.mode(a, 2181)))
        .containsExactlyInAnyOrder("leader", "follower", "follower");
  }

  @Test
  void everyBrokerIsRegisteredWithTheEndpointOfTheInventory() {
    for (int id = 0; id < 3; id++) {
      String address = inventory.get("/hosts/node" + (id + 1) + "/address");
      assertThat(tools.zookeeper(address + ":2181", "get", "/kafka/brokers/ids/" + id))
          .contains("\"host\":\"" + address + "\"")
          .contains("\"port\":9092");
    }
  }

  @Test
  void aNewTopicIsReplicatedOverAllBrokers() {
    String bootstrap = inventory.get("/hosts/node1/address") + ":9092";
    tools
        .kafka(
            "kafka-topics.sh",
            "--bootstrap-server",
            bootstrap,
            "--create",
            "--topic",
            "read",
            "--partitions",
            "3",
            "--replication-factor",
            "3")
        .expectExit(0);
    CommandOutput described =
        tools.kafka("kafka-topics.sh", "--bootstrap-server", bootstrap, "--describe");
    assertThat(described.expectExit(0).out()).contains("Topic: read").doesNotContain("probe");
    assertThat(
            tools
                .kafka(
                    "kafka-topics.sh",
                    "--bootstrap-server",
                    bootstrap,
                    "--describe",
                    "--under-replicated-partitions")
                .expectExit(0)
                .text())
        .isEmpty();
    tools
        .kafka("kafka-topics.sh", "--bootstrap-server", bootstrap, "--delete", "--topic", "read")
        .expectExit(0);
  }

  @Test
  void aSecondInstallAndAPlanChangeNothing() {
    assertThat(Groundwork.install(inventory).expectExit(0).count("changed")).isZero();
    Groundwork.run("plan", "-i", inventory.write().toString()).expectExit(0);
    Groundwork.run("verify", "-i", inventory.write().toString()).expectExit(0);
  }

  @Test
  void aDeletedJarIsRestoredOnThatHostOnly() {
    lab.asRoot("node2", "rm /opt/kafka/[0-9]*/libs/kafka-clients-*.jar");
    CommandOutput mended = Groundwork.install(inventory).expectExit(0);
    assertThat(mended.changedResources())
        .anyMatch(change -> change.startsWith("node2 archive /opt/kafka/"))
        .allMatch(change -> change.startsWith("node2 "));
    assertThat(lab.asRoot("node2", "ls /opt/kafka/[0-9]*/libs/kafka-clients-*.jar")).isNotEmpty();
  }

  @Test
  void aStoppedBrokerIsStartedAndNothingElseChanges() {
    lab.asRoot("node2", "systemctl stop kafka.service");
    CommandOutput verified =
        Groundwork.run("verify", "-i", inventory.write().toString(), "--output", "json");
    assertThat(verified.expectExit(3).events("gate"))
        .extracting(gate -> gate.path("reason").path("cause").asString(""))
        .contains("unit-stopped");
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources())
        .containsExactly("node2 service kafka.service");
  }

  @Test
  void aNewTopicHasASpareReplicaAndKafkaToolsRunInALoginShell() {
    String topics =
        "kafka-topics.sh --bootstrap-server " + lab.brokers().get(0) + " --topic fresh --";
    lab.on("node1", "bash -lc '" + topics + "create'").expectExit(0);
    assertThat(lab.on("node1", "bash -lc '" + topics + "describe'").expectExit(0).out())
        .contains("ReplicationFactor: 3")
        .contains("min.insync.replicas=2");
    lab.on("node1", "bash -lc '/opt/kafka/current/bin/" + topics + "delete'").expectExit(0);
    lab.on("node1", "bash -lc 'zkCli.sh -server localhost:2181 ls /kafka'").expectExit(0);
  }

  @Test
  void aManuallyEditedFileIsRestoredAndRestartsTheServiceOnlyIfItWasRead() {
    String change = "echo num.io.threads=1 >>/etc/kafka/server.properties";
    String file = "node3 file /etc/kafka/server.properties";
    lab.asRoot("node3", change);
    Groundwork.run("verify", "-i", inventory.write().toString()).expectExit(3);
    assertThat(plan()).doesNotContain("restarts");
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources())
        .containsExactly(file);

    lab.asRoot("node3", change + "; systemctl restart kafka.service");
    assertThat(plan()).contains("kafka.service restarts: /etc/kafka/server.properties will change");
    assertThat(
            Groundwork.run("install", plans.resolve("saved").toString(), "--output", "json")
                .expectExit(0)
                .changedResources())
        .containsExactly(file, "node3 service kafka.service");
    assertThat(lab.asRoot("node3", "cat /etc/kafka/server.properties"))
        .doesNotContain("num.io.threads=1\n");
  }

  private String plan() {
    String file = inventory.write().toString();
    return Groundwork.run("plan", "-i", file, "--diff", "--out", plans.resolve("saved").toString())
        .expectExit(2)
        .out();
  }

  @Test
  void planWritesNothing() {
    lab.asRoot("node1", "rm /etc/zookeeper/*; systemctl stop kafka.service");
    String before = lab.fingerprint("node1");
    Groundwork.run("plan", "-i", inventory.write().toString()).expectExit(2);
    assertThat(lab.fingerprint("node1")).isEqualTo(before);
    Groundwork.install(inventory).expectExit(0);
  }

  @Test
  void theNextInstallRepairsAPowerCut() {
    lab.kill("node1");
    lab.start("node1");
    Groundwork.install(inventory).expectExit(0);
    assertThat(addresses().map(a -> tools.mode(a, 2181)))
        .containsExactlyInAnyOrder("leader", "follower", "follower");
  }

  @Test
  void withAHostDownTheOthersAreInspectedAndNothingChanges() throws InterruptedException {
    String file = inventory.write().toString();
    lab.kill("node3");
    awaitExpiry(2);
    CommandOutput verified = Groundwork.run("verify", "-i", file, "--output", "json").expectExit(4);
    assertThat(verified.events("gate"))
        .allMatch(gate -> gate.path("verdict").asString("").equals("pass"))
        .extracting(gate -> gate.path("gate").asString(""))
        .contains("one leader", "write and read back", "partitions in sync", "produce and consume");
    assertThat(verified.hosts("whole")).containsExactly("node1", "node2");
    CommandOutput planned = Groundwork.run("plan", "-i", file, "--output", "json").expectExit(4);
    assertThat(planned.count("would_change")).isZero();
    assertThat(planned.count("same")).isPositive();
    CommandOutput checked = Groundwork.run("check", "-i", file, "--output", "json").expectExit(4);
    assertThat(checked.events("finding"))
        .extracting(finding -> finding.path("host").asString(""))
        .contains("node1", "node2")
        .doesNotContain("node3");
    CommandOutput installed = Groundwork.install(inventory).expectExit(4);
    assertThat(installed.count("changed")).isZero();
    assertThat(installed.hosts("whole")).containsExactly("node1", "node2");
    HostsYaml restarting =
        lab.inventory().set("/components/kafka/properties/log.retention.hours", "24");
    CommandOutput refused = Groundwork.install(restarting).expectExit(4);
    assertThat(refused.count("changed")).isZero();
    assertThat(refused.hosts("untouched")).containsExactly("node1", "node2");
    assertThat(refused.events("finding"))
        .filteredOn(finding -> finding.path("check").asString("").equals("restart"))
        .isNotEmpty()
        .allMatch(finding -> finding.path("seen").asString("").contains("without node3"));
    lab.start("node3");
    Groundwork.install(inventory).expectExit(0);
  }

  /** Waits until the broker's session in ZooKeeper has expired. */
  private void awaitExpiry(int broker) throws InterruptedException {
    String zookeeper = inventory.get("/hosts/node1/address") + ":2181";
    long end = System.nanoTime() + 60_000_000_000L;
    while (tools.zookeeper(zookeeper, "ls", "/kafka/brokers/ids").contains(" " + broker + "]")) {
      assertThat(System.nanoTime()).as("broker " + broker + " is still registered").isLessThan(end);
      Thread.sleep(1000);
    }
  }

  private Stream<String> addresses() {
    return Lab.NODES.stream().map(node -> inventory.get("/hosts/" + node + "/address"));
  }
}
