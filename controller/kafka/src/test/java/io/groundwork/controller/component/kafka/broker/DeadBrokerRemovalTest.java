package io.groundwork.controller.component.kafka.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.KafkaComponent;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.fixture.FakeZnodes;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 3 on node4 is dead. Brokers 0, 1 and 2 are running. */
class DeadBrokerRemovalTest {
  private final FakeZnodes znodes = new FakeZnodes();
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private final NodeQueries nodeQueries =
      (host, query) -> {
        Answer answer = znodes.answer(query);
        if (answer == null || host.equals("node4")) {
          throw new AssertionError(host + " is asked " + query);
        }
        return answer;
      };

  @BeforeEach
  void setUp() {
    cluster.addNode(4);
    cluster.leaveOut("node4");
    for (int id = 0; id < 3; id++) {
      register(id, id == 0 ? "10.77.0.11" : id == 1 ? "10.77.0.13" : "10.77.0.12");
    }
    znodes.put("/kafka/controller", "{\"brokerid\":1}");
  }

  /**
   * Columns: replicas, replicas in sync, the reason that prevents reassignments, and the reason
   * that prevents the removal of the dead broker.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      nullValues = "-",
      value = {
        "[0,1,2]; [0,1,2]; -; -",
        "[3,0,1]; [0,1]; -; -",
        "[3,0]; [0]; -; -",
        // The dead broker's session has not expired yet.
        "[3,0]; [3,0]; -; still have it in their ISR",
        // No other broker has the complete data.
        "[3]; [3]; t-0 has [3] of [3]; no other broker has all data of t: t-0 has [3] of [3]",
        "[3,0]; [3]; t-0 has [3] of [3, 0]; no other broker has all data of t: t-0 has [3] of"
            + " [3, 0]",
        // A replica is out of sync for another reason than the dead broker.
        "[3,0,1]; [0]; t-0 has [0] of [3, 0, 1]; -",
        "[0,1]; [0]; t-0 has [0] of [0, 1]; -",
        // An earlier run has started a reassignment.
        "[2,3,0]; [0]; t-0 has [0] of [2, 3, 0]; -",
      })
  void onlyReplicasOfTheDeadBrokerMayBeOutOfSync(
      String replicas, String inSync, String moving, String parting) {
    znodes.put("/kafka/brokers/topics/t", "{\"partitions\":{\"0\":" + replicas + "}}");
    znodes.put("/kafka/brokers/topics/t/partitions/0/state", "{\"isr\":" + inSync + "}");

    assertReason(reassignmentGates().healthGates(), moving);
    assertReason(removalGates(), parting);
  }

  @Test
  void nothingMovesWhileTheBrokerIsRegistered() {
    register(3, "10.77.0.14");

    assertReason(reassignmentGates().healthGates(), "still registered: [3]");
    assertReason(removalGates(), "broker [3] is still registered");
  }

  @Test
  void nothingMovesWhileAnotherBrokerIsDown() {
    znodes.remove("/kafka/brokers/ids/2");

    assertReason(reassignmentGates().healthGates(), "broker 2 not registered");
  }

  @Test
  void theDeadBrokerIsKnownButNeitherQueriedNorATarget() {
    cluster.set("/hosts/node4/kafka/properties/broker.rack", "east");
    cluster.set("/hosts/node1/kafka/properties/broker.rack", "east");
    PartitionMoveSteps reassignmentGates = reassignmentGates();

    assertThat(reassignmentGates.hosts()).containsOnlyKeys(0, 1, 2);
    assertThat(reassignmentGates.names()).containsEntry(3, "node4").hasSize(4);
    assertThat(reassignmentGates.missing()).isEqualTo("node4");
    assertThat(reassignmentGates.racks(List.of(0, 3))).isEqualTo(Map.of(0, "east", 3, "east"));
    assertThat(reassignmentGates.canEnd(new PartitionMove("t", 0, List.of(0, 1), List.of(0, 3))))
        .isFalse();
    assertThat(reassignmentGates.canEnd(new PartitionMove("t", 0, List.of(3, 1), List.of(0, 1))))
        .isTrue();
  }

  @Test
  void anIdThatWasOnlyOnItsDiskIsReadFromTheCluster() {
    cluster.remove("/hosts/node4/kafka/id");
    Host host = cluster.host("node4");
    assertThat(PartitionMoveSteps.without(others(), host)).isEmpty();
    znodes.put("/kafka/brokers/topics/t", "{\"partitions\":{\"0\":[3,0]}}");
    znodes.put("/kafka/brokers/topics/t/partitions/0/state", "{\"isr\":[0]}");

    Host known = recovery(host).withRememberedId(host, Facts.NONE, nodeQueries);

    assertThat(PartitionMoveSteps.without(others(), known).orElseThrow().names())
        .containsEntry(3, "node4");
  }

  private void partition(String inSync) {
    znodes.put("/kafka/brokers/topics/t", "{\"partitions\":{\"0\":[3,0,1]}}");
    znodes.put("/kafka/brokers/topics/t/partitions/0/state", "{\"isr\":" + inSync + "}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {"[0,1];", "[3];", "[0]; out-of-sync replicas on other brokers"})
  void theOthersAreHealthyIfTheyRunAndLackOnlyWhatTheDeadBrokerHas(String inSync, String why) {
    partition(inSync);
    List<Gate> gates = recovery(cluster.host("node4")).othersHealthyGates();
    assertReason(gates, why);

    znodes.remove("/kafka/brokers/ids/2");
    assertReason(gates, "is not registered");
  }

  @Test
  void aDamagedReplicaIsTheOnlyCopyUnlessAServingBrokerIsKnownToBeInSync() {
    partition("[3,0]");
    MemberRecovery recovery = recovery(cluster.host("node4"));
    List<DamagedFiles.Part> parts =
        List.of(new DamagedFiles.Part("/data", "t-0", DamagedFiles.Content.REPLICA));
    assertThat(recovery.soleCopies(parts, Facts.NONE, nodeQueries)).isEmpty();
    assertThat(
            recovery.soleCopies(
                parts, Facts.NONE, (host, query) -> new Answer.Failure("timed out", false)))
        .singleElement()
        .matches(copy -> copy.name() == null, "cannot be given up");

    znodes.remove("/kafka/brokers/ids/0");
    assertThat(recovery.soleCopies(parts, Facts.NONE, nodeQueries))
        .map(MemberRecovery.SoleCopy::name)
        .containsExactly("t");
  }

  private void assertReason(List<Gate> gates, String why) {
    List<String> reasons =
        gates.stream()
            .map(gate -> gate.check(nodeQueries))
            .map(Verdict::why)
            .filter(said -> !said.isEmpty())
            .toList();
    if (why == null) {
      assertThat(reasons).isEmpty();
    } else {
      assertThat(reasons).singleElement().asString().contains(why);
    }
  }

  private List<Gate> removalGates() {
    return recovery(cluster.host("node4")).removalGates();
  }

  private MemberRecovery recovery(Host host) {
    return new KafkaComponent().recovery(cluster.inventory(), others(), host);
  }

  private PartitionMoveSteps reassignmentGates() {
    return PartitionMoveSteps.without(others(), cluster.host("node4")).orElseThrow();
  }

  private PlanContext others() {
    return cluster.planContextWithout("node4");
  }

  private void register(int id, String address) {
    znodes.put(
        "/kafka/brokers/ids/" + id, "{\"endpoints\":[\"PLAINTEXT://" + address + ":9092\"]}");
  }
}
