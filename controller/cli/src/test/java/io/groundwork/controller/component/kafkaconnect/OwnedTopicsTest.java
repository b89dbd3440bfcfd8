package io.groundwork.controller.component.kafkaconnect;

import static io.groundwork.controller.component.kafkaconnect.InstalledConnect.CONNECTORS;
import static io.groundwork.controller.component.kafkaconnect.InstalledConnect.MIRRORS;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.controller.command.remove.RemoveTopicOperation;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.ownership.OwnershipGuard;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.Event;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neither remove --topic nor a retention takes a topic that Connect or a mirror needs. */
class OwnedTopicsTest {
  private static final String HISTORY =
      "{class: MySql, properties: {schema.history.internal.kafka.topic: history}}";
  private static final String TOPICS = "/components/kafka/topics";

  private final InstalledConnect cluster = new InstalledConnect();

  @BeforeEach
  void install() {
    cluster.hosts.set(CONNECTORS + "/shop", HISTORY);
    cluster.mirror("topics: ['*']");
    cluster.install().kafka.topic("history");
  }

  private void drop(String what) {
    switch (what) {
      case "lines" -> cluster.hosts.remove(CONNECTORS).remove(MIRRORS);
      case "role" -> cluster.dropRole();
      case "hosts" -> cluster.dropHosts();
      case "stopped-role" -> {
        cluster.stopWorkers();
        cluster.dropRole();
      }
      case "stopped-hosts" -> {
        cluster.stopWorkers();
        cluster.dropHosts();
      }
      default -> assertThat(what).isEqualTo("nothing");
    }
  }

  /** Returns the refusal; empty if the topic was deleted. */
  private String remove(String topic) {
    RunScenario scenario = cluster.scenario();
    scenario.run(new RemoveTopicOperation(topic, false, UserConsent.GIVEN));
    boolean stays = cluster.kafka.topics.containsKey(topic);
    assertThat(scenario.exit()).isEqualTo(stays ? 3 : 0);
    return stays ? scenario.events(Event.Failed.class).toString() : "";
  }

  @ParameterizedTest
  @CsvSource({"nothing", "lines", "role", "hosts", "stopped-role", "stopped-hosts"})
  void theStateOfAMirrorAndOfAConnectorStaysWhateverTheFileLacks(String dropped) {
    drop(dropped);

    for (String topic :
        List.of(
            "groundwork-mirrors.internal",
            "mm2-offset-syncs.prod.internal",
            "prod.checkpoints.internal")) {
      assertThat(remove(topic)).contains("the mirror prod keeps its state", "remove --mirror prod");
    }
    assertThat(remove("orders")).contains("the mirror prod keeps a copy");
    assertThat(remove("history")).contains("the connector shop keeps its schema history");
  }

  @ParameterizedTest
  @CsvSource({"nothing", "role", "hosts", "stopped-role"})
  void theTopicsOfTheWorkersStayWhileAHostOrTheGroupShowsOne(String dropped) {
    drop(dropped);

    assertThat(remove("groundwork-connect-offsets"))
        .contains("the offsets of the source connectors");
  }

  @Test
  void withoutWorkersDeletingTheirSettingsFreesTheRest() {
    drop("stopped-hosts");

    assertThat(remove("history")).contains("remove --topic groundwork-connect-configs");
    assertThat(remove("groundwork-connect-configs")).isEmpty();
    assertThat(remove("history")).isEmpty();
    assertThat(remove("groundwork-mirrors.internal")).isEmpty();
  }

  @Test
  void aConnectorOwnsItsTopicUntilAnEditOfItIsInstalled() {
    cluster.hosts.set(CONNECTORS + "/shop", HISTORY.replace("topic: history", "topic: older"));
    assertThat(remove("history")).contains("the connector shop keeps its schema history");

    cluster.install();
    assertThat(remove("history")).isEmpty();
  }

  @Test
  void aRecordCountsWithoutItsConnectors() {
    drop("lines");
    cluster.stored.clear();

    assertThat(remove("groundwork-mirrors.internal")).contains("remove --mirror prod");
    cluster.mirrors.clear();
    assertThat(remove("groundwork-mirrors.internal")).isEmpty();
  }

  @Test
  void aCopyIsFreeOnceItsExclusionIsInstalledAndAStarClaimsNoLocalTopic() {
    cluster.kafka.topic("local");
    cluster.mirror("topics: ['*'], exclude: [orders]");

    assertThat(remove("local")).isEmpty();
    assertThat(remove("orders")).contains("run install");
    cluster.install();
    assertThat(remove("orders")).isEmpty();
  }

  @Test
  void unreadableOwnersKeepOnlyAnInternalTopic() {
    drop("role");
    cluster.failing = MirrorQuery.ReadConfigTopic.class;
    cluster.kafka.topic("junk");

    assertThat(remove("groundwork-mirrors.internal")).contains("it is unknown", "timed out");
    assertThat(remove("junk")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing | groundwork-mirrors.internal | {cleanup: [delete], accept: [cleanup/delete]}
          lines   | prod.checkpoints.internal   | {cleanup: [compact, delete], retention: 1h}
          role    | groundwork-connect-offsets  | {cleanup: [delete], accept: [cleanup/delete]}
          hosts   | groundwork-mirrors.internal | {properties: {compression.type: zstd}}
          lines   | history                     | {retention: 1d, accept: [retention/1d]}
          nothing | history                     | {properties: {retention.bytes: 1000}}
          """)
  void noEntryOfKafkaTopicsShortensThem(String dropped, String topic, String entry) {
    drop(dropped);
    cluster.hosts.set(TOPICS + "/" + topic, entry);

    assertThat(cluster.reviewBrokers())
        .singleElement()
        .asString()
        .startsWith("ERROR · the settings of " + topic + " in kafka.topics could lose");
  }

  @Test
  void replicasAndTheRetentionOfACopyAreTheInventorysChoice() {
    cluster.hosts.set(
        TOPICS,
        "{groundwork-mirrors.internal: {replicas: 2}, history: {retention: forever}, orders: {retention: 1d}}");

    assertThat(cluster.reviewBrokers()).isEmpty();
    assertThat(TopicSettings.of(cluster.hosts.inventory()).get(MirrorRecord.TOPIC).cleanup())
        .containsExactly(TopicSettings.Cleanup.COMPACT);
  }

  @Test
  void afterAStopAGatePrecedesTheChangeOfTheTopics() {
    drop("lines");
    cluster.stop();
    cluster.hosts.set(TOPICS + "/history", "{retention: 1d}");

    assertThat(cluster.reviewBrokers()).isEmpty();
    List<Phase> phases = cluster.hosts.phases("kafka");
    assertThat(phases).map(Phase::title).containsSubsequence("Start", "Review", "Topics");
    assertThat(cluster.hosts.gates("kafka"))
        .filteredOn(OwnershipGuard.class::isInstance)
        .map(gate -> gate.check(cluster))
        .singleElement()
        .isInstanceOf(Verdict.Never.class);
  }

  @Test
  void aLowerDefaultDoesNotReachThem() {
    cluster.kafka.topics.forEach((name, topic) ->
        topic.own.put("cleanup.policy", name.equals("history") ? "delete" : "compact"));
    cluster.hosts.set("/components/kafka/properties", "{log.retention.hours: 1}");
    cluster.hosts.set("/components/kafka/accept", "[log.retention.hours/1]");

    assertThat(cluster.reviewBrokers())
        .singleElement()
        .asString()
        .startsWith("ERROR · the brokers' new default would delete messages of history");
    cluster.hosts.set(TOPICS + "/history", "{retention: forever}");
    assertThat(cluster.reviewBrokers()).isEmpty();
  }

  @Test
  void afterAStopAGatePrecedesTheLowerDefault() {
    cluster.stop();
    cluster.hosts.set("/components/kafka/properties", "{log.retention.ms: 3600000}");

    assertThat(cluster.hosts.phases("kafka"))
        .map(Phase::title)
        .containsSubsequence("Start", "Review", "Lower retention");
    assertThat(cluster.hosts.gates("kafka"))
        .filteredOn(OwnershipGuard.class::isInstance)
        .map(gate -> gate.check(cluster).why())
        .singleElement()
        .asString()
        .contains("the brokers' new default would delete messages of history");
  }

  @Test
  void aChangeThatConcernsNoOwnerAsksNothing() {
    assertThat(cluster.reviewBrokers()).isEmpty();
    assertThat(cluster.queries).isEmpty();
    assertThat(cluster.hosts.gates("kafka")).noneMatch(DeferredCheck.class::isInstance);
  }

  @ParameterizedTest
  @CsvSource({"nothing", "stopped-hosts"})
  void aCopyThatTheStarHasSelectedSinceTheLastEditStays(String dropped) {
    drop(dropped);
    List.of("clicks", "local").forEach(cluster.kafka::topic);
    cluster.copied.add("clicks");

    assertThat(remove("clicks")).contains("the mirror prod keeps a copy");
    assertThat(remove("local")).isEmpty();
  }
}
