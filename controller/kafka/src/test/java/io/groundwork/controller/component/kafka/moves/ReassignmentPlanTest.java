package io.groundwork.controller.component.kafka.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReassignmentPlanTest {
  private static final Map<Integer, String> RACKS = Map.of(0, "a", 1, "b", 2, "c");

  private static PartitionLayout partition(int number, List<Integer> replicas, long... bytes) {
    List<Long> sizes = new ArrayList<>();
    for (long each : bytes) {
      sizes.add(each);
    }
    return new PartitionLayout(
        "t", number, replicas.get(0), replicas, replicas, List.of(), List.of(), sizes);
  }

  private static ReassignmentPlan plan(PartitionLayout... partitions) {
    return ReassignmentPlan.of(new Answer.Layout(List.of(0, 1, 2), List.of(partitions)), RACKS);
  }

  @Test
  void evenlyDistributedPartitionsStay() {
    assertThat(
            plan(
                    partition(0, List.of(0), 5),
                    partition(1, List.of(1), 5),
                    partition(2, List.of(2), 5))
                .steps())
        .isEmpty();
  }

  @Test
  void onlyATestTopicLosesAReplicaWhenTooFewBrokersStay() {
    List<Integer> all = List.of(2, 0, 1);
    PartitionLayout kept =
        new PartitionLayout(
            "__groundwork_probe_kept_1", 0, 2, all, all, List.of(), List.of(), List.of(9L, 9L, 9L));
    Map<Integer, String> staying = Map.of(0, "a", 1, "b");

    List<PlannedMove> steps =
        ReassignmentPlan.of(new Answer.Layout(all, List.of(kept)), staying).steps();

    assertThat(steps).hasSize(1);
    assertThat(steps.get(0).move().from()).isEqualTo(all);
    assertThat(steps.get(0).move().to()).containsExactly(0, 1);
    Answer.Layout ofUsers = new Answer.Layout(all, List.of(partition(0, all, 9, 9, 9)));
    assertThatThrownBy(() -> ReassignmentPlan.of(ofUsers, staying))
        .hasMessageContaining("t has 3 replicas");
  }

  @Test
  void thePlanShowsTheChangesOfEachBroker() {
    ReassignmentPlan plan =
        plan(
            partition(0, List.of(0, 1), 3_000_000, 2_900_000),
            partition(1, List.of(1, 0), 1_500_000, 1_500_000),
            partition(2, List.of(0, 1), 1_000_000, 1_000_000));
    assertThat(plan.lines(1_000_000, Map.of(0, "node1", 1, "node2", 2, "node3")))
        .contains(
            "2 of 3 partitions to change, 2.5 MB to copy; at 1.0 MB/s per broker, this takes at"
                + " least 2 s",
            "broker 2 (node3): replicas 0 -> 2, preferred leaders 0 -> 1, receives 2.5 MB");
    assertThat(plan.steps())
        .extracting(PlannedMove::copiedBytes)
        .containsExactly(1_000_000L, 1_500_000L);
  }

  @Test
  void partitionsThatWereChangedMeanwhileAreSkipped() {
    List<PlannedMove> steps =
        plan(
                partition(0, List.of(0, 1), 3, 3),
                partition(1, List.of(1, 0), 2, 2),
                partition(2, List.of(0, 1), 1, 1))
            .steps();
    assertThat(steps)
        .extracting(plannedMove -> plannedMove.move().toString())
        .containsExactly("t-2", "t-1");
    Answer.Layout now =
        new Answer.Layout(
            List.of(0, 1, 2),
            List.of(partition(0, List.of(0, 1), 3, 3), partition(1, List.of(1, 0, 2), 2, 2, 2)));
    assertThat(ReassignmentPlan.unchanged(steps, now)).isEmpty();
    Answer.Layout same = new Answer.Layout(List.of(), List.of(partition(2, List.of(0, 1), 1)));
    assertThat(ReassignmentPlan.unchanged(steps, same)).containsExactly(steps.get(0));
  }

  @Test
  void aBatchTakesAMinuteAndHasAtLeastOneMove() {
    List<PlannedMove> steps = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      var move = new io.groundwork.agent.query.PartitionMove("t", i, List.of(0), List.of(1));
      steps.add(new PlannedMove(move, i < 3 ? 30 : 100));
    }
    assertThat(ReassignmentPlan.batches(steps, 1))
        .extracting(List::size)
        .containsExactly(2, 1, 1, 1);
    assertThat(ReassignmentPlan.batches(steps, 100)).hasSize(1);
    assertThat(ReassignmentPlan.batches(List.of(), 1)).isEmpty();
  }

  @Test
  void runningReassignmentsAreReadAsMoves() {
    PartitionLayout moving =
        new PartitionLayout(
            "t",
            0,
            0,
            List.of(3, 0, 1),
            List.of(0, 1),
            List.of(3),
            List.of(1),
            List.of(40L, 100L, 90L));
    assertThat(moving.adding().stream().mapToLong(moving::remainingBytes).sum()).isEqualTo(60);
    Answer.Layout layout =
        new Answer.Layout(List.of(0, 1, 3), List.of(moving, partition(1, List.of(0), 7)));
    assertThat(PartitionMover.movesInProgress(layout))
        .singleElement()
        .satisfies(plannedMove -> assertThat(plannedMove.move().from()).containsExactly(0, 1))
        .satisfies(plannedMove -> assertThat(plannedMove.move().to()).containsExactly(3, 0))
        .satisfies(plannedMove -> assertThat(plannedMove.bytes()).isEqualTo(100));
  }

  @Test
  void runningReassignmentsArePlannedFromTheirTarget() {
    PartitionLayout moving =
        new PartitionLayout(
            "t",
            0,
            0,
            List.of(3, 0, 1),
            List.of(0, 1),
            List.of(3),
            List.of(1),
            List.of(0L, 100L, 100L));
    Answer.Layout layout = new Answer.Layout(List.of(0, 1, 2), List.of(moving));
    List<PlannedMove> steps = ReassignmentPlan.of(layout, RACKS).steps();
    assertThat(steps)
        .singleElement()
        .satisfies(plannedMove -> assertThat(plannedMove.move().from()).containsExactly(3, 0))
        .satisfies(plannedMove -> assertThat(plannedMove.move().to()).hasSize(2).doesNotContain(3));
    assertThat(ReassignmentPlan.unchanged(steps, layout)).isEqualTo(steps);
  }

  @Test
  void sizesAreReadable() {
    assertThat(Format.bytes(0)).isEqualTo("0 B");
    assertThat(Format.bytes(999)).isEqualTo("999 B");
    assertThat(Format.bytes(1_250_000_000)).isEqualTo("1.3 GB");
    assertThat(Format.bytes(250_000)).isEqualTo("250 kB");
  }
}
