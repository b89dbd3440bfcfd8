package io.groundwork.controller.component.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the queries of the gates for reassignments, and how they judge the answers. */
class PartitionMoveStepsTest {
  private static final PartitionMove MOVE = new PartitionMove("t", 0, List.of(0, 1), List.of(2, 0));
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private final PartitionMoveSteps reassignmentGates =
      PartitionMoveSteps.of(cluster.planContext()).orElseThrow();
  private final List<NodeQuery<?>> queries = new ArrayList<>();
  private final List<Answer.Layout> layouts = new ArrayList<>();
  private Answer answer = new Answer.Text("so");

  private final FakeQueries nodeQueries =
      (host, query) -> {
        queries.add(query);
        return answer;
      };

  private Verdict checkCompletion(PartitionLayout... partitions) {
    answer = new Answer.Layout(List.of(0, 1, 2), List.of(partitions));
    return reassignmentGates
        .completionGate(List.of(MOVE), Duration.ofMinutes(1), layouts::add)
        .check(nodeQueries);
  }

  private static PartitionLayout partition(
      List<Integer> replicas, List<Integer> inSync, List<Integer> adding, List<Integer> removing) {
    List<Long> bytes = replicas.stream().map(id -> 10L).toList();
    return new PartitionLayout("t", 0, inSync.get(0), replicas, inSync, adding, removing, bytes);
  }

  @Test
  void aMoveIsCompleteWhenTheNewReplicasAreInSyncAndTheOldOnesRemoved() {
    assertThat(checkCompletion(partition(List.of(2, 0, 1), List.of(0, 1), List.of(2), List.of(1))))
        .isInstanceOf(Verdict.NotYet.class);
    assertThat(checkCompletion(partition(List.of(2, 0), List.of(0), List.of(), List.of())))
        .isInstanceOf(Verdict.NotYet.class);
    assertThat(checkCompletion(partition(List.of(2, 0), List.of(0, 2), List.of(), List.of())))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(layouts).hasSize(3);
  }

  @Test
  void aDeletedTopicDoesNotBlock() {
    assertThat(checkCompletion()).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void onlyTopicsOfTheMovesAreQueried() {
    var _ = checkCompletion();
    assertThat(queries)
        .singleElement()
        .isInstanceOfSatisfying(
            KafkaQuery.Layout.class,
            q -> {
              assertThat(q.topics()).containsExactly("t");
              assertThat(q.brokers()).containsOnlyKeys("0", "1", "2");
            });
  }

  @Test
  void aFailedQueryDoesNotComplete() {
    answer = new Answer.Failure("timed out", false);
    Gate located = reassignmentGates.locationGate(List.of(), layouts::add);
    assertThat(located.check(nodeQueries)).isEqualTo(new Verdict.NotYet("timed out"));
    assertThat(layouts).isEmpty();
  }

  @Test
  void withoutMovesOnlyGroundworksThrottlesAreRemoved() {
    Step step = new ReplicaSteps(reassignmentGates.brokers()).throttleStep(0, List.of(), List.of());
    assertThat(step.name()).isEqualTo("throttles taken away");
    assertThat(step.run(nodeQueries)).isEqualTo(new Verdict.Pass("so"));
    assertThat(reassignmentGates.startStep(List.of(MOVE)).run(nodeQueries))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(reassignmentGates.leaderElectionStep(List.of(MOVE)).run(nodeQueries))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(queries)
        .extracting(q -> q.getClass().getSimpleName())
        .containsExactly("SetOwnThrottles", "Reassign", "ElectLeaders");
  }

  @Test
  void brokersWithoutARackCountAsOneEach() {
    cluster.set("/hosts/node1/kafka/properties/broker.rack", "east");
    cluster.set("/hosts/node2/kafka/rack", "east");
    PartitionMoveSteps racks = PartitionMoveSteps.of(cluster.planContext()).orElseThrow();
    assertThat(racks.racks(List.of(0, 1, 2)))
        .isEqualTo(Map.of(0, "east", 1, "broker 1", 2, "east"));
  }
}
