package io.groundwork.controller.component.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.fixture.FakeQuorum;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The file lacks node3, and the running cluster does not answer the review. */
class UnlistedMembersTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete().remove("/hosts/node3");
  private final List<Resource> changes = cluster.resources("hosts", "node1");
  private final List<NodeQuery<?>> asked = new ArrayList<>();
  private final RecordingRun run = new RecordingRun(cluster, this::answer);
  private List<Integer> brokers = List.of(0, 1);
  private FakeQuorum quorum = FakeQuorum.of(3000, 3001);
  private boolean isSilent = true;

  private Answer answer(String host, NodeQuery.ReadOnly<?> query) {
    asked.add(query);
    if (isSilent) {
      return new Answer.Failure("timed out", false);
    }
    return query instanceof KafkaQuery.Assignments
        ? new Answer.AssignedPartitions(brokers, List.of())
        : quorum.send(host, query);
  }

  private void install(LiveStages stages, List<Resource> drifted) {
    assertThat(stages.expect(cluster.planContext(), drifted, 1)).isEmpty();
    isSilent = false;
    run.runAll(stages, Timing.FOLLOW_UP);
  }

  @Test
  void theInstallDoesNotSucceedWithAnUnlistedBroker() {
    brokers = List.of(0, 1, 2);
    assertThat(FindingText.problems(cluster.checkEdits("kafka", this::answer))).isEmpty();

    assertThatThrownBy(() -> install(new KafkaComponent().liveStages(run), changes))
        .hasMessageContaining("the brokers [2], which are not in the inventory");
  }

  @Test
  void theInstallDoesNotSucceedWithAnUnlistedVoter() {
    quorum = FakeQuorum.of(3000, 3001, 3002);

    assertThatThrownBy(() -> install(new KafkaComponent().liveStages(run), changes))
        .hasMessageContaining("voters that are not in the inventory: 3002");
  }

  @Test
  void aClusterThatHasOnlyListedMembersAddsNoOutput() {
    install(new UnlistedMembers(run), changes);

    assertThat(asked).hasSize(2);
    assertThat(run.events).isEmpty();
  }

  @Test
  void aClusterThatIsStillSilentGetsTheGates() {
    LiveStages stages = new UnlistedMembers(run);
    assertThat(stages.expect(cluster.planContext(), changes, 1)).isEmpty();
    run.runAll(stages, Timing.FOLLOW_UP);

    assertThat(asked).filteredOn(KafkaQuery.Assignments.class::isInstance).hasSize(2);
  }

  @Test
  void aSecondRunAndALimitedRunAskNothing() {
    install(new UnlistedMembers(run), List.of());
    run.hosts = Set.of("node1");
    install(new UnlistedMembers(run), changes);

    assertThat(asked).isEmpty();
  }
}
