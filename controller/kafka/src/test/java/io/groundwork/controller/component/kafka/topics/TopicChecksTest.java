package io.groundwork.controller.component.kafka.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.KafkaAcceptances;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.topics.PropertyEffect;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** What a plan says about changes of topics. The topic clicks has 100 old messages and 20 new. */
class TopicChecksTest {
  private static final String TOPICS = "/components/kafka/topics";

  private PlanContextBuilder cluster = Kafka4Install.complete();
  private final FakeTopicCluster kafka = new FakeTopicCluster();
  private Findings findings = new Findings();

  @BeforeEach
  void fill() {
    kafka
        .topic("clicks")
        .write(100, Duration.ofDays(2))
        .write(20, Duration.ZERO)
        .readBy("billing", 70, false)
        .readBy("search", 120, true);
  }

  /** Returns the findings of a plan in which every listed topic has drift. */
  private List<Finding> plan(String topics) {
    return plan(topics, KafkaTopics.Part.values());
  }

  private List<Finding> plan(String topics, KafkaTopics.Part... drifting) {
    cluster.set(TOPICS, topics);
    Map<Resource, Drift> drifted = new HashMap<>();
    for (Resource resource : cluster.resources("kafka", "node1")) {
      if (resource instanceof KafkaTopics listed && List.of(drifting).contains(listed.part())) {
        drifted.put(
            resource,
            new Drift(
                listed.topics().stream()
                    .map(each -> new Difference(each.name(), "", "x"))
                    .toList()));
      }
    }
    findings = new Findings();
    PlanContextBuilder.component("kafka")
        .liveChecks(cluster.planContext())
        .run(
            LiveCheck.CHANGES,
            new LiveCheck.Changes(drifted, (name, each) -> true, kafka),
            findings);
    return findings.all();
  }

  private static String text(Finding finding) {
    return finding.level()
        + " "
        + finding.seen()
        + " | "
        + finding.why()
        + " | "
        + finding.action();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention: 24h                       | about 100 messages (100 kB); not yet read by billing (30) | retention/1d
          properties: {retention.bytes: 60000} | about 60 messages (60.0 kB); no group has them still to read | retention.bytes/60000
          cleanup: compact                     | up to 120 messages (120 kB); not yet read by billing (50) | cleanup/compact
          cleanup: [delete, compact]           | up to 120 messages (120 kB); not yet read by billing (50) | cleanup/compact+delete
          """)
  void aDeletionIsCountedAndRefusedUntilItsValueIsAccepted(
      String edit, String loss, String accept) {
    assertThat(plan("{clicks: {" + edit + "}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("ERROR clicks would lose " + loss)
        .endsWith("add to kafka.topics.clicks: accept: [" + accept + "]");
    assertThat(plan("{clicks: {" + edit + ", accept: [" + accept + "]}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("WARNING clicks would lose " + loss);
  }

  private static final List<String> LOSING_PROPERTIES =
      List.of(
          "delete.retention.ms | 1000 | would lose up to 120 messages (120 kB); not yet read by billing (50)",
          "min.compaction.lag.ms | 1000 | would lose up to 120 messages (120 kB); not yet read by billing (50)",
          "remote.storage.enable | false | would lose about 90 messages (90.0 kB); not yet read by billing (20)",
          "unclean.leader.election.enable | true | would lose the newest messages of its partitions without a leader (1)");

  @Test
  void eachPropertyThatDeletesByTheTableHasACase() {
    assertThat(PropertyEffect.rows(PropertyEffect.Scope.TOPIC).entrySet())
        .filteredOn(row -> row.getValue().trigger() != null)
        .map(Map.Entry::getKey)
        .containsExactlyInAnyOrderElementsOf(
            LOSING_PROPERTIES.stream().map(each -> each.split(" ", 2)[0]).toList());
  }

  @ParameterizedTest
  @FieldSource("LOSING_PROPERTIES")
  void aPropertyThatDeletesIsCountedAndRefusedUntilItsValueIsAccepted(String row) {
    String[] cells = row.split(" \\| ", -1);
    FakeTopicCluster.Topic clicks = kafka.topic("clicks").tiered(90);
    clicks.own.putAll(Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "604800000"));
    clicks.leader = cells[0].startsWith("unclean") ? -1 : 0;
    String edit = "properties: {" + cells[0] + ": " + cells[1] + "}";
    String accept = "accept: [" + cells[0] + "/" + cells[1] + "]";

    assertThat(plan("{clicks: {" + edit + "}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("ERROR clicks " + cells[2])
        .endsWith(accept);
    assertThat(plan("{clicks: {" + edit + ", " + accept + "}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("WARNING clicks " + cells[2]);
    assertThat(findings.losses()).singleElement().asString().contains("clicks");
    assertThat(cluster.validate().messagesWithPlace()).isEmpty();
  }

  @Test
  void aLongerLifeOfTombstonesCostsNothing() {
    kafka.topic("clicks").own.put("cleanup.policy", "compact");

    assertThat(plan("{clicks: {properties: {delete.retention.ms: 604800000}}}")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "local.retention.ms, remote.storage.enable: true",
    "delete.retention.ms, cleanup: compact"
  })
  void aPropertyThatDoesNotCountForTheTopicSaysSo(String property, String needed) {
    assertThat(plan("{clicks: {properties: {" + property + ": 1000}}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("WARNING clicks gets " + property + ", which has no effect")
        .contains("it counts only with " + needed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention: 1d                        | about 100 messages (100 kB)
          properties: {retention.bytes: 60000} | up to 90 messages (90.0 kB)
          properties: {retention.bytes: 15000} | up to 105 messages (105 kB)
          """)
  void theCountIncludesMessagesThatAreOnlyRemote(String edit, String loss) {
    kafka.topic("clicks").tiered(90);

    assertThat(FindingText.errors(plan("{clicks: {" + edit + "}}")))
        .map(Finding::seen)
        .singleElement()
        .asString()
        .startsWith("clicks would lose " + loss);
  }

  @Test
  void topicsGetTieringOnlyAfterTheBrokersThatGetItInTheSameRun() {
    cluster.set("/components/kafka/properties/remote.log.storage.system.enable", "true");
    String tiered = "{properties: {remote.storage.enable: true, local.retention.ms: 1000}}";

    assertThat(plan("{clicks: " + tiered + ", events: " + tiered + "}")).isEmpty();

    assertThat(kafka.queries)
        .filteredOn(TopicQuery.Validate.class::isInstance)
        .flatMap(query -> ((TopicQuery.Validate) query).changes())
        .map(TopicChange::settings)
        .containsExactly(
            Map.of("local.retention.ms", "1000"), Map.of("local.retention.ms", "1000"));
    WantedTopic clicks = cluster.resource(KafkaTopics.class, "kafka", "node1").topics().get(0);
    TopicState plain = new TopicState(List.of(), Map.of(), Map.of(), List.of());
    assertThat(clicks.changeBeforeRestarts(plain).settings())
        .containsOnlyKeys("local.retention.ms");
    assertThat(clicks.change(plain).settings()).containsKey("remote.storage.enable");
  }

  @Test
  void acceptingOneValueDoesNotAcceptTheNext() {
    assertThat(FindingText.errors(plan("{clicks: {retention: 1h, accept: [retention/1d]}}")))
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention: 1d                        | retention/24h         | retention/1d           | retention.ms 86400000
          properties: {retention.bytes: 60000} | retention.bytes/60000 | retention.bytes/60000  | retention.bytes 60000
          cleanup: [delete, compact]           | cleanup/delete+compact | cleanup/compact+delete | cleanup.policy compact,delete
          """)
  void anEntryThatHasBeenUsedAcceptsNoLaterLoss(
      String edit, String entry, String plain, String stored) {
    String record = "format=1\nused=clicks " + stored + " 1\nused=other " + stored + " 2";
    cluster.facts("node3").file(UsedAcceptances.REQUEST, record);

    assertThat(plan("{clicks: {" + edit + ", accept: [" + entry + "]}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("ERROR clicks would lose")
        .contains("has been used before")
        .endsWith("accept: [" + plain + "/2]");
    assertThat(FindingText.errors(plan("{clicks: {" + edit + ", accept: [" + entry + "/2]}}")))
        .isEmpty();
    assertThat(cluster.validate().messagesWithPlace()).isEmpty();
    assertThat(cluster.resources("kafka", "node1"))
        .filteredOn(KafkaAcceptances.class::isInstance)
        .map(each -> ((KafkaAcceptances) each).entries().get(0).key())
        .containsExactly("clicks " + stored + " 2", "clicks " + stored + " 2");
  }

  @Test
  void noEntryAcceptsALossWhileARecordOfUsedEntriesHasALaterFormat() {
    String topics = "{clicks: {retention: 1d, accept: [retention/1d]}}";
    assertThat(FindingText.errors(plan(topics))).isEmpty();

    cluster.facts("node3").file(UsedAcceptances.REQUEST, "format=2");

    assertThatThrownBy(() -> plan(topics)).hasMessageContainingAll("node3", "it has format 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cleanup: delete                                                       | after 7d
          cleanup: [compact, delete], retention: 30d                            | after 30d
          cleanup: delete, retention: forever, properties: {retention.bytes: 999999} | above 999999 bytes in a partition
          """)
  void aYoungCompactedTopicThatBeginsToDeleteIsAWarning(String edit, String limit) {
    kafka.topic("clicks").own.put("cleanup.policy", "compact");

    assertThat(plan("{clicks: {" + edit + "}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("WARNING clicks is compacted, and its keys will now expire " + limit + " |");
    assertThat(plan("{clicks: {cleanup: delete, retention: forever}}")).isEmpty();
  }

  @Test
  void aCompactedTopicThatBeginsToDeleteLosesWhatIsOlderThanItsRetention() {
    kafka
        .topic("clicks")
        .own
        .putAll(Map.of("cleanup.policy", "compact", "retention.ms", "3600000"));

    assertThat(plan("{clicks: {retention: 1m}}")).isEmpty();
    assertThat(plan("{clicks: {cleanup: delete}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("ERROR clicks would lose about 100 messages")
        .endsWith("[cleanup/delete]");
  }

  @Test
  void aChangeThatDeletesNothingNeedsNoAcceptance() {
    kafka.topic("empty");

    assertThat(plan("{clicks: {retention: 3d}, empty: {retention: 1s, cleanup: compact}}"))
        .isEmpty();
    assertThat(plan("{clicks: {retention: forever}}")).isEmpty();
  }

  @Test
  void theQuestionStatesEveryLoss() {
    kafka.topic("views").write(7, Duration.ofDays(2));
    plan("{clicks: {replicas: 3, retention: 3d}}");
    assertThat(findings.losses()).isEmpty();

    cluster.set("/components/kafka/properties/log.retention.hours", "24");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");
    plan("{clicks: {replicas: 2, min_in_sync: 1, retention: 1d, accept: [retention/1d]}}");
    assertThat(findings.losses())
        .containsExactly(
            "Kafka will delete messages of clicks (about 100 messages) for good.",
            "Topics get fewer replicas, and the other copies of their messages are deleted: clicks (from 3 to 2).",
            "Kafka will delete about 7 messages for good, by the brokers' new default: views (7).");
  }

  @Test
  void theQuestionStatesWhatAStoppedClusterMayLose() {
    cluster.set("/components/kafka/properties/log.retention.hours", "24");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    plan("{clicks: {replicas: 1, min_in_sync: 1}, orders: {replicas: 3}}");

    assertThat(String.join(" ", findings.losses()))
        .contains("deleted: clicks (to 1, if it has more).", "cannot be counted now");
  }

  @Test
  void theQuestionStatesWhatAnUnusedEntryMayDeleteInAStoppedCluster() {
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    plan("{clicks: {retention: 1d, accept: [retention/1d]}, orders: {retention: 1d}}");
    assertThat(findings.losses())
        .containsExactly("Kafka will delete messages of clicks (not counted) for good.");

    cluster
        .facts("node2")
        .file(UsedAcceptances.REQUEST, "format=1\nused=clicks retention.ms 86400000 1");
    plan("{clicks: {retention: 1d, accept: [retention/1d]}}");
    assertThat(findings.losses()).isEmpty();
  }

  @Test
  void everyBrokerRecordsTheUsedEntries() {
    plan("{clicks: {retention: 1d, accept: [retention/1d]}}");

    for (String host : cluster.hosts()) {
      assertThat(cluster.resources("kafka", host)).anyMatch(KafkaAcceptances.class::isInstance);
    }
  }

  @Test
  void aFailedMeasurementIsNamed() {
    kafka.failing = TopicQuery.Measure.class;

    assertThat(plan("{clicks: {retention: 1d}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .contains("cannot be checked now: clicks | timed out");
  }

  @ParameterizedTest
  @CsvSource({"'{clicks: {retention: 24h}}', 168", "'{}', 24"})
  void groupsThatKafkaDoesNotListAreNotTakenForNoReaders(String topics, String defaultHours) {
    kafka.topic("clicks").readers.clear();
    kafka.groupGap = "no coordinator";
    cluster.set("/components/kafka/properties/log.retention.hours", defaultHours);

    assertThat(plan(topics))
        .map(Finding::seen)
        .singleElement()
        .asString()
        .endsWith("(100 kB); unknown groups may have them still to read: no coordinator");
  }

  @Test
  void anAcceptedLowerDefaultIsAWarningWithTheFiguresOfTheTopicsThatInheritIt() {
    for (String name : List.of("own", "pinned", "stored")) {
      kafka.topic(name).write(5, Duration.ofDays(2));
    }
    kafka.topic("own").own.put("retention.ms", "-1");
    kafka.topic("stored").fromCluster.add("retention.ms");
    cluster.set("/components/kafka/properties/log.retention.hours", "24");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");

    assertThat(plan("{pinned: {retention: 7d}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith(
            "WARNING the brokers' new default would delete about 100 messages (100 kB); not yet read by billing (30)"
                + " | these topics have no setting of their own: clicks (100) |");
  }

  @Test
  void aLowerDefaultIsRefusedIfItWouldComeBeforeTheRetentionOfAListedTopic() {
    kafka.topic("set").own.put("retention.ms", "-1");
    kafka.topic("shorter");
    kafka.topic("larger");
    cluster.set("/components/kafka/properties/log.retention.hours", "24");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");
    String topics =
        "{clicks: {retention: 7d}, set: {retention: forever}, shorter: {retention: 1h}, larger: {partitions: 1}, new: {retention: 7d}}";

    assertThat(FindingText.errors(plan(topics))).isEmpty();
    assertThat(FindingText.errors(plan(topics, KafkaTopics.Part.ALL)))
        .map(Finding::seen)
        .containsExactly(
            "the brokers' new default could delete messages that kafka.topics keeps in clicks");
  }

  @Test
  void aLowerDefaultIsRefusedWhileTheRetentionOfAListedTopicCannotBeRead() {
    cluster.set("/components/kafka/properties/log.retention.hours", "24");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");
    kafka.failing = TopicQuery.Describe.class;
    assertThat(FindingText.errors(plan("{clicks: {retention: 7d}}", KafkaTopics.Part.ALL)))
        .map(Finding::why)
        .containsExactly("it is unknown whether they have these settings yet: timed out");

    assertThat(FindingText.errors(plan("{clicks: {replicas: 3}}", KafkaTopics.Part.ALL))).isEmpty();
  }

  @Test
  void aHigherMinimumWaitsForTheReplicasThatAnInterruptedRunIsAdding() {
    kafka.topic("clicks").inSync = List.of(0);
    kafka.topic("clicks").own.put("min.insync.replicas", "1");
    String topics = "{clicks: {replicas: 3, min_in_sync: 2}}";
    assertThat(FindingText.errors(plan(topics))).hasSize(1);

    kafka.topic("clicks").adding = List.of(1, 2);
    assertThat(plan(topics)).isEmpty();
  }

  @Test
  void morePartitionsAreAWarningUnlessTheTopicIsCompacted() {
    assertThat(plan("{clicks: {partitions: 4}}"))
        .map(TopicChecksTest::text)
        .singleElement()
        .asString()
        .startsWith("WARNING clicks goes from 1 to 4 partitions | this cannot be undone");
    kafka.topic("clicks").own.put("cleanup.policy", "compact");
    assertThat(FindingText.errors(plan("{clicks: {partitions: 4}}"))).hasSize(1);
    assertThat(FindingText.errors(plan("{clicks: {partitions: 4, accept: [partitions/4]}}")))
        .isEmpty();
  }

  @Test
  void aHigherMinimumNeedsItsReplicasInSyncNow() {
    assertThat(plan("{clicks: {min_in_sync: 3}}"))
        .map(Finding::seen)
        .containsExactly("unprotected, with no more replicas than min_in_sync: clicks");
    kafka.topic("clicks").inSync = List.of(0, 1);
    assertThat(FindingText.errors(plan("{clicks: {min_in_sync: 3}}")))
        .map(Finding::seen)
        .containsExactly("clicks would need 3 in-sync replicas (ISR), but a partition has 2");
  }

  @Test
  void whatKafkaRejectsIsAnError() {
    kafka.rejections.put("a.b", "collides with a_b");

    assertThat(FindingText.errors(plan("{a.b: {}}")))
        .map(Finding::seen)
        .containsExactly("a.b is rejected by Kafka: collides with a_b");
  }

  @Test
  void theTopicsOfANewClusterAreComparedWithItsDefaults() {
    cluster =
        PlanContextBuilder.kafka4()
            .set(
                "/components/kafka/properties",
                "{default.replication.factor: 2, min.insync.replicas: 2}");

    assertThat(plan("{a: {min_in_sync: 3}, b: {replicas: 1}, c: {replicas: 3}}"))
        .map(finding -> finding.level() + " " + finding.seen())
        .containsExactly(
            "ERROR min_in_sync is above the 2 replicas that new topics get by default: a",
            "WARNING fewer replicas than the brokers' min.insync.replicas of 2: b");
    assertThat(kafka.queries).isEmpty();
  }

  @Test
  void theGateWaitsForListedTopicsAndCountsTheOthers() {
    kafka.topic("other").inSync = List.of(0);
    Gate gate =
        cluster.set(TOPICS, "{clicks: {}}").gates("kafka").stream()
            .filter(each -> each.name().equals("topics ready"))
            .findFirst()
            .orElseThrow();

    assertThat(gate.check(kafka))
        .isEqualTo(new Verdict.Pass("1 listed topic in sync; not in the inventory: 1 (other)"));
    kafka.topic("clicks").inSync = List.of(0);
    assertThat(gate.check(kafka).why()).endsWith("not in sync: clicks-0");
  }

  @Test
  void topicsAreNotAskedForWhileZooKeeperHasNoMajority() {
    cluster = PlanContextBuilder.threeNodes();
    for (String host : cluster.hosts()) {
      cluster
          .facts(host)
          .listener(9092, "kafka.service")
          .file(
              ServiceStartRecord.copyPath(
                  "zookeeper.service", "/etc/systemd/system/zookeeper.service"),
              "[Service]\n");
    }
    cluster.facts("node1").listener(2181, "zookeeper.service");

    assertThat(plan("{clicks: {retention: 1d}}"))
        .map(TopicChecksTest::text)
        .anyMatch(
            text -> text.contains("cannot be checked now: clicks | no majority of ZooKeeper runs"));
    assertThat(cluster.resource(KafkaTopics.class, "kafka", "node1").route())
        .isEqualTo(KafkaTopics.Route.WITHOUT_ZOOKEEPER);

    cluster.facts("node2").listener(2181, "zookeeper.service");

    assertThat(plan("{clicks: {retention: 1d}}"))
        .map(TopicChecksTest::text)
        .anyMatch(text -> text.contains("clicks would lose"));
    assertThat(cluster.resource(KafkaTopics.class, "kafka", "node1").route())
        .isEqualTo(KafkaTopics.Route.ANY_BROKER);
  }
}
