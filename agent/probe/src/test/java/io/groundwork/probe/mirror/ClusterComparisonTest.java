package io.groundwork.probe.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer.Flaw;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterComparisonTest {
  private final FakeCluster source =
      new FakeCluster().write("orders", 0, 10).commit("shop", "orders", 10);
  private final FakeCluster target =
      new FakeCluster()
          .write("orders", 0, 10)
          .pair("orders", 9, 9)
          .checkpoint("shop", "orders", 10, 10);

  private MirrorSelection selection = FakeCluster.selection("", "*");
  private Map<String, String> topicIds = Map.of();

  private Map<Flaw, NameSample> flaws() throws UnansweredException, InterruptedException {
    return new ClusterComparison(
            selection, topicIds, new MirrorProgress(), source.client(), target.client())
        .compare()
        .flaws();
  }

  private static Map<Flaw, NameSample> only(Flaw flaw, String name) {
    return Map.of(flaw, NameSample.of(List.of(name)));
  }

  @Test
  void aGroupThatWasRewoundBeforeItsCheckpointHasNotArrived()
      throws UnansweredException, InterruptedException {
    assertThat(flaws()).isEmpty();

    source.commit("shop", "orders", 2);

    assertThat(flaws()).isEqualTo(only(Flaw.GROUP_MISSING, "shop"));
  }

  @Test
  void aSelectedTopicWithMessagesOfItsOwnIsNamed()
      throws UnansweredException, InterruptedException {
    target.write("audit", 0, 1).write("empty", 0, 0);

    assertThat(flaws()).isEqualTo(only(Flaw.TOPIC_FOREIGN, "audit"));
  }

  @Test
  void aTopicInWhichTheMirrorHasBegunAfterOtherMessagesIsNamed()
      throws UnansweredException, InterruptedException {
    source.write("audit", 0, 5).write("clicks", 0, 5);
    target.write("audit", 100, 101).write("audit", 0, 5).pair("audit", 0, 1).pair("audit", 4, 5);
    // A crash has made it copy these twice.
    target.write("clicks", 0, 5).write("clicks", 0, 5).pair("clicks", 0, 0).pair("clicks", 0, 5);

    assertThat(flaws()).isEqualTo(only(Flaw.TOPIC_FOREIGN, "audit"));
  }

  @Test
  void aCompactedCopyIsCutShortIfItHasDeletedWhatTheSourceStillHas()
      throws UnansweredException, InterruptedException {
    source.compact("orders").expire("orders", 3);
    target.compact("orders").expire("orders", 3);
    assertThat(flaws()).isEmpty();

    source.expire("orders", 0);
    assertThat(flaws()).isEqualTo(only(Flaw.COPY_DELETED, "orders"));
  }

  @Test
  void aMessageFromTheFutureDoesNotHideTheLag() throws UnansweredException, InterruptedException {
    source.writeAt("orders", Long.MAX_VALUE).write("orders", 11, 13);
    var backlog =
        new ClusterComparison(
                selection, Map.of(), new MirrorProgress(), source.client(), target.client())
            .compare()
            .backlog();
    assertThat(backlog.messages()).isEqualTo(3);
    assertThat(backlog.millis()).isPositive();
  }

  @Test
  void aCopyThatWasDeletedIsNamed() throws UnansweredException, InterruptedException {
    source.write("orders", 10, 12);
    target.pair("orders", 11, 0);

    assertThat(flaws()).isEqualTo(only(Flaw.COPY_DELETED, "orders"));
  }

  @Test
  void aSourceTopicWithoutARecordedIdIsToldByItsMessagesWhenItIsCreatedAgain()
      throws UnansweredException, InterruptedException {
    source.write("audit", 50, 60);
    target.write("audit", 0, 5).pair("audit", 4, 4);

    assertThat(flaws()).isEqualTo(only(Flaw.TOPIC_RECREATED, "audit"));
    selection =
        selection.withTopics(
            new NamePatterns(List.of("*", "audit")), new NamePatterns(List.of("audit")));
    assertThat(flaws()).as("once it is excluded").isEmpty();
  }

  @Test
  void aCopiedTopicThatTheUserMayNoLongerSeeIsNamedUntilItIsLeftOut()
      throws UnansweredException, InterruptedException {
    target.write("audit", 0, 5).pair("audit", 4, 4);
    assertThat(flaws()).as("while it is only deleted").isEmpty();

    source.hide("audit");
    assertThat(flaws()).isEqualTo(only(Flaw.TOPIC_HIDDEN, "audit"));

    selection = selection.withTopics(selection.topics(), new NamePatterns(List.of("audit")));
    assertThat(flaws()).as("once it is excluded").isEmpty();
    selection = selection.withTopics(new NamePatterns(List.of("orders")), NamePatterns.NONE);
    assertThat(flaws()).as("once it is not selected").isEmpty();
  }

  @Test
  void aHiddenTopicWithoutCopiesIsKnownByItsRecordedId()
      throws UnansweredException, InterruptedException {
    selection =
        selection.withTopics(new NamePatterns(List.of("orders", "audit")), NamePatterns.NONE);
    source.hide("audit");
    assertThat(flaws()).isEqualTo(only(Flaw.TOPIC_UNKNOWN, "audit"));

    topicIds = Map.of("audit", "some-id");
    assertThat(flaws()).isEqualTo(only(Flaw.TOPIC_HIDDEN, "audit"));
  }
}
