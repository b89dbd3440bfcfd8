package io.groundwork.controller.lab.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClusterTools;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KafkaTarballs;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.UnitHistory;
import io.groundwork.controller.lab.UnitHistory.UnitChange;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades, restarts and stops a cluster of Kafka 3 with ZooKeeper. */
@UnderLoad
@Tag(Suite.ZOOKEEPER)
@OnLab(LabState.KAFKA_3_5)
class ZooKeeperChangeIT {
  private static final List<String> NODES = List.of("node1", "node2", "node3");
  private static final String KAFKA = "kafka.service";
  private static ClusterTools tools;

  private final Lab lab;
  private final HostsYaml inventory;

  ZooKeeperChangeIT(Lab lab) {
    this.lab = lab;
    this.inventory = LabState.KAFKA_3_5.inventory(lab);
  }

  @BeforeAll
  static void unpackTools(@TempDir Path directory) throws IOException {
    tools = ClusterTools.in(directory);
  }

  @Test
  void kafkaIsUpgradedInTwoRoundsWithoutLosingAMessage() throws Exception {
    lab.markDirty();
    KafkaLoad load = KafkaLoad.start(lab.brokers(), LoadSettings.of("upgrade"));
    String controller = controller();
    int epoch = controllerEpoch();
    int known = changes(KAFKA).size();
    List<UnitChange> members = changes("zookeeper.service");

    HostsYaml wanted = lab.inventory();
    Groundwork.install(wanted).expectExit(0);
    lab.endWithoutRefusal(load, "upgrade with ZooKeeper");

    List<String> restarts = UnitHistory.restartsAfter(lab, KAFKA, known);
    assertThat(restarts).hasSize(6);
    assertThat(restarts.subList(0, 3)).containsExactlyInAnyOrderElementsOf(NODES);
    assertThat(restarts.subList(3, 6)).containsExactlyInAnyOrderElementsOf(NODES);
    assertThat(restarts.get(2)).isEqualTo(controller);
    // The active controller restarts last in each of the two rounds, so it changes only once per
    // round.
    assertThat(controllerEpoch()).isEqualTo(epoch + 2);
    assertThat(changes("zookeeper.service")).isEqualTo(members);
    for (String node : NODES) {
      assertThat(UnitHistory.commandLine(lab, KAFKA, node))
          .contains("/opt/kafka/" + wanted.get("/components/kafka/version") + "/");
      assertThat(lab.asRoot(node, "cat /etc/kafka/server.properties"))
          .doesNotContain("inter.broker.protocol.version");
    }
    Groundwork.run("plan", "-i", wanted.write().toString()).expectExit(0);
    CommandOutput back = Groundwork.install(inventory).expectExit(3);
    assertThat(back.out())
        .contains("kafka-version")
        .contains("the inventory has Kafka " + KafkaTarballs.OLD);
    assertThat(back.count("changed")).isZero();
  }

  @Test
  void membersRestartOneAtATimeWithTheLeaderLast() throws InterruptedException {
    String leader = NODES.stream().filter(this::leads).findFirst().orElseThrow();
    int known = changes("zookeeper.service").size();
    List<UnitChange> brokers = changes(KAFKA);
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), LoadSettings.of("members"))) {
      Groundwork.run("restart", "-i", inventory.write().toString(), "--only", "zookeeper")
          .expectExit(0);
      lab.endWithoutRefusal(load, "restart of ZooKeeper");
    }
    assertThat(UnitHistory.restartsAfter(lab, "zookeeper.service", known))
        .containsExactlyInAnyOrderElementsOf(NODES)
        .endsWith(leader);
    assertThat(changes(KAFKA)).isEqualTo(brokers);
    assertThat(UnitHistory.exposure(lab, "zookeeper.service")).isLessThanOrEqualTo(2.5);
  }

  private boolean leads(String node) {
    return tools.mode(inventory.get("/hosts/" + node + "/address"), 2181).equals("leader");
  }

  @Test
  void theClusterStopsAndStartsInOrderAndKeepsNeededMembers() {
    String file = inventory.write().toString();
    int kafka = changes(KAFKA).size();
    int zookeeper = changes("zookeeper.service").size();
    Groundwork.run("stop", "-i", file, "--limit", "node1,node2", "--only", "zookeeper")
        .expectExit(3);
    Groundwork.run("stop", "-i", file, "--only", "zookeeper").expectExit(3);
    assertThat(changes("zookeeper.service")).hasSize(zookeeper);

    Groundwork.run("stop", "-i", file).expectExit(0);
    for (String node : NODES) {
      assertThat(lab.asRoot(node, "systemctl show -p ActiveState kafka zookeeper"))
          .isEqualTo("ActiveState=inactive\n\nActiveState=inactive");
    }
    Groundwork.run("plan", "-i", file).expectExit(2);
    Groundwork.run("start", "-i", file).expectExit(0);

    List<UnitChange> brokers = changes(KAFKA).subList(kafka, kafka + 6);
    List<UnitChange> members = changes("zookeeper.service").subList(zookeeper, zookeeper + 6);
    assertThat(brokers.get(2).seconds()).isLessThan(members.get(0).seconds());
    assertThat(members.get(5).seconds()).isLessThan(brokers.get(3).seconds());
    assertThat(brokers.subList(0, 3)).allMatch(c -> c.what().equals("Stopping"));
    assertThat(members.subList(0, 3)).allMatch(c -> c.what().equals("Stopping"));
  }

  private List<UnitChange> changes(String unit) {
    return UnitHistory.of(lab, unit, NODES);
  }

  /** Returns the host of the active controller. */
  private String controller() {
    return "node" + (number("/kafka/controller", "\"brokerid\":([0-9]+)") + 1);
  }

  /** Returns how many times a controller was elected. */
  private int controllerEpoch() {
    return number("/kafka/controller_epoch", "(?m)^([0-9]+)$");
  }

  private int number(String znode, String pattern) {
    String first = inventory.get("/hosts/node1/address") + ":2181";
    String output = tools.zookeeper(first, "get", znode);
    Matcher matcher = Pattern.compile(pattern).matcher(output);
    assertThat(matcher.find()).as(output).isTrue();
    return Integer.parseInt(matcher.group(1));
  }
}
