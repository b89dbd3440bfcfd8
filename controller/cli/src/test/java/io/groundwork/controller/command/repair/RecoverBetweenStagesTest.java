package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.fixture.Damage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs recover on simulated clusters that have not reached their inventory. */
class RecoverBetweenStagesTest {
  private static final String ZOO_CFG = "/etc/zookeeper/zoo.cfg";

  @TempDir private static Path folder;

  /** Returns a cluster whose install of TLS has failed at the broker of node2. */
  private static DamagedCluster halfEncrypted(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.inventory.set(
        "/components/security", "{encryption: required, authority: " + folder + "/ca}");
    cluster.host("node2").fails = each -> each.startupFile().equals(Broker.PROPERTIES);
    assertThat(cluster.expect(3, "install").problems()).isEmpty();
    cluster.host("node2").fails = each -> false;
    cluster.kafka.hosts.forEach(SimulatedHost::boot);
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void aReinstalledMachineGetsTheStageOfTlsThatTheOthersHave(Mode mode) {
    DamagedCluster cluster = halfEncrypted(mode);
    cluster.damage("node1", Damage.REINSTALLED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node3", Damage.SERVICE_STOPPED);

    cluster.expect(0, "recover --host-key node1=FINGERPRINT");

    assertThat(cluster.kafka.inSync()).hasSize(3);
    assertThat(cluster.host("node1").files.get(Broker.PROPERTIES))
        .contains("\nlisteners=PLAINTEXT://10.77.0.11:9092\n");
  }

  @Test
  void aBrokerThatRebuildRefusesBetweenTheStagesOfTlsIsRecovered() {
    DamagedCluster cluster = halfEncrypted(Mode.KRAFT);
    cluster.damage("node1", Damage.DATA_EMPTIED);
    assertThat(cluster.expect(3, "rebuild --host node1").problems()).contains("groundwork recover");

    cluster.expect(0, "recover");

    assertThat(cluster.kafka.inSync()).hasSize(3);
  }

  @Test
  void zooKeeperIsRecoveredAloneBeforeTheControllersOfAMigrationLead() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    cluster.damage("node1", Damage.REINSTALLED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node3", Damage.SERVICE_STOPPED);
    listControllers(cluster);

    cluster.expect(0, "recover --host-key node1=FINGERPRINT");

    assertThat(cluster.kafka.inSync()).hasSize(3);
    assertThat(cluster.running(Controllers.UNIT)).isEmpty();
    assertThat(cluster.host("node1").files.get(Broker.PROPERTIES)).contains("zookeeper.connect=");
  }

  @Test
  void aStoppedBrokerStartsWithoutAnEditThatWasNeverInstalled() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.damage("node1", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node3", Damage.SERVICE_STOPPED);
    cluster.inventory.set("/components/kafka/properties", "{num.io.threads: 11}");

    cluster.expect(0, "recover");

    assertThat(cluster.running(Broker.UNIT)).hasSize(3);
    assertThat(cluster.host("node3").files.get(Broker.PROPERTIES)).doesNotContain("threads=11");
  }

  @Test
  void onlyAnInstallOfAllHostsRemovesTheMarksOfAFailedRecovery() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.damage("node1", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);
    cluster.host("node2").fails = each -> each.id().startsWith("service");
    cluster.expect(3, "recover");
    cluster.host("node2").fails = each -> false;
    cluster.repair("start");
    cluster.expect(0, "install --limit node2");
    assertThat(cluster.host("node2").list(RecoveryFiles.DIRECTORY)).isNotEmpty();

    cluster.expect(0, "install");

    cluster.expect(0, "recover --dry-run");
  }

  static void listControllers(DamagedCluster cluster) {
    cluster.inventory.set("/components/kafka/metadata", "migrating");
    for (int i = 1; i <= 3; i++) {
      cluster
          .inventory
          .set("/hosts/node" + i + "/roles", "[zookeeper, kafka, kafka-controller]")
          .set("/hosts/node" + i + "/kafka-controller", "{id: 300" + (i - 1) + "}");
    }
  }

  /** Returns brokers that know ZooKeeper and controllers, of which the hosts have no trace. */
  private static DamagedCluster bridged() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    listControllers(cluster);
    for (SimulatedHost host : cluster.kafka.hosts) {
      host.files.merge(
          SimulatedHost.LOGS + "/meta.properties",
          "\ncluster.id=" + SimulatedCopies.CLUSTER_ID,
          String::concat);
      host.files.replaceAll((path, text) ->
          path.endsWith(Broker.PROPERTIES)
              ? text + "zookeeper.metadata.migration.enable=true\n"
              : text);
    }
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lostControllersThatZooKeeperFollowsGetTheCopyOfABridgedBroker(boolean isZooKeeperStopped) {
    DamagedCluster cluster = bridged();
    for (SimulatedHost host : cluster.kafka.hosts) {
      host.files.put(SimulatedCopies.MIGRATED, "");
      host.files.put(ServiceUnit.enabledLink(Controllers.UNIT), "");
      if (isZooKeeperStopped) {
        host.stop(ZooKeeper.UNIT);
      }
    }

    cluster.expect(0, "recover");

    assertThat(cluster.running(Controllers.UNIT)).hasSize(3);
    assertThat(cluster.host("node1").files)
        .containsEntry(
            "/var/lib/kafka-controller" + SimulatedCopies.METADATA_LOG, SimulatedCopies.PRESENT);
  }

  @Test
  void aMigratedClusterComesBackFromTheDisksOfItsBrokers() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    RecoverAdoptedTest.reinstallAll(cluster, List.of("node1", "node2", "node3"));
    for (SimulatedHost host : cluster.kafka.hosts) {
      host.erase(cluster.kafka.voterData());
      host.files.compute(
          SimulatedHost.LOGS + "/meta.properties",
          (path, text) -> text.replace("version=1", "version=0").replace("node.id", "broker.id"));
    }

    cluster.repair("recover");

    assertThat(cluster.journal()).startsWith("recover: exit 0");
    cluster.expect(0, "install");
  }

  @Test
  void controllersThatHaveHandedTheClusterBackStayAway() {
    DamagedCluster cluster = bridged();
    cluster.damage("node1", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);

    cluster.expect(0, "recover");

    assertThat(cluster.running(Controllers.UNIT)).isEmpty();
  }

  /**
   * Returns an ensemble of three whose install of five members has failed.
   *
   * @param listed the number of members that the zoo.cfg of node3 has got
   */
  private static DamagedCluster growing(int listed) {
    DamagedCluster cluster =
        DamagedCluster.installed(new DamagedCluster.Shape(Mode.ZOOKEEPER, 5, 3, Map.of()));
    cluster.inventory.addNode(4).addNode(5);
    cluster.kafka.hosts.forEach(host -> host.fails = each -> each.startupFile().equals(ZOO_CFG));
    assertThat(cluster.expect(3, "install").problems()).isEmpty();
    cluster.kafka.hosts.forEach(host -> host.fails = each -> false);
    if (listed == 4) {
      cluster.host("node3").files.merge(ZOO_CFG, "server.4=10.77.0.14:2888:3888\n", String::concat);
      cluster.kafka.quorum.add(cluster.host("node4"));
    }
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aGrowingEnsembleGetsBackTheMembersThatHaveBegunToJoin(int members) {
    DamagedCluster cluster = growing(members);
    cluster.damage("node1", Damage.REINSTALLED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);

    cluster.expect(0, "recover --host-key node1=FINGERPRINT");

    assertThat(cluster.running(ZooKeeper.UNIT)).hasSize(members);
    assertThat(cluster.host("node1").files.get(ZOO_CFG).lines())
        .filteredOn(line -> line.startsWith("server."))
        .hasSize(members);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aGrowingEnsembleIsRecoveredBesideAMachineThatIsGone(int members) {
    DamagedCluster cluster = growing(members);
    cluster.damage("node1", Damage.MACHINE_LOST);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);

    cluster.expect(0, "recover --gone node1");

    assertThat(cluster.running(ZooKeeper.UNIT)).hasSize(members - 1);
  }

  @Test
  void futureMembersDoNotCountForTheMajority() {
    DamagedCluster cluster = growing(3);
    cluster.damage("node1", Damage.MACHINE_LOST);
    cluster.damage("node2", Damage.MACHINE_LOST);

    assertThat(cluster.expect(3, "recover --gone node1,node2").problems())
        .contains("2 of 3 members");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSwitchOfDynamicReconfigStaysWhereItStands(boolean hasBegun) {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    cluster.inventory.set("/components/zookeeper/dynamic_reconfig", "true");
    if (hasBegun) {
      cluster
          .host("node2")
          .files
          .replaceAll((path, text) ->
              path.endsWith(ZOO_CFG) ? text.replace(":3888\n", ":3888;2181\n") : text);
    }
    cluster.damage("node1", Damage.REINSTALLED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);

    cluster.expect(0, "recover --host-key node1=FINGERPRINT");

    assertThat(cluster.running(ZooKeeper.UNIT)).hasSize(3);
    assertThat(cluster.host("node1").files.get(ZOO_CFG).lines())
        .filteredOn(line -> line.startsWith("server."))
        .hasSize(3)
        .allMatch(line -> line.contains(";") == hasBegun);
  }
}
