package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.fixture.Kafka4Install;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs recover on simulated clusters with static voters, which may be the brokers' processes. */
class RecoverAdoptedTest {
  private static final String CONTROLLER_ONLY = "/etc/kafka/controller-only.properties";

  static DamagedCluster adopted(boolean isCombined) {
    Map<String, String> settings = new HashMap<>(Map.of("/components/kafka/adopted", "true"));
    if (isCombined) {
      settings.put("/components/kafka/combined", "true");
      settings.put(
          "/components/kafka/properties",
          "{listeners: 'PLAINTEXT://:9092,CONTROLLER://:9093', advertised.listeners: 'PLAINTEXT://{address}:9092', controller.listener.names: CONTROLLER}");
    }
    return DamagedCluster.installed(new Shape(Mode.KRAFT, 3, 3, settings));
  }

  /** Returns combined brokers that have stopped at once, and of which only node1 has its data. */
  private static DamagedCluster withOneDisk() {
    DamagedCluster cluster = adopted(true);
    cluster.kafka.stopProducers();
    cluster.kafka.hosts.forEach(host -> host.running.clear());
    cluster.damage("node2", Damage.DATA_EMPTIED);
    cluster.damage("node3", Damage.DATA_EMPTIED);
    return cluster;
  }

  static void reinstallAll(DamagedCluster cluster, List<String> withDisks) {
    cluster.kafka.hosts.forEach(host -> host.running.clear());
    for (SimulatedHost host : cluster.kafka.hosts) {
      Map<String, String> kept = new TreeMap<>(host.files);
      kept.keySet()
          .removeIf(
              path -> !path.startsWith(SimulatedHost.LOGS) || !withDisks.contains(host.host()));
      cluster.damage(host.host(), Damage.REINSTALLED);
      host.files.putAll(kept);
      host.faults.clear();
    }
  }

  @Test
  void emptyCombinedBrokersVoteAndTheCompleteReplicaLeadsWithoutANamedLoss() {
    DamagedCluster cluster = withOneDisk();

    cluster.repair("recover");

    assertThat(cluster.journal()).startsWith("recover: exit 0");
    assertThat(cluster.host("node3").files).doesNotContainKey(CONTROLLER_ONLY);
    cluster.expect(0, "recover --dry-run");
  }

  @Test
  void theAdviceOfStartLeadsToRecover() {
    DamagedCluster cluster = withOneDisk();

    cluster.repair("start");

    assertThat(cluster.journal()).contains("recover: exit 0");
  }

  @Test
  void anEmptyCombinedBrokerCompletesTheMajorityBesideAMachineThatIsGone() {
    DamagedCluster cluster = withOneDisk();
    cluster.damage("node2", Damage.MACHINE_LOST);

    cluster.expect(0, "recover --gone node2");

    assertThat(cluster.kafka.inSync()).map(cluster.kafka::messages).containsExactly(1L, 1L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"metadata of", "service", "no file /etc/systemd"})
  void afterAnInterruptionARebootStartsNoEmptyBroker(String resource) {
    DamagedCluster cluster = withOneDisk();
    cluster.host("node3").fails = each -> each.id().startsWith(resource);
    cluster.expect(3, "recover");
    cluster.host("node3").fails = each -> false;
    cluster.kafka.hosts.forEach(SimulatedHost::boot);

    assertThat(cluster.host("node3").files.get(CONTROLLER_ONLY))
        .contains("process.roles=controller\n", "\nlisteners=CONTROLLER://:9093\n")
        .doesNotContain("advertised.listeners");
    cluster.repair("recover");
  }

  @Test
  void aTopicWhoseLastInSyncReplicaWasOnAnEmptyBrokerMustBeNamed() {
    DamagedCluster cluster = adopted(true);
    cluster.damage("node1", Damage.SERVICE_STOPPED);
    cluster.damage("node2", Damage.DATA_EMPTIED);
    cluster.damage("node3", Damage.DATA_EMPTIED);

    cluster.repair("recover");

    assertThat(cluster.journal()).contains("recover: exit 3", "recover --lose orders: exit 0");
  }

  @Test
  void aReplicaThatIsCutShortMustBeMovedAway() {
    DamagedCluster cluster = withOneDisk();
    SimulatedHost host = cluster.host("node3");
    host.files.put(SimulatedHost.LOGS + "/orders-0/log", "0");
    host.outdatedReplicas = List.of("orders-0");
    assertThat(cluster.expect(3, "recover").problems()).contains("only a part of orders-0");

    host.erase(SimulatedHost.LOGS + "/orders-0");
    host.outdatedReplicas = List.of();
    cluster.repair("recover");
  }

  @Test
  void withoutAnyWholeBrokerTheDirectoryOfTheFirstMustBeNamed() {
    DamagedCluster cluster = withOneDisk();
    cluster.host("node1").outdatedReplicas = List.of("bills-0");
    assertThat(cluster.expect(3, "recover").problems()).contains("--lose " + SimulatedHost.LOGS);

    cluster.expect(0, "recover --lose " + SimulatedHost.LOGS);

    assertThat(cluster.kafka.inSync()).map(cluster.kafka::messages).containsExactly(1L, 1L, 1L);
  }

  @ParameterizedTest
  @CsvSource({"true, node1", "false, node1", "false, node1 node2 node3"})
  void staticVotersComeBackAfterAllMachinesWereReinstalled(boolean isCombined, String withDisks) {
    DamagedCluster cluster = adopted(isCombined);
    String voters =
        Kafka4Install.lines(cluster.host("node1").files.get(Broker.PROPERTIES), Controllers.VOTERS);
    reinstallAll(cluster, List.of(withDisks.split(" ")));

    cluster.repair("recover");

    assertThat(cluster.journal()).startsWith("recover: exit 0");
    assertThat(voters).contains("@10.77.0.13:9093");
    assertThat(cluster.kafka.hosts)
        .allMatch(host -> host.files.get(Broker.PROPERTIES).contains(voters));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rebuildAcceptsTheHostKeysOfAReinstalledMajorityThatHasKeptItsDisks(boolean isCombined) {
    DamagedCluster cluster = adopted(isCombined);
    cluster.expect(0, "install");
    for (SimulatedHost host : List.of(cluster.host("node2"), cluster.host("node3"))) {
      Map<String, String> kept = new TreeMap<>(host.files);
      kept.keySet().removeIf(path -> !path.startsWith(SimulatedHost.LOGS));
      cluster.damage(host.host(), Damage.REINSTALLED);
      host.files.putAll(kept);
    }

    assertThat(cluster.expect(4, "rebuild --host node2 --host-key FINGERPRINT").problems())
        .contains("has no majority without this host and node3", "rebuild --host node3");
    assertThat(cluster.host("node2").faults).doesNotContain(Damage.REINSTALLED);
    assertThat(cluster.expect(3, "rebuild --host node3 --host-key FINGERPRINT").problems())
        .contains("has no majority without this host and node2", "Run groundwork recover.")
        .doesNotContain("If the data is lost");
    cluster.repair("recover");
  }

  @Test
  void anInventoryWithFewerStaticVotersThanTheDisksIsRefused() {
    DamagedCluster cluster = adopted(true);
    reinstallAll(cluster, List.of("node1"));
    cluster.inventory.remove("/hosts/node2").remove("/hosts/node3");

    assertThat(cluster.expect(3, "recover").problems())
        .contains("voters [1, 2], which the inventory lacks");
    assertThat(cluster.running(Broker.UNIT)).isEmpty();
  }

  @Test
  void anEmptyLastKnownLeaderStartsOnlyAfterAnotherReplicaLeads() {
    DamagedCluster cluster = adopted(true);
    cluster.damage("node1", Damage.SERVICE_STOPPED);
    cluster.damage("node2", Damage.DATA_EMPTIED);
    cluster.damage("node3", Damage.DATA_EMPTIED);
    cluster.kafka.lastLeaders = Map.of("orders-0", 1);

    assertThat(cluster.expect(3, "recover").problems()).contains("node3", "--lose orders");
    assertThat(cluster.host("node2").files).containsKey(CONTROLLER_ONLY);

    cluster.expect(0, "recover --lose orders");
    assertThat(cluster.kafka.inSync()).hasSize(3);
  }
}
