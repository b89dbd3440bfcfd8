package io.groundwork.controller.component.kafka.moves;

import static io.groundwork.controller.component.kafka.moves.FakeReplicas.MB;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaPlace;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.component.kafka.partitions.ReplicasPlaced;
import io.groundwork.controller.component.kafka.partitions.SpaceAvailable;
import io.groundwork.controller.component.kafka.partitions.SpaceAvailable.Arrival;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks what a batch of moves waits for, on brokers that run with /data/1 and /data/2. */
class MoveGatesTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4().set("/components/kafka/log_dirs", "[/data/1, /data/2]");
  private final FakeReplicas kafka =
      new FakeReplicas().disks(1000, "0/data/1", "1/data/1", "1/data/2");
  private final List<ReplicaPlace> requested = new ArrayList<>();
  private Answer unit = FakeAnswers.running(7, null, "");

  private final FakeQueries queries =
      (host, query) -> {
        if (query instanceof ReplicaQuery.Place place) {
          requested.addAll(place.places());
          return new Answer.Text("");
        }
        return query instanceof NodeQuery.UnitWork ? unit : kafka.answer(host, query);
      };

  @BeforeEach
  void install() {
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
  }

  private PartitionMoveSteps steps() {
    return PartitionMoveSteps.of(cluster.planContext()).orElseThrow();
  }

  private Verdict space(String directory, long megabytes) {
    return new SpaceAvailable(steps().brokers(), List.of(new Arrival(1, directory, megabytes * MB)))
        .check(queries);
  }

  @Test
  void aBatchThatWouldOverflowADiskIsNotStarted() {
    kafka.disks.get("1/data/2").otherFiles = 900 * MB;
    assertThat(space("/data/1", 100)).isInstanceOf(Verdict.Pass.class);
    assertThat(space("/data/2", 100)).isInstanceOf(Verdict.Never.class);
    assertThat(space("/data/2", 100).why())
        .startsWith(
            "node2: /data/2 would overflow: the next moves need 100 MB, and there is room for 40.0 MB");
  }

  @Test
  void aBatchWaitsForTheDeletionOfEarlierReplicas() {
    kafka.disks.get("1/data/2").deleted = 900 * MB;
    assertThat(space("/data/2", 100)).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void allDisksCountIfTheBrokerChoosesTheDirectory() {
    assertThat(space(null, 2000)).isInstanceOf(Verdict.Pass.class);
    assertThat(space(null, 2001)).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void movesWaitForABrokerThatRestartsButNotForOneThatStaysStopped() {
    kafka.partition("t", 1, "0/data/1", "1/data/1").adding = List.of(1);
    kafka.away.add(1);
    PartitionMove move = new PartitionMove("t", 0, List.of(0), List.of(0, 1));
    Gate moved = steps().completionGate(List.of(move), Duration.ofMinutes(1), layout -> {});
    assertThat(moved.check(queries)).isInstanceOf(Verdict.NotYet.class);

    unit = FakeAnswers.stopped("inactive", "dead", 31L);
    assertThat(moved.check(queries)).isInstanceOf(Verdict.Never.class);
    assertThat(moved.check(queries).why()).startsWith("broker 1 on node2 is away");
  }

  @Test
  void aReplicaIsRequestedUntilItIsInItsDirectory() {
    FakeReplicas.Partition partition = kafka.partition("t", 1, "1/data/1");
    ReplicaPlace place = new ReplicaPlace("t", 0, 1, "/data/2");
    Step placed =
        new ReplicasPlaced(
            steps().brokers(), List.of(place), Duration.ofMinutes(1), (n, left, copied) -> {});
    assertThat(placed.run(queries)).isInstanceOf(Verdict.NotYet.class);

    kafka.disks.get("1/data/2").isOffline = true;
    assertThat(placed.run(queries)).isInstanceOf(Verdict.Never.class);

    kafka.disks.get("1/data/2").isOffline = false;
    partition.directories.put(1, "/data/2");
    assertThat(placed.run(queries)).isInstanceOf(Verdict.Pass.class);
    assertThat(requested).containsExactly(place);
  }
}
