package io.groundwork.controller.component.kafka.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replaces the copy of orders-0 on node1, which is broker 0. */
class ReplicaReplacementTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private final FakeReplicas kafka =
      new FakeReplicas().disks(1000, "0/var/lib/kafka", "1/var/lib/kafka", "2/var/lib/kafka");
  private final List<List<Integer>> assignments = new ArrayList<>();
  private final FakeQueries queries =
      (host, query) -> {
        if (query instanceof KafkaQuery.Reassign reassign) {
          List<Integer> to = reassign.moves().get(0).to();
          assignments.add(to);
          Map<Integer, String> places = kafka.partitions.get("orders-0").directories;
          places.clear();
          to.forEach(id -> places.put(id, "/var/lib/kafka"));
        } else if (query instanceof KafkaQuery.Layout
            || query instanceof ReplicaQuery.Directories
            || query instanceof NodeQuery.OfHost) {
          return kafka.answer(host, query);
        }
        return query instanceof NodeQuery.ReadOnly
            ? new Answer.Failure("not simulated", false)
            : new Answer.Text("");
      };

  private FakeReplicas.Partition partition(int... brokers) {
    return kafka.partition(
        "orders",
        1,
        Arrays.stream(brokers).mapToObj(id -> id + "/var/lib/kafka").toArray(String[]::new));
  }

  private void replace(String name) {
    RecordingRun run = new RecordingRun(cluster, queries);
    run.onStep = step -> step.run(queries);
    new ReplicaReplacement(
            run, PartitionMoveSteps.of(cluster.planContext()).orElseThrow(), "node1", name, 1 << 20)
        .run();
  }

  @Test
  void theReplicaInSyncLeadsBeforeTheCopyIsDeleted() {
    partition(0, 1, 2).behind = List.of(1);

    replace("orders-0");

    assertThat(assignments).containsExactly(List.of(2, 1, 0), List.of(2, 1), List.of(0, 1, 2));
  }

  @Test
  void aRunThatEndedAfterTheDeletionIsCompleted() {
    partition(2, 1);
    partition(0, 1, 2);

    replace("orders-0");

    assertThat(assignments).containsExactly(List.of(2, 1, 0));
  }

  @Test
  void theOnlyCopyInSyncIsKept() {
    partition(0, 1, 2).behind = List.of(1, 2);

    assertThatThrownBy(() -> replace("orders-0"))
        .hasMessageContaining("no other broker has orders-0 in sync");
    assertThat(assignments).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"orders-0, it has no replica", "orders-7, no partition orders-7"})
  void aWrongNameIsRefused(String name, String why) {
    partition(1, 2);
    partition(0, 1);

    assertThatThrownBy(() -> replace(name)).hasMessageContaining(why);
  }
}
