package io.groundwork.controller.component.kafka.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MigrationAnswer.LogState;
import io.groundwork.agent.query.MigrationAnswer.ZooKeeperProgress;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MigrationQuery.Log;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.agent.query.MigrationQuery.Znodes;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.partitions.PartitionsInSync;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the gates and steps that close the traps of a migration. */
class MigrationGatesTest {
  private final SimulatedMigration lab = new SimulatedMigration();
  private LogState log = new LogState(null, -1);
  private ZooKeeperProgress znodes = new ZooKeeperProgress(null, "");
  private final FakeContents contents = new FakeContents();
  private List<Answer.Setting> settings = List.of();
  private String otherZnodes = "";
  private int connections = 1;
  private final Map<String, String> srvr = new TreeMap<>();

  private final FakeQueries queries =
      (host, query) -> {
        if (query instanceof Log) {
          return log;
        } else if (query instanceof Znodes) {
          return znodes;
        } else if (FakeContents.answers(query)) {
          return contents.answer(host, query);
        } else if (query instanceof MigrationQuery.OtherZnodes) {
          return new Answer.Text(otherZnodes);
        } else if (query instanceof NodeQuery.Srvr) {
          return new Answer.Text(
              srvr.getOrDefault(host, "Connections: " + connections + "\nMode: follower\n"));
        } else if (query instanceof TopicQuery) {
          return new FakeTopicCluster().answer(host, query);
        } else if (query instanceof KafkaQuery.Settings) {
          return new Answer.Settings(Map.of(0, settings), Map.of());
        }
        return query instanceof KafkaQuery.Partitions
            ? new Answer.Partitions(List.of(0, 1, 2), 0, List.of(), List.of())
            : new Answer.Failure("unknown", false);
      };

  private List<Phase> phases() {
    return lab.steps().stream().flatMap(step -> step.phases().stream()).toList();
  }

  private static Gate gate(List<Phase> phases, String name) {
    return phases.stream()
        .flatMap(phase -> phase.gates().stream())
        .filter(gate -> gate.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private Verdict check(String name) {
    return gate(phases(), name).check(queries);
  }

  private List<String> refusedEdits() {
    return lab.cluster.checkEdits(Broker.NAME, queries).stream().map(Finding::seen).toList();
  }

  @Test
  void aLeftoverZnodeKeepsTheControllersFromStarting() {
    lab.want("migrating");
    assertThat(refusedEdits()).isEmpty();

    znodes = new ZooKeeperProgress(4711L, "");

    assertThat(refusedEdits())
        .containsExactly("ZooKeeper has the znode /kafka/migration of a former migration");
    assertThat(check("no former migration")).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void aStoppedBrokerKeepsTheMigrationFromBeginning() {
    lab.want("migrating").cluster.facts("node2").withoutListeners();

    assertThat(refusedEdits()).containsExactly("the broker does not run on node2");
  }

  @Test
  void aBrokerThatAKilledRunHasJustStartedIsLeftToTheGates() {
    lab.want("migrating")
        .cluster
        .facts("node2")
        .withoutListeners()
        .directory("/sys/fs/cgroup/system.slice/" + Broker.UNIT);

    assertThat(refusedEdits()).isEmpty();
    assertThat(
            phases().stream()
                .takeWhile(phase -> !phase.component().equals(Controllers.NAME))
                .toList())
        .last()
        .satisfies(
            phase -> assertThat(phase.gates()).hasAtLeastOneElementOfType(PartitionsInSync.class));
  }

  @Test
  void theWayBackDoesNotBeginWithoutZooKeeper() {
    lab.install("migrating").want("zookeeper");
    assertThat(refusedEdits()).isEmpty();

    lab.cluster.hosts().forEach(host -> lab.cluster.facts(host).withoutListeners());

    assertThat(refusedEdits()).containsExactly("ZooKeeper does not run");
  }

  @Test
  void aMinimumThatKafka4WouldDropIsRefused() {
    settings = List.of(new Answer.Setting("min.insync.replicas", "3", Answer.Setting.Source.NODE));
    lab.want("migrating");

    assertThat(refusedEdits()).containsExactly("min.insync.replicas=3 is stored for broker 0");
  }

  @Test
  void aBrokerInZooKeeperKeepsTheWayBackOpen() {
    lab.install("migrating").want("kraft");
    znodes = new ZooKeeperProgress(null, "7");

    assertThat(refusedEdits()).containsExactly("brokers are still registered in ZooKeeper: 7");
    assertThat(check("no broker with ZooKeeper")).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void theBrokersLeaveZooKeeperOnlyWhenTheControllersWriteToIt() {
    String gate = "metadata in controllers and ZooKeeper";
    lab.want("migrating");
    log = new LogState(State.WAITING, 640);
    znodes = new ZooKeeperProgress(-1L, "");
    assertThat(check(gate).why()).contains("waits for all brokers");

    log = new LogState(State.COPIED, log.lastChange());
    assertThat(check(gate).why()).contains("do not write to ZooKeeper yet");

    znodes = new ZooKeeperProgress(640L, "");
    assertThat(check(gate)).isInstanceOf(Verdict.Pass.class);

    log = new LogState(State.NONE, log.lastChange());
    assertThat(check(gate)).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void noBrokerReturnsToAZooKeeperThatTheControllersNoLongerWrite() {
    lab.install("migrating").want("zookeeper");
    log = new LogState(State.COPIED, 700);
    Gate copied =
        gate(
            phases().stream()
                .takeWhile(phase ->
                    !phase.resourcesByHost().values().toString().contains(Broker.PROPERTIES))
                .toList(),
            "metadata in controllers and ZooKeeper");
    assertThat(copied.check(queries).why()).contains("do not write to ZooKeeper");

    log = new LogState(State.FINISHED, log.lastChange());
    assertThat(copied.check(queries)).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void theControllersHandOverOnlyWhenZooKeeperHasTheirLastChange() {
    lab.install("migrating").want("zookeeper");
    log = new LogState(State.COPIED, 700);
    znodes = new ZooKeeperProgress(698L, "");

    Phase stop =
        phases().stream().filter(phase -> phase.title().equals("Stop")).findFirst().orElseThrow();

    assertThat(stop.steps())
        .extracting(Step::name)
        .containsExactly(
            "partition epochs of controller 3000 in ZooKeeper",
            "partition epochs of controller 3001 in ZooKeeper",
            "partition epochs of controller 3002 in ZooKeeper",
            "controller returned to the brokers");
    assertThat(gate(List.of(stop), "ZooKeeper up to date").check(queries).why())
        .contains("2 records behind");
    znodes = new ZooKeeperProgress(700L, "");
    assertThat(check("ZooKeeper up to date")).isInstanceOf(Verdict.Pass.class);
    log = new LogState(State.FINISHED, 700);
    assertThat(check("ZooKeeper up to date")).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void leadersReturnInPortionsAndTheControllerMovesBeforeABrokerStops() {
    assertThat(lab.cluster.rollingRestartPolicy(Broker.NAME).stepsBetweenRestarts("node1"))
        .isEmpty();
    lab.want("migrating");

    List<List<String>> between =
        phases().stream()
            .filter(phase ->
                phase.component().equals(Broker.NAME) && phase.rollingRestartPolicy() != null)
            .map(phase ->
                phase.rollingRestartPolicy().stepsBetweenRestarts("node1").stream()
                    .map(Step::name)
                    .toList())
            .toList();

    List<String> withZooKeeper = List.of("leaders returned", "another controller than broker 0");
    assertThat(between).containsExactly(withZooKeeper, withZooKeeper, List.of("leaders returned"));
  }

  @Test
  void whatIsMissingOrDifferentAfterAStepClosesItsGate() {
    contents.values.put("user u", "[SCRAM_SHA_512/8192]");
    List<Phase> phases = lab.install("migrating").want("kraft").steps().get(0).phases();
    assertThat(gate(phases, "contents read").check(queries)).isInstanceOf(Verdict.Pass.class);

    contents.values.clear();
    assertThat(gate(phases, "contents unchanged").check(queries).why())
        .contains("user u is missing");
  }

  @Test
  void aClusterBeyondTheLimitsDoesNotBeginToMigrateButCanGoBack() {
    lab.want("migrating");
    contents.partitions = ClusterLimits.PARTITIONS;
    Map<Integer, Long> offsets = new HashMap<>();
    IntStream.range(0, 2500).forEach(partition -> offsets.put(partition, 1L));
    IntStream.range(0, 1000).forEach(number -> contents.idle("g" + number, Map.of("t", offsets)));
    assertThat(refusedEdits()).isEmpty();

    contents.idle("one more", Map.of("t", Map.of(0, 1L)));
    assertThat(refusedEdits())
        .singleElement()
        .asString()
        .contains("more than 2,500,000 committed offsets");

    contents.partitions++;
    assertThat(refusedEdits()).singleElement().asString().contains("more than 250,000 partitions");

    lab.install("migrating").want("zookeeper");
    assertThat(refusedEdits()).isEmpty();
  }

  private List<Phase> stopZooKeeper(Findings findings) {
    return PlanContextBuilder.component(Broker.NAME)
        .liveChecks(lab.cluster.planContext())
        .stopUnusedServices(queries, findings);
  }

  @Test
  void zooKeeperStopsWhenTheInventoryLacksItAndNothingUsesIt() {
    lab.install("migrating", "kraft");
    for (String host : lab.cluster.hosts()) {
      lab.cluster
          .facts(host)
          .file(ServiceStartRecord.path(ZooKeeper.UNIT), "[Unit]")
          .link(ServiceUnit.enabledLink(ZooKeeper.UNIT))
          .file(
              ServiceStartRecord.copyPath(ZooKeeper.UNIT, "/etc/zookeeper/zoo.cfg#clientPort="),
              "clientPort=2181");
    }
    Findings findings = new Findings();
    assertThat(stopZooKeeper(findings)).isEmpty();

    lab.cluster
        .hosts()
        .forEach(host ->
            lab.cluster
                .set("/hosts/" + host + "/roles", "[kafka, kafka-controller]")
                .remove("/hosts/" + host + "/zookeeper"));
    assertThat(stopZooKeeper(findings))
        .singleElement()
        .satisfies(phase -> assertThat(phase.resourcesByHost()).hasSize(3));
    assertThat(findings.all()).isEmpty();

    otherZnodes = "/hbase";
    assertThat(stopZooKeeper(findings)).isEmpty();
    connections = 3;
    assertThat(stopZooKeeper(findings)).isEmpty();
    assertThat(findings.all())
        .extracting(Finding::seen)
        .satisfiesExactly(
            seen -> assertThat(seen).endsWith("/hbase"),
            seen -> assertThat(seen).endsWith("node1 (2)"));
  }

  /** Leaves ZooKeeper running after the migration, and not enabled at boot on node3. */
  private void leaveZooKeeperBehind() {
    lab.install("migrating", "kraft");
    for (String host : lab.cluster.hosts()) {
      lab.cluster
          .set("/hosts/" + host + "/roles", "[kafka, kafka-controller]")
          .remove("/hosts/" + host + "/zookeeper")
          .facts(host)
          .file(ServiceStartRecord.path(ZooKeeper.UNIT), "[Unit]")
          .file(
              ServiceStartRecord.copyPath(ZooKeeper.UNIT, "/etc/zookeeper/zoo.cfg#clientPort="),
              "clientPort=2181");
      if (!host.equals("node3")) {
        lab.cluster.facts(host).link(ServiceUnit.enabledLink(ZooKeeper.UNIT));
      }
    }
  }

  @Test
  void zooKeeperKeepsRunningWhileAMemberDoesNotCountItsClients() {
    leaveZooKeeperBehind();
    Findings findings = new Findings();

    srvr.put("node2", "srvr is not executed because it is not in the whitelist.");
    assertThat(stopZooKeeper(findings)).isEmpty();
    lab.cluster.hosts().forEach(host -> srvr.put(host, ""));
    assertThat(stopZooKeeper(findings)).isEmpty();

    assertThat(findings.all())
        .extracting(Finding::seen)
        .satisfiesExactly(
            seen -> assertThat(seen).endsWith("it does not answer on node2"),
            seen -> assertThat(seen).endsWith("it does not answer on node1"));
  }

  @Test
  void zooKeeperWithoutAQuorumStopsOnlyIfAnEarlierRunHasBegunWithIt() {
    leaveZooKeeperBehind();
    lab.cluster
        .hosts()
        .forEach(
            host -> srvr.put(host, "This ZooKeeper instance is not currently serving requests"));
    assertThat(stopZooKeeper(new Findings())).isEmpty();

    lab.cluster.facts("node3").withoutListeners();
    assertThat(stopZooKeeper(new Findings())).hasSize(1);
  }
}
