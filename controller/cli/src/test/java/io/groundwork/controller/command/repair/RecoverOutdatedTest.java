package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.CheckpointTimes;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.fixture.Damage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs recover on simulated clusters in which the broker of node3 has got an old backup. */
class RecoverOutdatedTest {

  private static void store(DamagedCluster cluster, String outdated, int... messages) {
    cluster.kafka.stopProducers();
    for (SimulatedHost host : cluster.kafka.hosts) {
      host.files.put(SimulatedHost.LOGS + "/orders-0/log", String.valueOf(messages[host.brokerId]));
    }
    cluster.host("node3").outdatedReplicas = List.of(outdated);
  }

  /** Returns stopped brokers, of which only the last is in sync, without ZooKeeper's majority. */
  private static DamagedCluster stoppedWithoutQuorum() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    cluster.kafka.hosts.forEach(host -> host.stop(Broker.UNIT));
    cluster.damage("node1", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);
    return cluster;
  }

  private static void assertAllHave(DamagedCluster cluster, long messages) {
    assertThat(cluster.kafka.inSync())
        .map(cluster.kafka::messages)
        .containsExactly(messages, messages, messages);
  }

  @ParameterizedTest
  @ValueSource(strings = {"recover", "recover --lose orders"})
  void aCombinedBrokerThatIsOlderThanItsCrashFollowsTheCompleteReplica(String command) {
    DamagedCluster cluster = RecoverAdoptedTest.adopted(true);
    cluster.kafka.hosts.forEach(host -> host.running.clear());
    store(cluster, CheckpointTimes.CHECKPOINT, 9, 9, 2);
    cluster.host("node3").files.put(SimulatedHost.LOGS + SimulatedCopies.METADATA_LOG, "2 40 1");
    cluster.damage("node2", Damage.DATA_EMPTIED);

    cluster.expect(0, command);

    assertAllHave(cluster, 9);
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders-0", CheckpointTimes.CHECKPOINT})
  void theNewestReplicaLeadsInPlaceOfTheLastInSyncOne(String outdated) {
    DamagedCluster cluster = stoppedWithoutQuorum();
    store(cluster, outdated, 7, 8, 2);

    assertThat(cluster.expect(3, "recover").problems())
        .contains("no in-sync replica is left", "--lose orders");
    cluster.expect(0, "recover --lose orders");

    assertAllHave(cluster, 8);
  }

  @Test
  void aBackupThatIsNewerThanTheOtherReplicasIsKept() {
    DamagedCluster cluster = stoppedWithoutQuorum();
    store(cluster, "orders-0", 1, 2, 5);

    assertThat(cluster.expect(3, "recover --lose orders").problems())
        .contains("rebuild --host node3");
    cluster.expect(0, "rebuild --host node3 --lose orders");
    cluster.expect(0, "recover");

    assertAllHave(cluster, 5);
  }
}
