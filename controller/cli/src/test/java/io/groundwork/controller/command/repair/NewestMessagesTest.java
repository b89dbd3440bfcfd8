package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.fixture.Damage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No repair lets a replica lead that lacks messages which another one has. */
class NewestMessagesTest {
  private static final String LOG = SimulatedHost.LOGS + "/orders-0/log";

  @Test
  void theOtherDisksShowThatABackupIsOld() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    String backup = cluster.host("node3").files.get(LOG);
    for (String host : List.of("node1", "node2", "node3")) {
      cluster.host(host).stop(Broker.UNIT);
    }
    cluster.host("node3").files.put(LOG, backup);

    assertThat(cluster.expect(3, "start").problems()).contains("lack all or part", "orders-0");
    assertThat(cluster.running(Broker.UNIT)).isEmpty();
    assertThat(cluster.expect(3, "rebuild --host node3").problems())
        .contains("groundwork start --only kafka --limit node1,node2");
    cluster.expect(0, "start --only kafka --limit node1,node2");
    assertThat(cluster.expect(3, "rebuild --host node3").problems()).contains("--lose orders");
    long newest = cluster.kafka.messages(1);
    cluster.kafka.isWrittenTo = false;
    cluster.expect(0, "rebuild --host node3 --lose orders");

    assertThat(newest).isGreaterThan(Long.parseLong(backup));
    assertThat(cluster.kafka.inSync())
        .map(cluster.kafka::messages)
        .containsExactly(newest, newest, newest);
  }

  @Test
  void aBackupThatIsNewerThanEverySurvivorLeads() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    for (String host : List.of("node1", "node2", "node3")) {
      cluster.host(host).stop(Broker.UNIT);
    }
    cluster.host("node2").files.put(LOG, "1");
    cluster.host("node3").outdatedReplicas = List.of("orders-0");

    cluster.expect(3, "start --limit node3");
    cluster.expect(0, "start --limit node1,node2");
    assertThat(cluster.expect(3, "rebuild --host node3").problems()).contains("--lose orders");
    long backup = cluster.kafka.messages(2);
    cluster.kafka.isWrittenTo = false;
    cluster.expect(0, "rebuild --host node3 --lose orders");

    assertThat(cluster.kafka.inSync())
        .map(cluster.kafka::messages)
        .containsExactly(backup, backup, backup);
  }

  @ParameterizedTest
  @EnumSource
  void anUncleanElectionThatOnlyTheClusterKnowsOfNeedsALimit(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.expect(0, "stop");
    cluster.kafka.isUnclean = true;
    cluster.damage("node3", Damage.MACHINE_DOWN);

    for (String moment : List.of("the quorum is down", "the quorum runs")) {
      assertThat(cluster.expect(4, "start").problems())
          .as(moment)
          .contains("is in force for orders", "groundwork start --limit node1,node2");
      assertThat(cluster.running(Broker.UNIT)).isEmpty();
    }
    cluster.expect(4, "start --limit node1,node2");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node1", "node2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBackupWaitsForAPeerThatCannotBeRead(boolean answersAgain) {
    DamagedCluster cluster = stoppedBesideASilentPeer();
    SimulatedHost restored = cluster.host("node3");
    restored.files.put(LOG, cluster.host("node1").files.get(LOG));
    restored.files.put(new DataHold(Broker.UNIT).paths().get(0), "");

    assertThat(cluster.expect(3, "start --limit node3").problems())
        .contains("node2 may have newer messages of orders-0", "switch it off");
    assertThat(cluster.running(Broker.UNIT)).isEmpty();

    if (answersAgain) {
      cluster.host("node2").answers = query -> cluster.kafka.answer(cluster.host("node2"), query);
      long newest = cluster.kafka.messages(1);
      cluster.kafka.isWrittenTo = false;
      cluster.expect(0, "start --limit node1,node2");
      assertThat(cluster.expect(3, "rebuild --host node3").problems()).contains("--lose orders");
      cluster.expect(0, "rebuild --host node3 --lose orders");
      assertThat(cluster.kafka.messages(2)).isEqualTo(newest);
    } else {
      cluster.damage("node2", Damage.MACHINE_DOWN);
      cluster.expect(4, "start");
      assertThat(cluster.kafka.inSync()).containsExactly(0, 2);
    }
  }

  @Test
  void untouchedBrokersStartBesideAPeerThatCannotBeRead() {
    DamagedCluster cluster = stoppedBesideASilentPeer();

    cluster.expect(0, "start");

    assertThat(cluster.kafka.inSync()).hasSize(3);
  }

  private static DamagedCluster stoppedBesideASilentPeer() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    cluster.kafka.hosts.forEach(host -> host.stop(Broker.UNIT));
    SimulatedHost silent = cluster.host("node2");
    silent.answers =
        query ->
            query instanceof NodeQuery.ReplicaEnds
                ? new Answer.Failure("Input/output error", false)
                : cluster.kafka.answer(silent, query);
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anEmptyLastLeaderWaitsForTheEligibleReplica(boolean isLossAccepted) {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.damage("node1", Damage.SERVICE_STOPPED);
    cluster.damage("node2", Damage.MACHINE_DOWN);
    cluster.damage("node3", Damage.DATA_EMPTIED);
    cluster.kafka.forgetEligible(2);
    cluster.kafka.lastLeaders = Map.of("orders-0", 2);
    cluster.expect(4, "start");

    assertThat(cluster.expect(4, "rebuild --host node3").problems())
        .contains("brokers [1], unless you bring these back first", "--lose orders");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node1");

    if (isLossAccepted) {
      rebuildFromTheSurvivor(cluster);
    } else {
      cluster.mend("node2", Damage.MACHINE_DOWN);
      cluster.repair("start");
    }
  }

  @Test
  void aSurvivorLeadsAlthoughAnotherEligibleReplicaIsDown() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.damage("node1", Damage.SERVICE_STOPPED);
    cluster.damage("node2", Damage.MACHINE_DOWN);
    cluster.host("node3").stop(Broker.UNIT);
    cluster.host("node3").files.put(LOG, "0");
    cluster.expect(4, "start --limit node1");

    rebuildFromTheSurvivor(cluster);
  }

  @Test
  void anEmptyFollowerLeavesThePartitionToTheLastLeader() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.damage("node1", Damage.SERVICE_STOPPED);
    cluster.damage("node3", Damage.DATA_EMPTIED);
    cluster.damage("node2", Damage.MACHINE_DOWN);
    cluster.kafka.lastLeaders = Map.of("orders-0", 1);
    cluster.expect(4, "start");

    cluster.expect(4, "rebuild --host node3 --lose orders");

    assertThat(cluster.kafka.inSync()).isEmpty();
    cluster.mend("node2", Damage.MACHINE_DOWN);
    cluster.repair("start");
  }

  @Test
  void anOldBackupStaysDownIfTheClusterFailsAfterTheComparison() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    cluster.kafka.hosts.forEach(host -> host.stop(Broker.UNIT));
    cluster.host("node3").files.put(LOG, "0");
    AtomicBoolean hasCompared = new AtomicBoolean();
    for (SimulatedHost host : cluster.kafka.hosts) {
      host.answers =
          query -> {
            hasCompared.compareAndSet(false, query instanceof NodeQuery.ReplicaEnds);
            return query instanceof KafkaQuery.Assignments && hasCompared.getAndSet(false)
                ? new Answer.Failure("connection lost", false)
                : cluster.kafka.answer(host, query);
          };
    }

    assertThat(cluster.expect(3, "start --limit node3").problems()).contains("lack all or part");
    assertThat(cluster.running(Broker.UNIT)).isEmpty();
  }

  private static void rebuildFromTheSurvivor(DamagedCluster cluster) {
    long survived = cluster.kafka.messages(0);
    cluster.kafka.isWrittenTo = false;

    var rebuilt = cluster.expect(4, "rebuild --host node3 --lose orders");

    assertThat(survived).isPositive();
    assertThat(cluster.kafka.inSync())
        .as(rebuilt.problems())
        .map(cluster.kafka::messages)
        .containsExactly(survived, survived);
  }
}
