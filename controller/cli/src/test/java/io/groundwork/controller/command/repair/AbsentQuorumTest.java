package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.members.AbsentQuorums;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.report.Event;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** At least two of the three controllers or ZooKeeper members do not run. */
class AbsentQuorumTest {
  private static DamagedCluster cluster(Mode mode, Damage damage) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    List.of("node2", "node3").forEach(host -> cluster.damage(host, damage));
    return cluster;
  }

  private static void assertAdvisesWithoutAWait(
      DamagedCluster cluster, String advice, String... commands) {
    for (String command : commands) {
      assertThat(cluster.expect(3, command).problems())
          .as(command)
          .contains("groundwork " + advice);
      assertThat(cluster.scenario.events(Event.GateWaiting.class)).as(command).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void stoppedMembersAreStartedByTheAdvice(Mode mode) {
    DamagedCluster cluster = cluster(mode, Damage.VOTER_SERVICE_STOPPED);
    String start = "start --only " + cluster.kafka.voterUnit().replace(".service", "");

    assertAdvisesWithoutAWait(cluster, start, "status", "verify", "restart --only kafka");
    cluster.expect(0, start);
  }

  @ParameterizedTest
  @EnumSource
  void membersWithoutDataAreRecoveredByTheAdvice(Mode mode) {
    DamagedCluster cluster = cluster(mode, Damage.VOTER_DATA_EMPTIED);

    assertAdvisesWithoutAWait(
        cluster, "recover", "verify", "install", "start", "restart", "rebuild --host node2");
    cluster.repair("recover");
  }

  @ParameterizedTest
  @EnumSource
  void aStoppedClusterIsStartedBeforeAHostIsRemoved(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(new Shape(mode, 4, 3, Map.of()));
    cluster.expect(0, "stop");

    assertAdvisesWithoutAWait(cluster, "start.", "remove --host node4");
    cluster.expect(0, "start");
    cluster.expect(0, "remove --host node4");
  }

  @ParameterizedTest
  @EnumSource
  void stoppedBrokersAreStartedBeforeAHostIsRemoved(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(new Shape(mode, 4, 3, Map.of()));
    cluster.expect(0, "stop --only kafka");

    assertAdvisesWithoutAWait(cluster, "start --only kafka.", "remove --host node4");
    cluster.expect(0, "start --only kafka");
    cluster.expect(0, "remove --host node4");
  }

  private static void assertNamedBeforeAnyGate(DamagedCluster cluster, String advice) {
    for (String command : List.of("status", "verify", "plan", "install")) {
      var _ = cluster.execute(List.of(command));
      assertThat(
              cluster.scenario.events(Event.class).stream()
                  .takeWhile(each ->
                      !(each instanceof Event.GateWaiting || each instanceof Event.GateChecked)))
          .as(command)
          .anyMatch(each ->
              each instanceof Event.Finding found
                  && found.action().contains("groundwork " + advice));
    }
  }

  @ParameterizedTest
  @EnumSource
  void twoLostMachinesAreNamedForRecover(Mode mode) {
    DamagedCluster cluster = cluster(mode, Damage.MACHINE_LOST);
    assertNamedBeforeAnyGate(cluster, "recover --gone node2,node3");
    cluster.repair("recover");
  }

  @ParameterizedTest
  @EnumSource
  void twoReinstalledMachinesNeedRecoverWithOldAndNewHostKeys(Mode mode) {
    DamagedCluster cluster = cluster(mode, Damage.REINSTALLED);
    assertNamedBeforeAnyGate(cluster, "recover");
    cluster.kafka.hosts.forEach(host -> host.faults.clear());
    assertNamedBeforeAnyGate(cluster, "recover");
  }

  @ParameterizedTest
  @EnumSource
  void aLostMachineBesideAWipedMemberIsNamedForRecover(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node3", Damage.MACHINE_LOST);
    assertNamedBeforeAnyGate(cluster, "recover --gone node3");
    cluster.repair("recover");
  }

  private static DamagedCluster restarting(Mode mode, Consumer<SimulatedHost> whenAsked) {
    DamagedCluster cluster = cluster(mode, Damage.VOTER_SERVICE_STOPPED);
    for (SimulatedHost host : List.of(cluster.host("node2"), cluster.host("node3"))) {
      var others = host.answers;
      host.answers =
          query -> {
            if (query instanceof NodeQuery.UnitWork
                && !host.running.contains(cluster.kafka.voterUnit())) {
              whenAsked.accept(host);
              return FakeAnswers.stopped("activating", "auto-restart", 1L);
            }
            return others.apply(query);
          };
    }
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void verifyPassesWithMembersThatWereStarting(Mode mode) {
    assertThat(restarting(mode, SimulatedHost::boot).expect(0, "verify").problems()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void verifyChecksOnlyTheGatesOfAQuorumThatKeepsCrashing(Mode mode) {
    DamagedCluster cluster = restarting(mode, host -> {});
    assertThat(cluster.expect(3, "verify").problems()).doesNotContain("quorum-stopped");
    assertThat(cluster.scenario.events(Event.GateChecked.class))
        .extracting(gate -> gate.component() + ".service")
        .contains(cluster.kafka.voterUnit())
        .doesNotContain("kafka.service");
  }

  @ParameterizedTest
  @EnumSource
  void aCommandThatReadsNoArchivesFindsItToo(Mode mode) {
    cluster(mode, Damage.VOTER_SERVICE_STOPPED)
        .scenario
        .run(context ->
            assertThat(
                    new AbsentQuorums(context, new ClusterReader(context).read(Access.READ)).find())
                .isPresent());
  }
}
