package io.groundwork.controller.command.repair;

import static io.groundwork.controller.command.repair.LostQuorumFilesTest.loseALog;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.controller.command.reboot.FakeMachine;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.engine.ActionJournal;
import io.groundwork.controller.fixture.Damage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that would stop a ZooKeeper member which has some transactions only in memory. */
class StopWithLostLogTest {
  private final DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);

  @Test
  void anEnsembleStopsOnlyOnceAMajorityHasItsLogs() {
    loseALog(cluster.host("node2"));
    loseALog(cluster.host("node3"));

    assertThat(cluster.expect(3, "stop").problems()).contains("rebuild --host node2");
    assertThat(cluster.running(ZooKeeper.UNIT)).hasSize(3);

    stopAndRebuild("node2");
    cluster.expect(0, "stop");
    assertThat(cluster.scenario.events).asString().contains("log.5 is missing");
  }

  @Test
  void brokersStopWhateverZooKeeperHasLost() {
    cluster.kafka.hosts.forEach(LostQuorumFilesTest::loseALog);

    cluster.expect(0, "stop --only kafka");

    assertThat(cluster.running("kafka.service")).isEmpty();
  }

  @Test
  void noStopIsAdvisedWhileTheMajorityNeedsTheMember() {
    loseALog(cluster.host("node3"));
    cluster.damage("node1", Damage.VOTER_SERVICE_STOPPED);

    assertThat(cluster.expect(3, "stop").problems()).contains("Do not stop ZooKeeper");

    cluster.expect(0, "start");
    cluster.expect(0, "stop");
  }

  @Test
  void aMachineRebootsOnlyOnceItsMemberIsRebuilt() {
    allowReboots(() -> {});
    loseALog(cluster.host("node3"));

    assertThat(cluster.expect(3, "reboot").problems()).contains("only in memory");
    assertThat(cluster.running(ZooKeeper.UNIT)).hasSize(3);

    stopAndRebuild("node3");
    cluster.expect(2, "reboot --dry-run");
  }

  @Test
  void aMemberThatLosesALogDuringItsRebootStaysDown() {
    allowReboots(() -> loseALog(cluster.host("node3")));

    assertThat(cluster.expect(3, "reboot --limit node3").problems())
        .contains("log.5 is missing", "rebuild --host node3");
    assertThat(cluster.running(ZooKeeper.UNIT)).containsExactly("node1", "node2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node5"})
  void aRemovalRestartsNoMemberThatHasLostALog(String host) {
    DamagedCluster five = DamagedCluster.installed(Mode.ZOOKEEPER, 5);
    loseALog(five.host(host));
    five.host("node1").outdatedUnits.add(ZooKeeper.UNIT);
    // Beside this damage, the removal is a repair.
    five.host("node2").faults.add(Damage.VOTER_DISK_FULL);

    assertThat(five.expect(3, "remove --host node5").problems()).contains("only in memory");
    assertThat(five.running(ZooKeeper.UNIT)).hasSize(5);
  }

  @Test
  void aMemberWhoseLogsCannotBeSearchedCompletesNoIntactMajority() {
    loseALog(cluster.host("node2"));
    cluster.host("node3").damage = query -> new Answer.Failure("no answer in time", false);

    assertThat(cluster.expect(3, "stop").problems()).contains("were not checked");
    assertThat(cluster.running(ZooKeeper.UNIT)).hasSize(3);

    cluster.host("node3").damage = query -> DamagedFiles.NONE;
    cluster.expect(0, "stop");
  }

  @Test
  void aMemberWhoseLogsCannotBeSearchedRestartsOnlyAfterAStopByHand() {
    cluster.host("node3").damage = query -> new Answer.Failure("Permission denied", true);

    assertThat(cluster.execute(List.of("status")).problems()).doesNotContain("were not checked");
    assertThat(cluster.scenario.events).asString().contains("were not checked");
    assertThat(cluster.expect(3, "restart --only zookeeper").problems())
        .contains("were not checked", "stop zookeeper.service on node3");

    cluster.host("node3").stop(ZooKeeper.UNIT);
    cluster.expect(0, "restart --only zookeeper");
    assertThat(cluster.running(ZooKeeper.UNIT)).hasSize(3);
  }

  private void stopAndRebuild(String name) {
    SimulatedHost host = cluster.host(name);
    host.stop(ZooKeeper.UNIT);
    // The simulated hosts cannot set files aside.
    host.erase("/var/lib/zookeeper");
    host.damage = query -> DamagedFiles.NONE;
    cluster.expect(0, "rebuild --host " + name);
  }

  private void allowReboots(Runnable atBoot) {
    for (SimulatedHost host : cluster.kafka.hosts) {
      var ofCluster = host.answers;
      var ofMachine = new FakeMachine(host, new ActionJournal()).node.answers;
      var keepsRecord = host.onApplied;
      host.onApplied =
          resource -> {
            if (resource.id().endsWith(RebootQuery.RECORD)) {
              keepsRecord.accept(resource);
            }
          };
      host.answers =
          query -> {
            if (query instanceof RebootQuery.Reboot) {
              atBoot.run();
            }
            return (query instanceof RebootQuery || query instanceof NodeQuery.Clock
                    ? ofMachine
                    : ofCluster)
                .apply(query);
          };
    }
  }
}
