package io.groundwork.controller.command.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The clusters change during or after a fail-over. */
class FailoverRacesTest extends MirrorCommands {
  private Consumer<NodeQuery<?>> beforeAnswer = query -> {};

  @Override
  Answer answer(NodeQuery<?> query) {
    beforeAnswer.accept(query);
    return super.answer(query);
  }

  private void changeAt(Class<?> moment, Class<?> changed, Answer answer) {
    beforeAnswer =
        query -> {
          if (moment.isInstance(query)) {
            clusters.answers.put(changed, answer);
          }
        };
  }

  @Test
  void aClientThatReturnsAfterTheLastMessageKeepsTheMirrorRunning() {
    changeAt(
        MirrorQuery.Translate.class,
        MirrorQuery.WatchClients.class,
        new MirrorAnswer.Clients(NameSample.NONE, NameSample.NONE, NameSample.NONE, "moved"));

    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);
    assertThat(output).contains("clients have used the topics again");
    assertThat(clusters.changes).isEmpty();
    assertThat(failOver(Kind.PLANNED)).isZero();
  }

  @Test
  void aTopicThatIsCreatedAgainMeanwhileDoesNotCountAsCopied() {
    changeAt(
        MirrorQuery.ReadBacklog.class,
        MirrorQuery.Compare.class,
        new MirrorAnswer.Readiness(
            1,
            1,
            new MirrorAnswer.Backlog(0, 0, NameSample.NONE),
            Map.of(MirrorAnswer.Flaw.TOPIC_RECREATED, NameSample.of(List.of("orders")))));

    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);
    assertThat(output).contains("created again meanwhile: orders");
    assertThat(clusters.changes).isEmpty();
  }
}
