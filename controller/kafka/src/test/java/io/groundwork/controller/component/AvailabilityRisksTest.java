package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.fixture.AdvisedEdits;
import io.groundwork.controller.fixture.FakeZnodes;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Finds what becomes unavailable during a rolling restart, whatever the order of restarts. */
class AvailabilityRisksTest {
  private final FakeZnodes znodes = new FakeZnodes();
  private final NodeQueries nodeQueries =
      (host, query) ->
          Objects.requireNonNullElse(
              znodes.answer(query), new Answer.Failure("connection refused", false));

  AvailabilityRisksTest() {
    for (int id = 0; id < 3; id++) {
      znodes.put("/kafka/brokers/ids/" + id, "{\"endpoints\":[]}");
    }
  }

  @Test
  void theRestartOfAnUnregisteredBrokerInterruptsNothing() {
    topic("offline", "[0]");
    topic("served", "[1]");
    topic("strict", "[0,2]");
    config("topics/strict", "2");
    znodes.remove("/kafka/brokers/ids/0");

    assertThat(risks("node1")).isEmpty();
    assertThat(risks("node1", "node3")).containsExactly("topics with a single replica: served (1)");
  }

  @Test
  void anUnregisteredBrokerRestartsFirstUnlessItIsStillStarting() {
    PlanContextBuilder cluster = runningCluster();
    znodes.remove("/kafka/brokers/ids/2");
    assertThat(cluster.rollingRestartPolicy("kafka").restartOrder(cluster.hosts(), nodeQueries))
        .containsExactly("node1", "node3", "node2");

    cluster.facts("node2").listener(9092, "kafka.service");
    assertThat(cluster.rollingRestartPolicy("kafka").restartOrder(cluster.hosts(), nodeQueries))
        .containsExactly("node2", "node1", "node3");
  }

  @Test
  void aSingleZooKeeperMemberIsReported() {
    assertThat(
            PlanContextBuilder.nodes(1)
                .rollingRestartPolicy("zookeeper")
                .availabilityRisks(List.of("node1"), nodeQueries))
        .extracting(Finding::seen)
        .containsExactly("a single ZooKeeper member");
  }

  @Test
  void threeMembersCarryNoRisk() {
    assertThat(
            PlanContextBuilder.threeNodes()
                .rollingRestartPolicy("zookeeper")
                .availabilityRisks(List.of("node1", "node2"), nodeQueries))
        .isEmpty();
  }

  @Test
  void topicsWithASingleReplicaOnARestartingBrokerAreReported() {
    topic("one", "[0]");
    topic("elsewhere", "[1]");
    topic("two", "[0,1]");
    assertThat(risks("node1")).containsExactly("topics with a single replica: one (1)");
  }

  @Test
  void topicsThatNeedAllTheirReplicasInSyncAreReported() {
    topic("strict", "[0,1]");
    topic("loose", "[0,1]");
    config("topics/strict", "2");
    assertThat(risks("node1"))
        .containsExactly("topics with no more replicas than min.insync.replicas: strict (1)");
  }

  @Test
  void theMinimumOfATopicOverridesTheClusterDefault() {
    topic("strict", "[0,1]");
    topic("loose", "[0,1]");
    config("brokers/<default>", "2");
    config("topics/loose", "1");
    assertThat(risks("node1"))
        .containsExactly("topics with no more replicas than min.insync.replicas: strict (1)");
  }

  @Test
  void theFirstTopicsAreNamedAndAllAreCounted() {
    for (int i = 1; i <= 9; i++) {
      topic("t" + i, "[0]");
    }
    assertThat(risks("node1"))
        .containsExactly("topics with a single replica: t1, t2, t3, t4, t5 ... (9)");
  }

  @Test
  void acceptedRisksAreReportedSeparately() {
    topic("one", "[0]");
    topic("other", "[0]");
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
    cluster.set("/components/kafka/unprotected", "[other]");
    assertThat(
            cluster.rollingRestartPolicy("kafka").availabilityRisks(List.of("node1"), nodeQueries))
        .extracting(Finding::seen, Finding::level)
        .containsExactly(
            tuple("topics with a single replica: one (1)", Level.ERROR),
            tuple("topics with a single replica: other (1)", Level.WARNING));
  }

  @Test
  void bothEditsForTopicsWithoutASpareReplicaAreValid() {
    topic("one", "[0]");
    topic("__transaction_state", "[0]");
    String action =
        PlanContextBuilder.threeNodes()
            .rollingRestartPolicy("kafka")
            .availabilityRisks(List.of("node1"), nodeQueries)
            .get(0)
            .action();

    assertThat(AdvisedEdits.edits(action))
        .hasSize(2)
        .allSatisfy(edit -> edit.applyTo(PlanContextBuilder.threeNodes()));
  }

  @Test
  void theActionNamesTheInventorySetting() {
    topic("one", "[0]");
    topic("two", "[0]");
    assertThat(
            PlanContextBuilder.threeNodes()
                .rollingRestartPolicy("kafka")
                .availabilityRisks(List.of("node1"), nodeQueries))
        .extracting(Finding::action)
        .allMatch(action ->
            action.startsWith(
                "Add replicas: set components.kafka.topics: {one: {replicas: 3}, two: {replicas: 3}} and run install."))
        .allMatch(action -> action.endsWith("set components.kafka.unprotected: [one, two]"));
    assertThat(
            PlanContextBuilder.nodes(1)
                .rollingRestartPolicy("zookeeper")
                .availabilityRisks(List.of("node1"), nodeQueries))
        .extracting(Finding::action)
        .allMatch(action -> action.endsWith("set components.zookeeper.unprotected: [node1]"));
  }

  @Test
  void aSingleMemberCanBeAcceptedInTheInventory() {
    PlanContextBuilder cluster =
        PlanContextBuilder.nodes(1).set("/components/zookeeper/unprotected", "[node1]");
    assertThat(
            cluster
                .rollingRestartPolicy("zookeeper")
                .availabilityRisks(List.of("node1"), nodeQueries))
        .allMatch(risk -> risk.level() == Level.WARNING);
  }

  @Test
  void unreadableTopicsAreNeverAcceptedWhileBrokersRun() {
    PlanContextBuilder cluster = runningCluster();
    assertThat(
            cluster
                .rollingRestartPolicy("kafka")
                .availabilityRisks(List.of("node1"), failing(NodeQuery.ZkTree.class)))
        .singleElement()
        .satisfies(e -> assertThat(e.level()).isEqualTo(Level.ERROR))
        .satisfies(e -> assertThat(e.seen()).contains("min.insync.replicas", "no answer in time"));
    assertThat(
            cluster
                .rollingRestartPolicy("kafka")
                .availabilityRisks(List.of("node1"), failing(KafkaQuery.Partitions.class)))
        .singleElement()
        .satisfies(e -> assertThat(e.level()).isEqualTo(Level.ERROR))
        .satisfies(e -> assertThat(e.seen()).endsWith("cannot be read: no answer in time"));
    assertThat(
            cluster.rollingRestartPolicy("kafka").availabilityRisks(List.of("node1"), nodeQueries))
        .isEmpty();
  }

  @Test
  void aClusterThatIsDownHasNoRisk() {
    assertThat(
            PlanContextBuilder.threeNodes()
                .rollingRestartPolicy("kafka")
                .availabilityRisks(List.of("node1"), failing(NodeQuery.ZkTree.class)))
        .isEmpty();
  }

  /** Lets queries of this type fail. */
  private NodeQueries failing(Class<? extends NodeQuery<?>> what) {
    return (host, query) ->
        what.isInstance(query)
            ? new Answer.Failure("no answer in time", false)
            : nodeQueries.send(host, query);
  }

  private static PlanContextBuilder runningCluster() {
    String unit = "/etc/systemd/system/kafka.service";
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
    cluster
        .facts("node1")
        .file(
            "/var/lib/groundwork/started/kafka.service" + unit,
            "ExecStart=java -cp /opt/kafka/3.9.1/libs/* kafka.Kafka")
        .listener(9092, "kafka.service");
    return cluster;
  }

  private List<String> risks(String... hosts) {
    return PlanContextBuilder.threeNodes()
        .brokersHaveRun()
        .rollingRestartPolicy("kafka")
        .availabilityRisks(List.of(hosts), nodeQueries)
        .stream()
        .map(Finding::seen)
        .toList();
  }

  private void topic(String name, String replicas) {
    znodes.put("/kafka/brokers/topics/" + name, "{\"partitions\":{\"0\":" + replicas + "}}");
  }

  private void config(String of, String minimum) {
    znodes.put(
        "/kafka/config/" + of,
        "{\"version\":1,\"config\":{\"min.insync.replicas\":\"" + minimum + "\"}}");
  }
}
