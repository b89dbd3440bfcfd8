package io.groundwork.controller.component.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks for which partitions a broker that returns without its data asks for an election. */
class LostPartitionsLedTest {
  private final List<PartitionMove> elected = new ArrayList<>();

  private Verdict run(PartitionLayout... partitions) {
    FakeQueries cluster =
        (host, query) -> {
          if (query instanceof KafkaQuery.ElectLeaders election) {
            elected.addAll(election.moves());
            return new Answer.Text("requested");
          }
          assertThat(query).isInstanceOf(KafkaQuery.Layout.class);
          return new Answer.Layout(List.of(0, 1, 2), List.of(partitions));
        };
    Brokers brokers = Brokers.of(PlanContextBuilder.threeNodes().planContext()).orElseThrow();
    return new LostPartitionsLed(brokers, List.of(1)).run(cluster);
  }

  private static PartitionLayout partition(String topic, int replica, int leader) {
    List<Integer> inSync = leader < 0 ? List.of() : List.of(leader);
    return new PartitionLayout(
        topic, 0, leader, List.of(replica), inSync, List.of(), List.of(), List.of(0L));
  }

  @Test
  void onlyItsOwnPartitionsWithoutALeaderAreElected() {
    Verdict verdict =
        run(partition("lost", 1, -1), partition("led", 1, 1), partition("foreign", 2, -1));

    assertThat(verdict).isEqualTo(new Verdict.NotYet("offline: lost-0"));
    assertThat(elected).extracting(PartitionMove::topic).containsExactly("lost");
  }

  @Test
  void itPassesWhenAllOfThemHaveALeader() {
    assertThat(run(partition("led", 1, 1), partition("foreign", 2, -1)))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(elected).isEmpty();
  }
}
