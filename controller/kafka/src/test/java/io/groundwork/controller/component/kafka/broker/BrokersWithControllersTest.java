package io.groundwork.controller.component.kafka.broker;

import static io.groundwork.controller.fixture.Kafka4Install.BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.data.StoredReplicas;
import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.Verdict.Never;
import io.groundwork.controller.component.Verdict.NotYet;
import io.groundwork.controller.component.Verdict.Pass;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FakeZnodes;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the gates of brokers that run without ZooKeeper. Brokers 0, 1, 2 are on node1 to 3. */
class BrokersWithControllersTest {
  private static final String ALL = "10.77.0.11:9092,10.77.0.12:9092,10.77.0.13:9092";

  /** The state of the cluster, which has the same form as in ZooKeeper. */
  private final FakeZnodes metadata = new FakeZnodes();

  private final Map<Integer, String> registry = new TreeMap<>();
  private final Set<Integer> closedPorts = new HashSet<>();
  private final List<NodeQuery<?>> queries = new ArrayList<>();
  private Integer controller = 3000;
  private PlanContextBuilder cluster = Kafka4Install.complete();

  private final FakeQueries nodeQueries =
      (host, query) -> {
        if (query instanceof NodeQuery.Connect to) {
          return closedPorts.contains(to.port())
              ? new Answer.Failure("connection refused", false)
              : new Answer.Text("");
        }
        queries.add(query);
        if (query instanceof KafkaQuery.Registry) {
          return new ClusterAnswer.Registry(registry, controller);
        }
        if (query instanceof NodeQuery.Names) {
          return FakeAnswers.listings(Map.of());
        }
        Answer answer = metadata.answer(query);
        return answer == null ? new Answer.Text("done") : answer;
      };

  @BeforeEach
  void setUpHealthyCluster() {
    for (int id = 0; id < 3; id++) {
      metadata.put("/brokers/ids/" + id, "");
      registry.put(id, "10.77.0.1" + (id + 1) + ":9092");
    }
    metadata.put("/controller", "{\"brokerid\":3000}");
    partition("t", "[0,1,2]", "[0,1,2]", 2);
  }

  private void partition(String topic, String replicas, String inSync, int minimum) {
    metadata.put("/brokers/topics/" + topic, "{\"partitions\":{\"0\":" + replicas + "}}");
    metadata.put("/brokers/topics/" + topic + "/partitions/0/state", "{\"isr\":" + inSync + "}");
    metadata.put("/config/topics/" + topic, "{\"min.insync.replicas\":\"" + minimum + "\"}");
  }

  private Verdict check(String name) {
    return cluster.gates(BROKER).stream()
        .filter(gate -> gate.name().equals(name))
        .findFirst()
        .orElseThrow()
        .check(nodeQueries);
  }

  private Verdict stop(String... hosts) {
    List<Gate> gates =
        ((ClusteredComponent) PlanContextBuilder.component(BROKER))
            .stopGates(cluster.planContext(), Set.of(hosts));
    assertThat(gates).hasSize(1);
    return gates.get(0).check(nodeQueries);
  }

  @Test
  void aHealthyClusterPassesAndZooKeeperIsNotAsked() {
    cluster
        .gates(BROKER)
        .forEach(gate -> assertThat(FakeQueries.check(gate, nodeQueries)).isInstanceOf(Pass.class));
    assertThat(queries)
        .contains(new KafkaQuery.Registry(ALL, 8000))
        .noneMatch(NodeQuery.ZkTree.class::isInstance)
        .filteredOn(KafkaQuery.Partitions.class::isInstance)
        .allSatisfy(query ->
            assertThat(((KafkaQuery.Partitions) query).source())
                .isEqualTo(MetadataSource.ofBrokers(ALL)));
  }

  @Test
  void aBrokerIsRegisteredWithItsAddress() {
    assertThat(check("broker registered"))
        .isEqualTo(new Pass("id 0 at PLAINTEXT://10.77.0.11:9092"));
    registry.remove(0);
    assertThat(check("broker registered")).isEqualTo(new NotYet("broker 0 not registered"));
  }

  @Test
  void theActiveControllerIsNoBroker() {
    assertThat(check("one controller")).isEqualTo(new Pass("controller 3000"));
    controller = null;
    assertThat(check("one controller")).isEqualTo(new NotYet("no controller yet"));
  }

  @Test
  void theEffectiveMinimumOfATopicDecidesWhetherABrokerCanStop() {
    assertThat(stop("node1")).isInstanceOf(Pass.class);
    assertThat(stop("node1", "node2")).isInstanceOf(Never.class);
    partition("t", "[0,1,2]", "[0,1,2]", 3);
    assertThat(stop("node1")).isInstanceOf(Never.class);
  }

  @Test
  void aBrokerWaitsForAnActiveController() {
    metadata.remove("/controller");
    assertThat(stop("node1"))
        .isEqualTo(new NotYet("there is no active controller to move leaders"));
  }

  @Test
  void brokersAreFormattedOnlyForAClusterWithControllers() {
    cluster = PlanContextBuilder.kafka4();
    closedPorts.add(9093);
    List<Gate> gates = cluster.rollingRestartPolicy(BROKER).startGates("node1");
    assertThat(gates).extracting(Gate::name).containsExactly("controller running");
    assertThat(gates.get(0).check(nodeQueries))
        .isInstanceOf(Never.class)
        .satisfies(verdict -> assertThat(verdict.why()).contains("without --only"));
    closedPorts.clear();
    assertThat(gates.get(0).check(nodeQueries)).isEqualTo(new Pass("controller 3000 on node1"));
    assertThat(queries).isEmpty();
  }

  @Test
  void aRestoredBrokerWaitsForAnIntactOneIfThereIsAny() {
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    String hold = new DataHold("kafka.service").paths().get(0);
    cluster.facts("node1").file(hold, "");
    assertThat(cluster.rollingRestartPolicy(BROKER).startGates("node1")).hasSize(1);
    cluster.hosts().forEach(host -> cluster.facts(host).file(hold, ""));
    assertThat(cluster.rollingRestartPolicy(BROKER).startGates("node1").size()).isZero();
  }

  @Test
  void ifAllCopiesAreIncompleteTheirCheckpointsRefuseTheStart() {
    for (String host : cluster.hosts()) {
      cluster
          .facts(host)
          .withoutListeners()
          .answer(
              new FactRequest.ReplicasOnDisk("/var/lib/kafka"),
              new Fact.Replicas(new StoredReplicas(List.of("t-0"), List.of())));
    }
    assertThat(withoutData("node1"))
        .singleElement()
        .asString()
        .contains("all or part of t-0", "install --lose node1:/var/lib/kafka");
  }

  @Test
  void intactBrokersOfAStoppedClusterStartWithoutAGate() {
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    for (String host : cluster.hosts()) {
      assertThat(cluster.rollingRestartPolicy(BROKER).startGates(host)).isEmpty();
    }
  }

  @Test
  void aBrokerWithAnEmptyDiskIsCheckedByTheOthers() {
    cluster.facts("node1").wipe("/var/lib/kafka/").withoutListeners();
    assertThat(withoutData("node1"))
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).contains("no meta.properties", "t-0"))
        .satisfies(e -> assertThat(e.action()).contains("groundwork rebuild --host node1"));
  }

  @Test
  void whileAllBrokersAreDownOneWithDataAnswersFirst() {
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    cluster.facts("node1").wipe("/var/lib/kafka/");
    assertThat(withoutData("node1", "node2", "node3")).isEmpty();
    assertThat(queries).isEmpty();
    assertThat(cluster.rollingRestartPolicy(BROKER).startGates("node1"))
        .extracting(Gate::name)
        .containsExactly("data in place", "controller running");
  }

  @Test
  void aSingleBrokerDoesNotStartWithoutItsData() {
    cluster = PlanContextBuilder.kafka4().remove("/hosts/node2").remove("/hosts/node3");
    new Kafka4Install(cluster).complete("node1");
    cluster.facts("node1").wipe("/var/lib/kafka/").withoutListeners();
    assertThat(withoutData("node1"))
        .singleElement()
        .satisfies(e -> assertThat(e.id()).isEqualTo("data-gone"))
        .satisfies(e -> assertThat(e.seen()).contains("broker 0 has run here", "/var/lib/kafka"))
        .satisfies(e -> assertThat(e.action()).contains("groundwork reset --delete-data lab"));
    assertThat(queries).isEmpty();
  }

  @Test
  void brokersAreVerifiedWhileTheControllersCannotBeReached() {
    for (int number = 4; number <= 6; number++) {
      cluster.set("/hosts/node" + (number - 3) + "/roles", "[kafka]");
      cluster.addKafka4Node(number, "[kafka-controller]").unreachable("node" + number);
    }
    assertThat(check("partitions in sync")).isInstanceOf(Pass.class);
    assertThat(cluster.phases("kafka-controller")).isEmpty();
  }

  private List<Finding> withoutData(String... starting) {
    return cluster
        .rollingRestartPolicy(BROKER)
        .membersWithoutData(List.of(starting), List.of(), nodeQueries);
  }
}
