package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.fixture.Damage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs recover on simulated clusters that have not reached their inventory. */
class RecoverBetweenStagesTest {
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
    cluster.inventory.set("/components/kafka/metadata", "migrating");
    for (int i = 1; i <= 3; i++) {
      cluster
          .inventory
          .set("/hosts/node" + i + "/roles", "[zookeeper, kafka, kafka-controller]")
          .set("/hosts/node" + i + "/kafka-controller", "{id: 300" + i + "}");
    }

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
}
