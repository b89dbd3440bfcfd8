package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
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
        .map(each ->
            "%s at %s of %s repeats %s"
                    .formatted(each.group(), each.offset(), each.topic(), each.repeats())
                + (each.skipped() == 0
                    ? ""
                    : (each.basis() == Basis.INCOMPLETE ? " skips " : " may skip ")
                        + each.skipped()))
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
  void withoutTheSourceAGroupReadsAllOfACopyThatWasCreatedAgain()
      throws UnansweredException, InterruptedException {
    target
        .pair("orders", 5000, 5000)
        .checkpoint("shop", "prod.orders", 5000, 5000)
        .pair("orders", 6000, 0);

    assertThat(withoutSource()).containsExactly("shop at 0 of prod.orders repeats 10 skips 1000");
  }

  @ParameterizedTest
  @CsvSource({
    "3, 7, shop at 7 of prod.orders repeats 3 skips 4",
    "3, 3, shop at 3 of prod.orders repeats 7",
    "3, 10, shop at 10 of prod.orders repeats 0 skips 7",
    "10, 10, shop at 10 of prod.orders repeats 0"
  })
  void withoutTheSourceUnreadMessagesThatRetentionHasDeletedAreCounted(
      int read, int expired, String position) throws UnansweredException, InterruptedException {
    target.checkpoint("shop", "prod.orders", read, 1).expire("prod.orders", expired);

    assertThat(withoutSource()).containsExactly(position);
  }

  @Test
  void withoutTheSourceAGroupWithoutACheckpointMaySkipAllThatIsDeleted()
      throws UnansweredException, InterruptedException {
    target.expire("prod.orders", 4);

    assertThat(withoutSource("shop"))
        .containsExactly("shop at 4 of prod.orders repeats 6 may skip 4");
  }

  @Test
  void unreadMessagesThatOnlyTheSourceHasAreCountedForEachGroup()
      throws UnansweredException, InterruptedException {
    source.commit("far", "orders", 1).commit("near", "orders", 5).commit("on", "orders", 7);
    target.expire("prod.orders", 7);

    assertThat(planned())
        .containsExactly(
            "far at 7 of prod.orders repeats 0 skips 6",
            "near at 7 of prod.orders repeats 0 skips 2",
            "on at 7 of prod.orders repeats 0");
  }

  @Test
  void theOffsetThatMirrorMakerLeftBeforeARewindIsNoRepeat()
      throws UnansweredException, InterruptedException {
    source.commit("shop", "orders", 2);
    // MirrorMaker notes the rewind, and never lowers the committed offset.
    target
        .checkpoint("shop", "prod.orders", 9, 9)
        .checkpoint("shop", "prod.orders", 2, 1)
        .commit("shop", "prod.orders", 9);

    assertThat(planned()).containsExactly("shop at 2 of prod.orders repeats 0");
  }

  @Test
  void noGroupIsSetInAnExcludedTopic() throws UnansweredException, InterruptedException {
    source.write("audit", 0, 5).commit("shop", "audit", 5).commit("shop", "orders", 10);
    target
        .write("prod.audit", 50, 55)
        .checkpoint("shop", "prod.audit", 5, 5)
        .checkpoint("shop", "prod.orders", 10, 10);
    selection = selection.withTopics(selection.topics(), new NamePatterns(List.of("audit")));

    assertThat(planned()).containsExactly("shop at 10 of prod.orders repeats 0");
    assertThat(withoutSource()).containsExactly("shop at 10 of prod.orders repeats 0");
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

  @Test
  void aCopiedTopicThatTheUserMayNoLongerSeeIsNotPassedOver() {
    source.hide("orders");

    assertThatThrownBy(this::planned).hasMessageContaining("may no longer see orders");
  }
}
