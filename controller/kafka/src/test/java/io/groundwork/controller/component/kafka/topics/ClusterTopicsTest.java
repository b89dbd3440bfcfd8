package io.groundwork.controller.component.kafka.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.Kafka4Install;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterTopicsTest {
  @Test
  void gatesOfTopicsWaitAfterATimeoutButNotAfterARefusal() {
    Brokers brokers = Brokers.of(Kafka4Install.complete().planContext()).orElseThrow();

    for (Gate gate :
        List.of(
            new TopicsReady(brokers, List.of("t"), List.of()),
            new TopicRemoval(brokers, "t").goneGate())) {
      assertThat(gate.check((host, query) -> new Answer.Failure("timed out", false)))
          .isEqualTo(new Verdict.NotYet("the topics cannot be read: timed out"));
      assertThat(gate.check((host, query) -> new Answer.Failure("not authorized", true)))
          .isEqualTo(new Verdict.Never("the topics cannot be read: not authorized"));
    }
  }
}
