package io.groundwork.controller.component.kafka.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.KafkaResource;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When topics get their settings, and whether that may be left out if Kafka does not answer. */
class TopicPhasesTest {
  private static final String TOPICS = "/components/kafka/topics";

  private PlanContextBuilder cluster = Kafka4Install.complete();

  @Test
  void theSettingsBeforeTheRestartsNeedAnAnswerOnlyIfALowerDefaultWouldDeleteWithoutThem() {
    cluster.set(TOPICS, "{clicks: {retention: 7d}}");
    assertThat(earlyTopics().part()).isEqualTo(KafkaTopics.Part.BEFORE_RESTARTS);

    cluster.set("/components/kafka/properties/log.retention.hours", "24");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");
    assertThat(earlyTopics().part()).isEqualTo(KafkaTopics.Part.BEFORE_LOWER_DEFAULT);

    cluster.set(TOPICS, "{clicks: {retention: 1h}, orders: {partitions: 3}}");
    assertThat(earlyTopics().part()).isEqualTo(KafkaTopics.Part.BEFORE_RESTARTS);
  }

  @Test
  void aFirstInstallationNeedsNoAnswerBeforeItsBrokersStart() {
    cluster =
        PlanContextBuilder.kafka4()
            .set("/components/kafka/properties", "{log.retention.hours: 24}")
            .set(TOPICS, "{clicks: {retention: 7d}}");

    assertThat(earlyTopics().part()).isEqualTo(KafkaTopics.Part.BEFORE_RESTARTS);
  }

  @Test
  void settingsThatThePlanCouldNotReadDoNotCountAsChangedFirst() {
    cluster.set("/components/kafka/properties/log.retention.hours", "24");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");
    cluster.set(TOPICS, "{clicks: {retention: 7d}}");
    FakeTopicCluster kafka = new FakeTopicCluster();
    kafka.failing = TopicQuery.Describe.class;
    Drift unread = Drift.of(KafkaResource.unanswered("clicks", "retention 7d"));
    Findings findings = new Findings();

    PlanContextBuilder.component("kafka")
        .liveChecks(cluster.planContext())
        .run(
            LiveCheck.CHANGES,
            new LiveCheck.Changes(Map.of(earlyTopics(), unread), (name, each) -> true, kafka),
            findings);

    assertThat(FindingText.errors(findings.all()))
        .map(Finding::why)
        .containsExactly("it is unknown whether they have these settings yet: timed out");
  }

  @Test
  void settingsChangeBeforeBrokersRestartAndTheRestAfterwards() {
    assertThat(cluster.phases("kafka"))
        .map(Phase::title)
        .noneMatch(title -> title.startsWith("Topic"));
    assertThat(cluster.set(TOPICS, "{clicks: {}}").phases("kafka"))
        .map(Phase::title)
        .containsSubsequence("Topic settings", "Configure", "Start", "Topics", "Finish");
  }

  private KafkaTopics earlyTopics() {
    return cluster.resources("kafka", "node1").stream()
        .filter(KafkaTopics.class::isInstance)
        .map(KafkaTopics.class::cast)
        .findFirst()
        .orElseThrow();
  }
}
