package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.topics.FullDisks;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.engine.apply.StageControl;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.report.Event.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A controller or ZooKeeper member has its identity, but has lost its log. */
class LostQuorumFilesTest {
  private static final String VERSION = "/var/lib/zookeeper/version-2";

  private static DamagedCluster withoutLogs(Mode mode, String... hosts) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.expect(0, "stop");
    for (String host : hosts) {
      cluster
          .host(host)
          .erase(mode == Mode.KRAFT ? "/var/lib/kafka-controller/__cluster_metadata-0" : VERSION);
      if (mode == Mode.ZOOKEEPER) {
        cluster.host(host).files.put(VERSION + "/snapshot.100000007", "");
      }
    }
    return cluster;
  }

  @Test
  void aControllerReturnsOnlyToAQuorumThatServesWithoutIt() {
    DamagedCluster cluster = withoutLogs(Mode.KRAFT, "node2");

    assertThat(cluster.expect(3, "start").problems())
        .contains("lacks the newest segment", "rebuild --host node2");
    assertThat(cluster.running(Controllers.UNIT)).doesNotContain("node2");

    cluster.expect(0, "start --limit node1,node3");
    cluster.expect(0, "rebuild --host node2");
    cluster.repair("start");
  }

  @Test
  void anEnsembleWithoutAnyLogStartsOnlyIfTheLossIsNamed() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER, "node1", "node2", "node3");

    assertThat(cluster.expect(3, "start").problems())
        .contains("has no transaction log", "--lose node1:/var/lib/zookeeper --lose node2:");
    assertThat(cluster.running(ZooKeeper.UNIT)).isEmpty();
  }

  @Test
  void statusSaysWhyAnEnsembleWithoutDataStaysDown() {
    assertThat(status(withoutLogs(Mode.ZOOKEEPER))).doesNotContain("version-2");

    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER, "node1", "node2", "node3");
    assertThat(status(cluster)).contains("has no transaction log", "--lose node1:");

    List.of("node1", "node2", "node3").forEach(host -> cluster.host(host).erase(VERSION));
    assertThat(status(cluster))
        .contains("version-2 has no data, and neither has another member", "reset --delete-data");
  }

  private static String status(DamagedCluster cluster) {
    cluster.expect(3, "status");
    return cluster.scenario.events(ClusterStatus.class).get(0).lines().toString();
  }

  @Test
  void anEnsembleThatHasKeptOnlyItsIdsDoesNotStartEmpty() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER);
    List.of("node1", "node2", "node3").forEach(host -> cluster.host(host).erase(VERSION));

    for (String command : List.of("start", "install")) {
      assertThat(cluster.expect(3, command).problems())
          .contains("version-2 has no data, and neither has another member", "reset --delete-data");
      assertThat(cluster.running(ZooKeeper.UNIT)).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void twoReinstalledHostsWithTheirDataReturnByTheAdvice(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    for (String host : List.of("node2", "node3")) {
      Map<String, String> kept = new TreeMap<>(cluster.host(host).files);
      cluster.damage(host, Damage.REINSTALLED);
      kept.keySet().removeIf(path -> !path.matches("/var/lib/(kafka|zookeeper).*"));
      cluster.host(host).files.putAll(kept);
    }
    cluster.repair("start");
  }

  static void loseALog(SimulatedHost host) {
    host.files.put(new QuorumLogs(ZooKeeper.UNIT).file(), "");
    DamagedFile log = new DamagedFile("version-2/log.5", "is missing", List.of(), null);
    host.damage =
        query ->
            query.unit().equals(ZooKeeper.UNIT)
                ? new DamagedFiles(List.of(log), List.of())
                : DamagedFiles.NONE;
  }

  @Test
  void aVoterWithAGapInItsLogsStaysDownWhileTheOthersStart() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER);
    cluster.host("node1").files.put(new QuorumLogs(ZooKeeper.UNIT).file(), "");
    loseALog(cluster.host("node3"));

    for (String command : List.of("start", "install")) {
      assertThat(cluster.expect(3, command).problems())
          .contains("log.5 is missing", "groundwork rebuild --host node3");
      assertThat(cluster.running(ZooKeeper.UNIT)).containsExactly("node1", "node2");
    }
  }

  @Test
  void aRunningVoterThatHasLostALogIsReportedAndNotRestarted() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 3);
    loseALog(cluster.host("node3"));

    cluster.expect(3, "status");
    assertThat(cluster.scenario.events).asString().contains("log.5 is missing");
    assertThat(cluster.expect(3, "restart").problems())
        .contains("log.5 is missing", "only in memory", "groundwork rebuild --host node3");
  }

  @Test
  void theOnlyMemberKeepsRunningUntilItsFilesAreCompleteAgain() {
    DamagedCluster cluster = DamagedCluster.installed(Mode.ZOOKEEPER, 1);
    loseALog(cluster.host("node1"));

    cluster.expect(3, "status");
    assertThat(cluster.scenario.events)
        .asString()
        .contains("Do not stop ZooKeeper")
        .doesNotContain("rebuild --host");

    cluster.host("node1").damage = query -> DamagedFiles.NONE;
    cluster.execute(List.of("status"));
    assertThat(cluster.scenario.events).isNotEmpty().asString().doesNotContain("log.5");
  }

  @Test
  void aVoterWithAGapInItsLogsDoesNotCompleteAMajority() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER);
    loseALog(cluster.host("node2"));
    loseALog(cluster.host("node3"));

    assertThat(cluster.expect(3, "start").problems()).contains("log.5 is missing");
    assertThat(cluster.running(ZooKeeper.UNIT)).isEmpty();
  }

  @Test
  void aVoterWithAGapStaysDownBesideTheDeadDiskOfItsBroker() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER);
    loseALog(cluster.host("node1"));
    cluster.damage("node1", Damage.DISK_DEAD);

    assertThat(cluster.expect(4, "start").problems()).contains("log.5 is missing");
    assertThat(cluster.running(ZooKeeper.UNIT)).containsExactly("node2", "node3");
  }

  @Test
  void aVoterStaysDownUntilItsLogsCanBeChecked() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER);
    loseALog(cluster.host("node3"));
    cluster.host("node3").damage = query -> new Answer.Failure("no answer in time", false);

    assertThat(cluster.expect(3, "start").problems()).contains("were not checked");
    assertThat(cluster.expect(3, "rebuild --host node3").problems()).contains("were not checked");
    assertThat(cluster.running(ZooKeeper.UNIT)).containsExactly("node1", "node2");

    cluster.host("node3").damage = query -> DamagedFiles.NONE;
    cluster.expect(0, "start");
  }

  @Test
  void emptyMembersFormNoEnsembleWhileTheOneWithDataIsAway() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER);
    List.of("node1", "node2").forEach(host -> cluster.host(host).erase(VERSION));
    cluster.damage("node3", Damage.MACHINE_DOWN);

    assertThat(cluster.expect(4, "start").problems())
        .contains("none of them leads", "groundwork recover");
    assertThat(cluster.running(ZooKeeper.UNIT)).isEmpty();

    cluster.mend("node3", Damage.MACHINE_DOWN);
    cluster.repair("recover");
  }

  @ParameterizedTest
  @EnumSource
  void freeingAFullDiskStartsNoVoterWithoutALog(Mode mode) {
    DamagedCluster cluster = withoutLogs(mode, "node2");

    startBesideAFullDisk(cluster);

    assertThat(cluster.running(cluster.kafka.voterUnit())).containsExactly("node1", "node3");
  }

  @Test
  void freeingAFullDiskStartsNoVoterWithAGap() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER);
    loseALog(cluster.host("node2"));

    startBesideAFullDisk(cluster);

    assertThat(cluster.running(ZooKeeper.UNIT)).containsExactly("node1", "node3");
  }

  @Test
  void freeingAFullDiskStartsNoCombinedControllerWithoutItsMetadata() {
    DamagedCluster cluster = RecoverAdoptedTest.adopted(true);
    cluster.kafka.hosts.forEach(host -> host.stop(Broker.UNIT));
    cluster.host("node2").erase(SimulatedHost.LOGS + "/__cluster_metadata-0");

    startBesideAFullDisk(cluster);

    assertThat(cluster.running(Broker.UNIT)).containsExactly("node3");
  }

  private static void startBesideAFullDisk(DamagedCluster cluster) {
    cluster.damage("node1", Damage.DISK_FULL);
    cluster.scenario.run(context -> {
      PlanContext hosts = new ClusterReader(context).read(Access.CHANGE);
      context.sessionPool().allowChanges();
      FullDisks.of(new StageControl(context), hosts).orElseThrow().startOthers(Set.of());
    });
  }

  @ParameterizedTest
  @EnumSource
  void reinstalledHostsFoundNoClusterWhileTheOneWithDataIsAway(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    List.of("node1", "node2").forEach(host -> cluster.host(host).reinstall());
    cluster.damage("node3", Damage.MACHINE_DOWN);

    for (String command :
        List.of("start", "rebuild --host node1", "install", "install --limit node1,node2")) {
      cluster.expect(4, command);
      assertThat(cluster.running(cluster.kafka.voterUnit())).as(command).isEmpty();
    }
  }
}
