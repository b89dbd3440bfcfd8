package io.groundwork.probe.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

/** Creates topics. */
class TopicChangesTest {

  @Test
  void aBrokerThatDoesNotKnowANewTopicYetIsAskedAgain() throws Exception {
    FakeAdmin cluster = new FakeAdmin();
    cluster.topic("orders", List.of(0), List.of(0));
    cluster.refusals.add(new UnknownTopicOrPartitionException("could not be found"));

    Answer answer =
        new TopicChanges(cluster.admin(), new QueryDeadline(60_000))
            .apply(List.of(new TopicChange("orders", true, 1, 1, Map.of())));

    assertThat(answer).isInstanceOf(Answer.Text.class);
    assertThat(cluster.changes).containsExactly("list offsets", "list offsets");
  }
}
