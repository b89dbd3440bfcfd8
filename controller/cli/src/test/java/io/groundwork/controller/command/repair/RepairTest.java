package io.groundwork.controller.command.repair;

import static io.groundwork.controller.fixture.Damage.DATA_EMPTIED;
import static io.groundwork.controller.fixture.Damage.DISK_FULL;
import static io.groundwork.controller.fixture.Damage.DISK_UNMOUNTED;
import static io.groundwork.controller.fixture.Damage.MACHINE_DOWN;
import static io.groundwork.controller.fixture.Damage.REINSTALLED;
import static io.groundwork.controller.fixture.Damage.SERVICE_STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What works while another host stays damaged, and what must not. */
class RepairTest {
  private static final String NEW_KEY = " --host-key FINGERPRINT";

  private static DamagedCluster stopped(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.expect(0, "stop");
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void aStoppedClusterStartsAndStopsWithoutADeadMachine(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.damage("node3", MACHINE_DOWN);

    assertThat(cluster.expect(4, "start").problems())
        .hasLineCount(1)
        .contains("switch node3 on", "groundwork rebuild --host node3")
        .doesNotContain("--gone");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node1", "node2");
    assertThat(cluster.expect(4, "stop").problems()).hasLineCount(1);
    assertThat(cluster.host("node1").running).isEmpty();
  }

  @Test
  void partitionsWaitForTheirLastInSyncReplica() {
    DamagedCluster cluster = stopped(Mode.ZOOKEEPER);
    cluster.damage("node3", MACHINE_DOWN);

    cluster.expect(4, "start");
    assertThat(cluster.kafka.inSync()).isEmpty();
    assertThat(cluster.scenario.events(Finding.class))
        .map(Finding::id)
        .contains("partitions-offline");
  }

  @ParameterizedTest
  @EnumSource
  void aMinorityDoesNotStart(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.damage("node2", MACHINE_DOWN);
    cluster.damage("node3", MACHINE_DOWN);

    cluster.expect(4, "start");
    assertThat(cluster.host("node1").running).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void anEmptyVoterDoesNotCompleteAMajority(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.damage("node3", MACHINE_DOWN);
    cluster
        .host("node2")
        .erase(mode == Mode.KRAFT ? "/var/lib/kafka-controller" : "/var/lib/zookeeper");

    for (String command :
        List.of("start", "install", "start --limit node1", "rebuild --host node2")) {
      cluster.expect(4, command);
      assertThat(cluster.host("node2").running).as(command).isEmpty();
    }
    cluster.damage("node2", DATA_EMPTIED);
    cluster.repair("start");
  }

  @ParameterizedTest
  @EnumSource
  void anEditOfTheServicesIsNoRepair(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.inventory.set("/components/kafka/properties", "{num.io.threads: 3}");
    cluster.damage("node3", DISK_UNMOUNTED);
    cluster.expect(3, "install");
    cluster.damage("node3", MACHINE_DOWN);
    cluster.expect(4, "install");

    assertThat(cluster.host("node1").running).isEmpty();
    assertThat(cluster.host("node1").files.get(Broker.PROPERTIES))
        .doesNotContain("num.io.threads=3");
  }

  private static DamagedCluster withMetrics() {
    Map<String, String> metrics = Map.of("/components/metrics/jmx_agent", "{file: /srv/agent.jar}");
    return DamagedCluster.installed(new DamagedCluster.Shape(Mode.ZOOKEEPER, 3, 3, metrics));
  }

  @Test
  void installReplacesRulesWithWhichNoBrokerServesMetrics() {
    DamagedCluster cluster = withMetrics();
    String rules = "/etc/kafka/metrics.yaml";
    for (String host : cluster.running(Broker.UNIT)) {
      cluster.host(host).files.merge(rules, "  - {type: COUNTER, value: -1}", String::concat);
    }

    cluster.expect(0, "install");

    assertThat(cluster.host("node3").files.get(rules)).doesNotContain("value: -1");
  }

  @Test
  void aBrokerStartsWithTheMetricRulesOfAnEarlierReleaseButNotWithoutAny() {
    DamagedCluster cluster = withMetrics();
    String rules = "/etc/kafka/metrics.yaml";
    cluster.expect(0, "stop");
    cluster.host("node1").files.remove(rules);
    assertThat(cluster.expect(3, "start").problems()).contains(rules + " differs");

    cluster.host("node1").files.put(rules, "rules: []");
    cluster.expect(0, "start");

    assertThat(cluster.running(Broker.UNIT)).hasSize(3);
  }

  @ParameterizedTest
  @EnumSource
  void aFileThatWasChangedByHandIsPutBackWithoutTheDeadMachine(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.damage("node3", MACHINE_DOWN);
    cluster.host("node1").files.merge(Broker.PROPERTIES, "num.io.threads=3", String::concat);

    assertThat(cluster.expect(4, "start").problems()).contains("differs from the inventory");
    cluster.expect(4, "install");

    assertThat(cluster.running(Broker.UNIT)).containsExactly("node1", "node2");
    assertThat(cluster.host("node1").files.get(Broker.PROPERTIES))
        .doesNotContain("num.io.threads=3");
  }

  @ParameterizedTest
  @EnumSource
  void aFullDiskKeepsOnlyItsOwnBrokerDown(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.damage("node1", DISK_FULL);

    cluster.expect(0, "start --limit node2,node3");
    assertThat(cluster.kafka.inSync()).containsExactly(1, 2);
    assertThat(cluster.expect(3, "start").problems()).hasLineCount(1).contains("the disk is full");
    assertThat(cluster.host("node1").running).hasSize(1).doesNotContain(Broker.UNIT);
  }

  @ParameterizedTest
  @EnumSource
  void theDataOfAnotherClusterIsRefusedWhicheverHostIsBlamed(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster
        .host("node1")
        .files
        .merge(
            SimulatedHost.LOGS + "/meta.properties",
            "",
            (text, none) -> "cluster.id=other\n" + text);
    cluster
        .host("node2")
        .files
        .merge(
            SimulatedHost.LOGS + "/meta.properties",
            "",
            (text, none) -> "cluster.id=ours\n" + text);

    assertThat(cluster.expect(3, "start --limit node1").problems()).contains("kafka-cluster");
    assertThat(cluster.host("node1").running).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void uncleanElectionsNeedALimitThatExcludesTheMissingBroker(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.inventory.set(
        "/components/kafka/topics",
        "{orders: {properties: {unclean.leader.election.enable: true}}}");
    cluster.damage("node3", DISK_UNMOUNTED);

    assertThat(cluster.expect(3, "start").problems())
        .contains("groundwork start --limit node1,node2");
    assertThat(cluster.running(Broker.UNIT)).isEmpty();
    cluster.expect(0, "start --limit node1,node2");
  }

  @ParameterizedTest
  @EnumSource
  void twoEmptyBrokersDoNotWaitForEachOther(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.damage("node2", DATA_EMPTIED);
    cluster.damage("node3", DATA_EMPTIED);

    cluster.expect(0, "rebuild --host node2");
    assertThat(cluster.kafka.inSync()).containsExactly(0, 1);
    cluster.expect(0, "rebuild --host node3");
  }

  @ParameterizedTest
  @EnumSource
  void oneOfFiveHostsIsRebuiltWhileAnotherIsDead(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 5);
    cluster.damage("node1", MACHINE_DOWN);
    cluster.damage("node2", REINSTALLED);

    assertThat(cluster.expect(4, "rebuild --host node2" + NEW_KEY).problems())
        .hasLineCount(1)
        .contains("remove --host node1 --gone");
    assertThat(cluster.kafka.inSync()).containsExactly(1, 2);
  }

  @ParameterizedTest
  @EnumSource
  void theLastInSyncReplicaIsGivenUpOnlyByNameAndAfterTheSurvivorsHaveStarted(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.damage("node2", SERVICE_STOPPED);
    cluster.damage("node1", DATA_EMPTIED);
    cluster.damage("node3", DATA_EMPTIED);

    assertThat(cluster.expect(3, "rebuild --host node3 --lose orders").problems())
        .contains("groundwork start --only kafka --limit node2");
    cluster.expect(0, "start --only kafka --limit node2");
    assertThat(cluster.expect(3, "rebuild --host node3").problems()).contains("--lose orders");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node2");
    cluster.repair("start");
  }

  @Test
  void noOutOfDateReplicaLeadsWhileAnEligibleOneIsOnlyDown() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.damage("node1", SERVICE_STOPPED);
    cluster.damage("node2", MACHINE_DOWN);
    cluster.damage("node3", DATA_EMPTIED);
    cluster.expect(4, "start");

    cluster.expect(4, "rebuild --host node3 --lose orders");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node1", "node3");
    assertThat(cluster.kafka.inSync()).isEmpty();
    cluster.repair("start");
  }

  @Test
  void noReplicaIsElectedWhileABetterOneMayBeOnAnUnmountedDisk() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    cluster.damage("node1", SERVICE_STOPPED);
    cluster.damage("node2", DISK_UNMOUNTED);
    cluster.damage("node3", DATA_EMPTIED);
    cluster.expect(3, "start");

    assertThat(cluster.expect(3, "rebuild --host node3 --lose orders").problems())
        .contains("mount the disk of /var/lib/kafka on node2");
    cluster.repair("start");
  }

  @ParameterizedTest
  @EnumSource
  void anEmptySystemWithAKnownKeyKeepsNoOtherHostDown(Mode mode) {
    DamagedCluster cluster = stopped(mode);
    cluster.damage("node1", REINSTALLED);
    cluster.host("node1").faults.clear();

    assertThat(cluster.expect(3, "start").problems()).contains("has never run on this system");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node2", "node3");
    cluster.repair("start");
  }

  @Test
  void withUncleanElectionsNoEmptyBrokerStartsBeforeTheLastOneInSync() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 5);
    cluster.inventory.set(
        "/components/kafka/topics",
        "{orders: {properties: {unclean.leader.election.enable: true}}}");
    cluster.damage("node1", DATA_EMPTIED);
    cluster.damage("node2", DATA_EMPTIED);
    cluster.damage("node3", MACHINE_DOWN);

    assertThat(cluster.expect(4, "rebuild --host node1").problems()).contains("unclean-election");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node4", "node5");
  }

  @Test
  void onlyInstallRestartsOtherMembersForAnUpdateOfJava() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.host("node1").onFormerJava.add(Broker.UNIT);
    cluster.host("node2").running.remove(Broker.UNIT);

    cluster.expect(0, "start");
    assertThat(cluster.running(Broker.UNIT)).hasSize(3);
    assertThat(cluster.host("node1").onFormerJava).containsExactly(Broker.UNIT);

    cluster.expect(0, "install");
    assertThat(cluster.host("node1").onFormerJava).isEmpty();
  }

  @Test
  void theRestartForAnUpdateOfJavaWaitsInARepair() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);
    cluster.host("node1").onFormerJava.add(Broker.UNIT);
    cluster.host("node2").running.remove(Broker.UNIT);
    cluster.damage("node3", MACHINE_DOWN);

    cluster.expect(4, "install");

    assertThat(cluster.running(Broker.UNIT)).containsExactly("node1", "node2");
    assertThat(cluster.host("node1").onFormerJava).containsExactly(Broker.UNIT);
  }
}
