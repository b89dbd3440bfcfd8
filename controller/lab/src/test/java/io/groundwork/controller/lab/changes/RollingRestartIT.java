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
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.UnitHistory;
import io.groundwork.controller.lab.UnitHistory.UnitChange;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restarts the members of a Kafka 4 cluster while a producer and a consumer are at work. */
@UnderLoad
@Tag(Suite.CHANGES)
@OnLab(LabState.KAFKA_4)
class RollingRestartIT {
  private static final List<String> NODES = Lab.NODES;
  private static final String BROKER = "kafka.service";
  private static final String CONTROLLER = "kafka-controller.service";

  private final Lab lab;
  private final HostsYaml inventory;

  RollingRestartIT(Lab lab) {
    this.lab = lab;
    this.inventory = lab.kafka4Inventory();
  }

  @Test
  @Tag(Suite.MAIN_JOB)
  void aNodeThatDoesNotReturnStopsTheRestartAndTheNextRunContinues() throws Exception {
    lab.markDirty();
    List<String> others = List.of("node2", "node3");
    List<UnitChange> before = UnitHistory.of(lab, BROKER, others);
    inventory.set("/components/kafka/heap", "400m");
    inventory.set("/hosts/node1/kafka/properties", "{log.retention.hours: '0'}");
    inventory.set("/hosts/node1/kafka/accept", "[log.retention.hours/0]");
    try (KafkaLoad load = load("failing")) {
      CommandOutput stopped = Groundwork.install(inventory).expectExit(3);
      assertThat(stopped.hosts("partial")).containsExactly("node1");
      assertThat(stopped.hosts("untouched")).containsExactlyInAnyOrderElementsOf(others);
      assertThat(UnitHistory.of(lab, BROKER, others)).isEqualTo(before);
      for (String node : others) {
        assertThat(lab.asRoot(node, "cat /etc/systemd/system/" + BROKER))
            .doesNotContain("-Xmx400m");
      }

      inventory.remove("/hosts/node1/kafka/properties").remove("/hosts/node1/kafka/accept");
      CommandOutput mended = Groundwork.install(inventory).expectExit(0);
      assertThat(mended.hosts("whole")).containsExactlyElementsOf(NODES);
      lab.endWithoutRefusal(load, "a broker that does not start");
    }
    for (String node : NODES) {
      assertThat(UnitHistory.commandLine(lab, BROKER, node)).contains("-Xmx400m");
    }
  }

  @Test
  void anUnprotectedTopicPreventsARollingRestartUntilItIsAccepted() throws Exception {
    KafkaTools tools = KafkaTools.of(lab);
    tools.run("kafka-topics.sh", "--create --topic alone --partitions 1 --replication-factor 1");
    int known = changes(BROKER).size();
    List<UnitChange> controllers = changes(CONTROLLER);
    try (KafkaLoad load = load("restarting")) {
      assertThat(restartBrokers().expectExit(3).out())
          .contains("components.kafka.unprotected: [alone]");
      assertThat(changes(BROKER)).hasSize(known);

      inventory.set("/components/kafka/unprotected", "[alone]");
      restartBrokers().expectExit(0);
      lab.endWithoutRefusal(load, "restart with an unprotected topic");
    }
    assertThat(UnitHistory.restartsAfter(lab, BROKER, known)).isEqualTo(NODES);
    assertThat(changes(CONTROLLER)).isEqualTo(controllers);
    tools.run("kafka-topics.sh", "--delete --topic alone");
  }

  @Test
  void unitsWithoutASandboxGetItOneMemberAtATime() throws Exception {
    // Removes the options both from the unit files and from the records of the last start.
    String without =
        "for unit in kafka kafka-controller; do sed -i '/^CapabilityBoundingSet=/,/^RemoveIPC=/d'"
            + " {,/var/lib/groundwork/started/$unit.service}/etc/systemd/system/$unit.service;"
            + " done; systemctl daemon-reload";
    NODES.forEach(node -> lab.asRoot(node, without));
    int brokers = changes(BROKER).size();
    int controllers = changes(CONTROLLER).size();
    try (KafkaLoad load = load("sandbox")) {
      Groundwork.install(inventory).expectExit(0);
      lab.endWithoutRefusal(load, "new units");
    }

    assertThat(UnitHistory.restartsAfter(lab, BROKER, brokers)).isEqualTo(NODES);
    assertThat(UnitHistory.restartsAfter(lab, CONTROLLER, controllers))
        .containsExactlyInAnyOrderElementsOf(NODES);
    for (String unit : List.of(BROKER, CONTROLLER)) {
      assertThat(UnitHistory.exposure(lab, unit)).as(unit).isLessThanOrEqualTo(2.5);
    }
    // Thread dumps must still be possible, to analyze a broker that hangs.
    lab.asRoot(
        "node1",
        "runuser -u kafka -- /opt/jdk/current/bin/jcmd $(systemctl show -p MainPID --value kafka)"
            + " Thread.print >/dev/null");
  }

  private CommandOutput restartBrokers() {
    return Groundwork.run(
        "restart", "-i", inventory.write().toString(), "--only", "kafka", "--output", "json");
  }

  private KafkaLoad load(String topic) throws InterruptedException {
    return KafkaLoad.start(lab.brokers(), LoadSettings.of(topic));
  }

  private List<UnitChange> changes(String unit) {
    return UnitHistory.of(lab, unit, NODES);
  }
}
