package io.groundwork.controller.component.kafka.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.Answer.Setting.Source;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.KafkaLiveChecks;
import io.groundwork.controller.component.kafka.broker.StoredSettings;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares what a cluster of Kafka 3.9 has stored with the release that it will run. */
class StoredSettingsTest {
  private final SimulatedMigration lab = new SimulatedMigration();
  private final FakeTopicCluster kafka = new FakeTopicCluster();
  private final List<Setting> ofBrokers = new ArrayList<>();

  private List<Finding> findings() {
    Findings findings = new Findings();
    PlanContext planContext = lab.cluster.planContext();
    StoredSettings.check(
        planContext,
        Brokers.of(planContext).orElseThrow(),
        (host, query) ->
            query instanceof KafkaQuery.Settings
                ? new Answer.Settings(Map.of(0, ofBrokers, 1, defaults()), Map.of())
                : kafka.answer(host, query),
        findings);
    return findings.all();
  }

  private List<Setting> defaults() {
    return ofBrokers.stream().filter(each -> each.source() == Source.CLUSTER).toList();
  }

  private List<String> lines() {
    return findings().stream().map(each -> each.level() + " " + each.seen()).toList();
  }

  private void upgrade() {
    lab.install("migrating", "kraft").version("4.4.0");
  }

  @Test
  void anUpgradeIsRefusedWithEachTopicThatItRejectsAndNamesWhatItDrops() {
    kafka.topic("small").own.put("segment.bytes", "65536");
    kafka.topic("tiny").own.put("segment.bytes", "100");
    kafka.topic("fine").own.putAll(Map.of("segment.bytes", "1048576", "retention.ms", "-1"));
    kafka.topic("old").own.put("message.format.version", "2.8-IV1");
    upgrade();

    assertThat(lines())
        .containsExactly(
            "ERROR Kafka 4.4 rejects segment.bytes of the topics small (65536), tiny (100)",
            "WARNING Kafka 4.4 drops message.format.version of the topic old");
  }

  @Test
  void theFirstEditOfAMigrationIsComparedWithKafka4() {
    kafka.topic("small").own.put("segment.bytes", "65536");
    lab.want("migrating");

    assertThat(lines())
        .containsExactly("ERROR Kafka 4.0 rejects segment.bytes of the topic small (65536)");
  }

  @Test
  void theAdvisedEditIsValidAndEndsTheRefusal() {
    kafka.topic("small").own.put("segment.bytes", "65536");
    upgrade();
    String advice = findings().get(0).action();

    lab.cluster.set(
        "/components/kafka/topics",
        advice.replaceAll(".*kafka.topics: (.*})\\. Or .*", "$1").replace("VALUE", "1048576"));

    assertThat(lab.cluster.validate().messagesWithPlace()).noneMatch(m -> m.contains("topics"));
    assertThat(findings()).isEmpty();
  }

  @Test
  void aValidValueOfTheInventoryDoesNotExcuseARunThatChangesNoTopics() {
    kafka.topic("small").own.put("segment.bytes", "65536");
    upgrade();
    lab.cluster.set("/components/kafka/topics", "{small: {properties: {segment.bytes: 1048576}}}");

    assertThat(withoutChangesOfTopics())
        .containsExactly(
            "ERROR Kafka 4.4 rejects a setting of the topic small (segment.bytes=65536)");
  }

  @Test
  void aRunThatChangesNoTopicsPassesOnceTheyHaveValidValues() {
    kafka.topic("small").own.put("segment.bytes", "1048576");
    upgrade();
    lab.cluster.set("/components/kafka/topics", "{small: {properties: {segment.bytes: 1048576}}}");

    assertThat(withoutChangesOfTopics()).isEmpty();
  }

  private List<String> withoutChangesOfTopics() {
    Findings findings = new Findings();
    new KafkaLiveChecks(lab.cluster.planContext(), "kafka")
        .run(
            LiveCheck.CHANGES,
            new LiveCheck.Changes(Map.of(), (name, each) -> true, kafka::answer),
            findings);
    return findings.all().stream().map(each -> each.level() + " " + each.seen()).toList();
  }

  @Test
  void kafkasOwnTopicsAreComparedButCannotGetSettingsFromTheInventory() {
    kafka.topic("__consumer_offsets").own.put("segment.bytes", "65536");
    upgrade();

    assertThat(findings())
        .map(Finding::action)
        .containsExactly(
            "Remove the setting: kafka-configs.sh --alter --entity-type topics --entity-name __consumer_offsets --delete-config segment.bytes");
  }

  @Test
  void valuesOfOneBrokerAndOfAllAreCompared() {
    ofBrokers.add(new Setting("log.segment.bytes", "65536", Source.CLUSTER));
    ofBrokers.add(new Setting("log.message.downconversion.enable", "false", Source.NODE));
    ofBrokers.add(new Setting("min.insync.replicas", "1", Source.NODE));
    ofBrokers.add(new Setting("listener.name.a.ssl.key.password", null, Source.NODE));
    ofBrokers.add(new Setting("leader.replication.throttled.rate", "1000", Source.NODE));
    ofBrokers.add(new Setting("zookeeper.connect", "zk:2181", Source.START));
    upgrade();

    assertThat(lines())
        .containsExactly(
            "ERROR Kafka 4.4 rejects log.segment.bytes=65536, which is stored for all brokers",
            "WARNING Kafka 4.4 drops log.message.downconversion.enable of broker 0",
            "WARNING Kafka 4.4 drops min.insync.replicas of broker 0 when its features are raised");
  }

  @Test
  void aFailedReadDoesNotLetAMajorUpgradePass() {
    kafka.failing = TopicQuery.Describe.class;
    upgrade();

    assertThat(findings()).map(Finding::level).containsExactly(Level.ERROR);
  }

  @Test
  void aRunThatKeepsTheReleaseAsksNothing() {
    kafka.topic("small").own.put("segment.bytes", "65536");
    lab.version("3.9.3");

    assertThat(findings()).isEmpty();
    assertThat(kafka.queries).isEmpty();
  }
}
