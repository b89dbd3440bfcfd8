package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnMessagesTest {
  private final FakeCluster target = new FakeCluster();

  /** The mirror excludes audit and new now, and has stored the position 1009 in audit. */
  private List<String> found() throws UnansweredException, InterruptedException {
    var position =
        new ConnectAnswer.Position(
            Map.of("topic", "audit", "partition", "0"), Map.of("offset", "1009"));
    MirrorProgress progress =
        new MirrorProgress().add(new ConnectAnswer.Offsets(List.of(position)));
    MirrorSelection all = FakeCluster.selection("prod.");
    return new OwnMessages(all, progress, target.client())
        .find(all.withTopics(all.topics(), new NamePatterns(List.of("audit", "new"))))
        .names()
        .first();
  }

  @ParameterizedTest
  @CsvSource({"9, 0", "9, 1", "0, 0", "0, 1"})
  void oneMessageAfterTheCopiesIsFoundAlsoIfTheLastCopyWasNotNoted(int noted, int own)
      throws UnansweredException, InterruptedException {
    target.write("prod.audit", 0, 10 + own).pair("audit", 1000 + noted, noted);

    assertThat(found()).hasSize(own);
  }

  @Test
  void aTopicThatWasNeverCopiedOrWasCreatedAgainHasOnlyMessagesOfItsOwn()
      throws UnansweredException, InterruptedException {
    target.write("prod.new", 0, 1).write("prod.audit", 0, 3).pair("audit", 1009, 9);

    assertThat(found()).containsExactly("prod.audit", "prod.new");
  }

  @Test
  void theMarkerOfAWorkersTransactionIsNoMessage()
      throws UnansweredException, InterruptedException {
    target.write("prod.audit", 0, 10).marker("prod.audit").pair("audit", 1009, 9);

    assertThat(found()).isEmpty();
  }

  @Test
  void emptyTopicsAndThoseThatAreBeingCopiedPass()
      throws UnansweredException, InterruptedException {
    target.write("prod.orders", 0, 10).write("prod.audit", 0, 0).pair("audit", 1009, 9);

    assertThat(found()).isEmpty();
  }
}
