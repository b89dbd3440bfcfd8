package io.groundwork.controller.command.repair;

import static io.groundwork.controller.fixture.Damage.DATA_EMPTIED;
import static io.groundwork.controller.fixture.Damage.MACHINE_DOWN;
import static io.groundwork.controller.fixture.Damage.MACHINE_LOST;
import static io.groundwork.controller.fixture.Damage.SERVICE_STOPPED;
import static io.groundwork.controller.fixture.Damage.VOTER_DATA_EMPTIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.fixture.AdviceFollower.Ending;
import io.groundwork.controller.fixture.Damage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Removes a host of a damaged cluster. The partition is on node1, node2 and node3. */
class RemovalBesideDamageTest {
  /** With ZooKeeper, only a host that is no member can leave without restarts. */
  private static DamagedCluster withSpareBrokers(Mode mode, int size) {
    DamagedCluster cluster =
        DamagedCluster.installed(new Shape(mode, size, mode == Mode.KRAFT ? size : 3, Map.of()));
    cluster.kafka.reassign(List.of(0, 1, size - 1));
    return cluster;
  }

  static Stream<Arguments> damage() {
    return Stream.of(Mode.values())
        .flatMap(mode -> Stream.of(Damage.values()).map(damage -> Arguments.of(mode, damage)));
  }

  @ParameterizedTest
  @MethodSource("damage")
  void aHostLeavesBesideADamagedOne(Mode mode, Damage damage) {
    DamagedCluster cluster = withSpareBrokers(mode, 5);
    cluster.damage("node1", damage);
    Set<String> before = Set.copyOf(cluster.host("node1").running);

    cluster.expect(cluster.host("node1").isUsable() ? 0 : 4, "remove --host node5");

    assertThat(cluster.kafka.inSync())
        .hasSize(3)
        .doesNotContain(4)
        .map(cluster.kafka::messages)
        .allMatch(count -> count > 0);
    assertThat(cluster.host("node5").running).isEmpty();
    assertThat(cluster.host("node1").running).isEqualTo(before);
  }

  @ParameterizedTest
  @EnumSource
  void twoLostHostsAreRemovedOneAfterTheOther(Mode mode) {
    DamagedCluster cluster = withSpareBrokers(mode, 5);
    cluster.kafka.reassign(List.of(0, 3, 4));
    cluster.damage("node4", MACHINE_LOST);
    cluster.damage("node5", MACHINE_LOST);

    cluster.expect(4, "remove --host node5 --gone");
    cluster.inventory.remove("/hosts/node5");
    cluster.expect(0, "remove --host node4 --gone");
    cluster.inventory.remove("/hosts/node4");

    assertThat(cluster.kafka.inSync()).containsExactlyInAnyOrder(0, 1, 2);
    assertThat(cluster.kafka.quorum).hasSize(3);
    cluster.expect(0, "install");
  }

  @ParameterizedTest
  @EnumSource(
      names = {".*(SERVICE|DATA|DISK).*"},
      mode = EnumSource.Mode.MATCH_ALL)
  void theDamagedHostItselfLeaves(Damage damage) {
    for (Mode mode : Mode.values()) {
      DamagedCluster cluster = DamagedCluster.installed(mode, 5);
      cluster.damage("node3", damage);

      cluster.expect(cluster.host("node3").isUsable() ? 0 : 4, "remove --host node3");

      assertThat(cluster.kafka.inSync()).hasSize(3).doesNotContain(2);
      assertThat(cluster.host("node3").running).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void replicasWaitForABrokerThatCanTakeThem(Mode mode) {
    DamagedCluster cluster = withSpareBrokers(mode, 4);
    cluster.damage("node3", DATA_EMPTIED);

    assertThat(cluster.expect(3, "remove --host node4").problems())
        .contains("too few brokers serve without node3");
    assertThat(cluster.kafka.inSync()).containsExactly(0, 1, 3);
    cluster.reach("remove", "--host", "node4");
    assertThat(cluster.kafka.inSync()).containsExactlyInAnyOrder(0, 1, 2);
  }

  @Test
  void noReplicaLeavesAPartitionWithoutALeader() {
    DamagedCluster cluster = withSpareBrokers(Mode.ZOOKEEPER, 6);
    cluster.damage("node6", SERVICE_STOPPED);
    cluster.damage("node2", SERVICE_STOPPED);
    cluster.damage("node1", MACHINE_DOWN);

    assertThat(cluster.expect(4, "remove --host node6").problems()).contains("have no leader");
    cluster.reach("remove", "--host", "node6");
    assertThat(cluster.kafka.inSync()).hasSize(3).doesNotContain(5);
  }

  @Test
  void aControllerThatTheMajorityNeedsStaysWithItsPartitions() {
    DamagedCluster cluster = withSpareBrokers(Mode.KRAFT, 5);
    cluster.damage("node2", VOTER_DATA_EMPTIED);
    cluster.damage("node3", MACHINE_DOWN);

    cluster.expect(4, "remove --host node5");
    assertThat(cluster.kafka.inSync()).contains(4);
    assertThat(cluster.kafka.quorum).hasSize(5);
  }

  @ParameterizedTest
  @EnumSource(names = {"MACHINE_DOWN", "DATA_EMPTIED", "VOTER_DATA_EMPTIED", "DISK_FULL"})
  void aZooKeeperMemberLeavesOnlyWhenTheOthersCanRestart(Damage damage) {
    for (String gone : List.of("", " --gone")) {
      DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 5);
      cluster.damage("node1", damage);
      if (!gone.isEmpty()) {
        cluster.damage("node5", MACHINE_LOST);
      }
      Map<String, String> before = Map.copyOf(cluster.host("node2").files);

      Ending refused = cluster.expect(damage == MACHINE_DOWN ? 4 : 3, "remove --host node5" + gone);

      assertThat(refused.offers())
          .as(refused.problems())
          .anyMatch(offer -> "node1".equals(offer.host()));
      assertThat(cluster.host("node2").files).isEqualTo(before);
    }
  }
}
