package io.groundwork.controller.lab.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KafkaTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnitHistory;
import io.groundwork.controller.lab.UnitHistory.UnitChange;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs Kafka 4 with its controllers on three bare hosts, and repairs it after faults. */
@Tag(Suite.CHANGES)
@OnLab(LabState.KAFKA_4)
class KafkaInstallIT {
  private static final String CONTROLLER = "kafka-controller.service";
  private static final String BROKER = "kafka.service";
  private final Lab lab;
  private final HostsYaml inventory;
  private final KafkaTools tools;

  KafkaInstallIT(Lab lab) {
    this.lab = lab;
    this.inventory = lab.kafka4Inventory();
    this.tools = KafkaTools.of(lab);
  }

  @Test
  @Tag(Suite.MAIN_JOB)
  void aSecondInstallChangesNothingWhateverTheOrderOfTheHosts() {
    assertThat(Groundwork.install(inventory).expectExit(0).count("changed")).isZero();
    CommandOutput reversed = Groundwork.install(lab.kafka4Inventory().reverseHosts());
    assertThat(reversed.expectExit(0).count("changed")).isZero();
    Groundwork.run("plan", "-i", file()).expectExit(0);
    CommandOutput verified = Groundwork.run("verify", "-i", file(), "--output", "json");
    assertThat(verified.expectExit(0).events("gate"))
        .allMatch(gate -> gate.path("verdict").asString("").equals("pass"))
        .extracting(gate -> gate.path("gate").asString(""))
        .contains(
            "controller serving",
            "one active controller",
            "partitions in sync",
            "produce and consume");
  }

  @Test
  @Tag(Suite.MAIN_JOB)
  void kafkasOwnToolsFindTheControllersAndBrokersOfTheInventory() {
    assertThat(tools.quorum()).containsOnlyKeys(0, 1, 2, 3000, 3001, 3002);
    assertThat(tools.quorum().values())
        .containsExactlyInAnyOrder(
            "Observer", "Observer", "Observer", "Leader", "Follower", "Follower");
    assertThat(UnitHistory.commandLine(lab, BROKER, "node1")).contains("/opt/jdk/25");
    tools.run("kafka-topics.sh", "--create --topic fresh");
    assertThat(tools.run("kafka-topics.sh", "--describe --topic fresh"))
        .contains("ReplicationFactor: 3")
        .contains("min.insync.replicas=2");
    tools.run("kafka-topics.sh", "--delete --topic fresh");
  }

  @Test
  void aStoppedControllerIsStartedAndNothingElseChanges() {
    lab.asRoot("node2", "systemctl stop " + CONTROLLER);
    Groundwork.run("verify", "-i", file()).expectExit(3);
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources())
        .containsExactly("node2 service " + CONTROLLER);
  }

  @Test
  void withAHostDownNothingChangesAndTheNextInstallRepairsIt() {
    lab.kill("node3");
    CommandOutput others = Groundwork.install(inventory).expectExit(4);
    assertThat(others.count("changed")).isZero();
    assertThat(others.hosts("whole")).containsExactly("node1", "node2");
    lab.start("node3");
    Groundwork.install(inventory).expectExit(0);
    assertThat(tools.quorum()).containsOnlyKeys(0, 1, 2, 3000, 3001, 3002);
  }

  @Test
  void brokersStopBeforeControllersAndStartAfterThem() {
    int brokers = changes(BROKER).size();
    int controllers = changes(CONTROLLER).size();
    Groundwork.run("stop", "-i", file(), "--only", "kafka-controller").expectExit(3);
    assertThat(changes(CONTROLLER)).hasSize(controllers);

    Groundwork.run("stop", "-i", file()).expectExit(0);
    Groundwork.run("start", "-i", file()).expectExit(0);

    List<UnitChange> ofBrokers = changes(BROKER).subList(brokers, brokers + 6);
    List<UnitChange> ofControllers = changes(CONTROLLER).subList(controllers, controllers + 6);
    assertThat(ofBrokers.get(2).seconds()).isLessThan(ofControllers.get(0).seconds());
    assertThat(ofControllers.get(5).seconds()).isLessThan(ofBrokers.get(3).seconds());
  }

  @Test
  void theStatusNamesABrokerThatIsAwayAndTheLastChangeThere() {
    String healthy = Groundwork.run("status", "-i", file()).expectExit(0).out();
    assertThat(healthy).contains("3 of 3 running", "may stop now · node1, node2, node3", "Healthy");

    Groundwork.run("stop", "-i", file(), "--limit", "node3", "--only", "kafka").expectExit(0);
    assertThat(Groundwork.run("status", "-i", file()).expectExit(3).out())
        .contains("2 of 3 running")
        .containsPattern("node3 away · kafka.service is inactive \\(dead\\) for [0-9]+ s")
        .containsPattern("last change there: groundwork stop by");
    Groundwork.run("start", "-i", file()).expectExit(0);
  }

  private List<UnitChange> changes(String unit) {
    return UnitHistory.of(lab, unit, Lab.NODES);
  }

  private String file() {
    return inventory.write().toString();
  }
}
