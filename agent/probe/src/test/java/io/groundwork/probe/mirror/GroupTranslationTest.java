package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupTranslationTest {
  private final FakeCluster source = new FakeCluster().write("orders", 0, 10);
  private final FakeCluster target =
      new FakeCluster().write("prod.orders", 0, 10).pair("orders", 0, 0).pair("orders", 9, 9);
  private MirrorSelection selection = FakeCluster.selection("prod.", "*");

  private List<String> planned() throws UnansweredException, InterruptedException {
    MirrorProgress progress = new MirrorProgress();
    progress.addPairs(new MirrorMakerTopics(target.client(), selection).pairs());
    return words(
        new GroupTranslation(selection, target.client())
            .byComparing(source.client(), progress, false, ""));
  }

  private List<String> withoutSource(String... found)
      throws UnansweredException, InterruptedException {
    return words(
        new GroupTranslation(selection, target.client()).byCheckpoints(List.of(found), ""));
  }

  private static List<String> words(MirrorAnswer.Positions positions) {
    return positions.all().stream()
        .map(
            each ->
                "%s at %s of %s repeats %s"
                    .formatted(each.group(), each.offset(), each.topic(), each.repeats()))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 3", "10, 0", "10, 3"})
  void aGroupAtTheEndContinuesAfterTheLastCopyEvenIfTheSourceHasExpired(int expired, int early)
      throws UnansweredException, InterruptedException {
    source.commit("shop", "orders", 10).expire("orders", expired);
    target.write("prod.orders", 100, 100 + early);

    assertThat(planned()).containsExactly("shop at 10 of prod.orders repeats " + early);
  }

  @Test
  void anOffsetThatTheSourceHasDeletedGoesBackToTheBeginning()
      throws UnansweredException, InterruptedException {
    target.checkpoint("shop", "prod.orders", 10, 10).commit("only-here", "prod.orders", 4);

    assertThat(planned()).containsExactly("shop at 0 of prod.orders repeats 10");
  }

  @Test
  void whatAGroupHasReadInTheTargetAlreadyCountsAsRepeats()
      throws UnansweredException, InterruptedException {
    source.commit("shop", "orders", 3);
    target.commit("shop", "prod.orders", 8);

    assertThat(planned()).containsExactly("shop at 3 of prod.orders repeats 5");
  }

  @ParameterizedTest
  @CsvSource({"0", "5"})
  void withoutTheSourceAGroupBeginsEveryTopicInWhichItHasNoCheckpoint(int messages)
      throws UnansweredException, InterruptedException {
    target.write("prod.audit", 0, messages).checkpoint("shop", "prod.orders", 10, 10);

    assertThat(withoutSource())
        .containsExactly(
            "shop at 0 of prod.audit repeats 0", "shop at 10 of prod.orders repeats 0");
  }

  @Test
  void withoutTheSourceAListedGroupWithoutACheckpointReadsEverything()
      throws UnansweredException, InterruptedException {
    selection = FakeCluster.selection("prod.", "shop");

    assertThat(withoutSource()).containsExactly("shop at 0 of prod.orders repeats 10");
  }

  @Test
  void withoutTheSourceAGroupUnderAStarWithoutACheckpointReadsEverything()
      throws UnansweredException, InterruptedException {
    assertThat(withoutSource("shop")).containsExactly("shop at 0 of prod.orders repeats 10");
  }

  @Test
  void withoutTheSourceAGroupSkipsNothingInACopyThatWasCreatedAgain()
      throws UnansweredException, InterruptedException {
    target
        .pair("orders", 5000, 5000)
        .checkpoint("shop", "prod.orders", 5000, 5000)
        .pair("orders", 6000, 0);

    assertThat(withoutSource()).containsExactly("shop at 0 of prod.orders repeats 10");
  }

  @Test
  void messagesOfProducersThatHaveMovedEarlyDoNotCountAsTheLastCopy()
      throws UnansweredException, InterruptedException {
    target.write("prod.orders", 100, 103).write("prod.audit", 200, 201);
    MirrorMakerTopics notes = new MirrorMakerTopics(target.client(), selection);

    assertThat(notes.lastCopyMillis()).isEqualTo(9);
    target.expire("prod.orders", 10);
    assertThat(notes.lastCopyMillis()).isNull();
  }
}
