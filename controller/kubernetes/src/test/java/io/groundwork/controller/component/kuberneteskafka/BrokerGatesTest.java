package io.groundwork.controller.component.kuberneteskafka;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionCounter;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.preflight.RequiredConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks what proves that brokers in pods can be reached. */
class BrokerGatesTest {
  private static final String NODE_PORT = "/components/kubernetes-kafka/node_port";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.example("kafka-on-kubernetes.yaml").set(NODE_PORT, "30092");
  private final List<NodeQuery<?>> asked = new ArrayList<>();
  private final Map<Integer, String> registry =
      new TreeMap<>(
          Map.of(
              0, "10.77.0.21:30092",
              1, "10.77.0.23:30093",
              2, "10.77.0.22:30094"));
  private String pods =
      "kafka-0\t10.244.1.5\t10.77.0.21\nkafka-2\t10.244.2.5\t10.77.0.22\n"
          + "kafka-1\t10.244.3.5\t10.77.0.23";

  private int leader = 1;

  private Answer answer(String host, NodeQuery<?> query) {
    assertThat(host).isEqualTo("node1");
    asked.add(query);
    if (query instanceof KafkaQuery.Layout) {
      return new Answer.Layout(
          List.of(0, 1, 2),
          List.of(
              new Answer.PartitionLayout(
                  "alone", 0, leader, List.of(1), List.of(), List.of(), List.of(), List.of(0L))));
    }
    return query instanceof KubernetesQuery.Objects
        ? listOf(pods)
        : query instanceof KafkaQuery.Registry
            ? new ClusterAnswer.Registry(registry, 1)
            : new Answer.Text("proved");
  }

  private Verdict check(String name) {
    Gate gate =
        cluster.gates("kubernetes-kafka").stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    return FakeQueries.check(gate, this::answer);
  }

  @Test
  void brokersAreRegisteredAtTheNodesOfTheirPods() {
    assertThat(check("brokers registered"))
        .isEqualTo(
            new Verdict.Pass(
                "10.77.0.21:30092, 10.77.0.23:30093, 10.77.0.22:30094; broker 1 is the active"
                    + " controller"));
    registry.put(2, "10.77.0.21:30094");
    assertThat(check("brokers registered").why())
        .isEqualTo("broker 2 is registered at 10.77.0.21:30094, not at 10.77.0.22:30094");
    registry.remove(2);
    assertThat(check("brokers registered").why()).isEqualTo("broker 2 is not registered");
  }

  @Test
  void aPartitionWithoutALeaderIsNotVerified() {
    assertThat(check("partitions have a leader")).isInstanceOf(Verdict.Pass.class);

    leader = -1;
    assertThat(check("partitions have a leader").why()).isEqualTo("offline: alone-0");
    assertThat(asked).noneMatch(KafkaQuery.ElectLeaders.class::isInstance);
  }

  @Test
  void installAsksForTheElectionOfOfflinePartitionsOnly() {
    Step election =
        new KubernetesKafkaComponent()
            .phases(cluster.planContext()).stream()
                .flatMap(phase -> phase.steps().stream())
                .findFirst()
                .orElseThrow();
    FakeQueries cluster = this::answer;
    assertThat(election.run(cluster)).isInstanceOf(Verdict.Pass.class);
    assertThat(asked).noneMatch(KafkaQuery.ElectLeaders.class::isInstance);

    leader = -1;
    assertThat(election.run(cluster).why()).isEqualTo("offline: alone-0");
    assertThat(asked).last().isInstanceOf(KafkaQuery.ElectLeaders.class);
  }

  @Test
  void allPodsMustHaveAnAddress() {
    pods = "kafka-0\t10.244.1.5\t10.77.0.21\nkafka-1\t\t";
    assertThat(check("brokers registered").why()).isEqualTo("1 of 3 pods have an address");
  }

  /** Otherwise, an installation with a broker that does not start could not be repeated. */
  @Test
  void theNodePortsAreNotTestedBeforeTheInstallation() {
    assertThat(
            RequiredConnection.needed(
                cluster.planContext(), List.of(new KubernetesKafkaComponent())))
        .isEmpty();
    assertThat(
            new KubernetesKafkaComponent()
                .requirements(
                    cluster.inventory(), cluster.inventory().with("kubernetes-kafka").get(0))
                .ports())
        .singleElement()
        .satisfies(port ->
            assertThat(port.networks()).containsExactlyInAnyOrder("10.77.0.22", "10.77.0.23"));
  }

  @Test
  void messagesGoThroughTheNodePorts() {
    assertThat(check("messages from outside")).isEqualTo(new Verdict.Pass("proved"));
    assertThat(asked.get(1))
        .isInstanceOfSatisfying(
            KafkaQuery.RoundTrip.class,
            query -> {
              assertThat(query.replication()).isEqualTo(3);
              assertThat(query.brokers())
                  .isEqualTo(
                      Map.of(
                          "0", "10.77.0.21:30092",
                          "1", "10.77.0.23:30093",
                          "2", "10.77.0.22:30094"));
            });
  }

  @Test
  void messagesAreSentWithinAPodWithAllTheTimeOfTheGate() {
    assertThat(check("messages from inside")).isEqualTo(new Verdict.Pass("proved"));
    assertThat(asked)
        .singleElement()
        .isEqualTo(
            new KubernetesQuery.Run(
                "kafka", "kafka-0", "kafka", List.of("sh", "/config/messages.sh", "3"), 600_000));
  }

  private Verdict mayGo(String pods, List<Integer> inSync) {
    Gate gate =
        new KubernetesKafkaComponent()
            .gatesBeforeReboot(cluster.planContext(), cluster.host("node2"))
            .get(0);
    return FakeQueries.check(
        gate,
        (host, query) -> {
          if (query instanceof KafkaQuery.Partitions partitions) {
            asked.add(query);
            PartitionCounter counter = new PartitionCounter(partitions, List.of(0, 1, 2));
            counter.add(0, List.of(new Answer.PartitionReplicas("t", 0, List.of(0, 1, 2), inSync)));
            return new Answer.Partitions(List.of(0, 1, 2), 0, List.of(0, 1, 2), counter.counts());
          }
          return listOf(pods);
        });
  }

  @Test
  void withoutANodePortTheGatesAskAtTheAddressesOfThePods() {
    cluster.remove(NODE_PORT);
    assertThat(check("brokers registered").why())
        .isEqualTo("broker 0 is registered at 10.77.0.21:30092, not at 10.244.1.5:9094");
    assertThat(check("messages from a node")).isEqualTo(new Verdict.Pass("proved"));
    assertThat(((KafkaQuery.RoundTrip) asked.getLast()).brokers().values())
        .containsExactlyInAnyOrder("10.244.1.5:9094", "10.244.3.5:9094", "10.244.2.5:9094");

    String placed = "kafka-0\tnode1\t10.244.1.5\nkafka-1\tnode3\t\nkafka-2\tnode2\t10.244.2.5";
    assertThat(mayGo(placed, List.of(0, 1))).isInstanceOf(Verdict.Pass.class);
    assertThat(asked.getLast().toString()).contains("10.244.1.5:9094").doesNotContain("10.244.2.5");
    assertThat(mayGo("kafka-2\tnode2\t10.244.2.5", List.of(0, 1)).why())
        .isEqualTo("no other broker has an address");
  }

  @Test
  void aNodeIsDrainedOnlyWhileTheBrokersOnOtherNodesAreInSync() {
    String placed = "kafka-0\tnode1\nkafka-1\tnode3\nkafka-2\tnode2";
    assertThat(mayGo(placed, List.of(0, 2)))
        .isEqualTo(
            new Verdict.NotYet("partitions not in full ISR: 1 (t-0 has [0, 2] of [0, 1, 2])"));
    assertThat(mayGo(placed, List.of(0, 1))).isInstanceOf(Verdict.Pass.class);
    assertThat(mayGo("kafka-0\tnode1\nkafka-1\tnode3\nkafka-2", List.of(0, 1)))
        .isEqualTo(new Verdict.Pass("no broker runs there"));
  }
}
