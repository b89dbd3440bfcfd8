package io.groundwork.controller.component.kafka.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAcceptances;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.gate.LiveVerification;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Lowers the brokers' default. The topic clicks inherits it, and has 300 messages of last month.
 */
class RetentionChangeTest {

  private static final String PROPERTIES = "/components/kafka/properties";
  private static final String TOPICS = "/components/kafka/topics";
  private static final String YEAR = "{log.retention.hours: 8760}";

  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();
  private final FakeTopicCluster kafka = new FakeTopicCluster();

  private void edit(String from, String to) {
    cluster.set(PROPERTIES, from);
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    cluster.set(PROPERTIES, to);
    kafka.topic("clicks").write(300, Duration.ofDays(30));
  }

  private void accept(String entry) {
    cluster.set("/components/kafka/accept", "[" + entry + "]");
  }

  private List<String> review() {
    Findings findings = new Findings();
    PlanContextBuilder.component("kafka")
        .liveChecks(cluster.planContext())
        .run(
            LiveCheck.CHANGES,
            new LiveCheck.Changes(Map.of(), (name, each) -> true, kafka),
            findings);
    return findings.all().stream().map(RetentionChangeTest::text).toList();
  }

  private static String text(Finding each) {
    return each.level() + " " + each.seen() + " | " + each.why() + " | " + each.action();
  }

  private Gate gate() {
    return cluster.gates("kafka").stream()
        .filter(TopicsSpared.class::isInstance)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the gate, and the retention lines that are written on a host, in their order. */
  private List<String> order(String host) {
    return cluster.phases("kafka").stream().flatMap(each -> steps(each, host).stream()).toList();
  }

  private static List<String> steps(Phase phase, String host) {
    if (phase.gates().stream().anyMatch(TopicsSpared.class::isInstance)) {
      return List.of("gate");
    }
    return phase.resourcesByHost().getOrDefault(host, List.of()).stream()
        .filter(each -> each instanceof File file && file.path().equals(Broker.PROPERTIES))
        .map(each -> Kafka4Install.lines(((File) each).content(), "log.retention."))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log.retention.hours: 8760                      | num.partitions: 1       | log.retention.hours: 8760     | log.retention.hours: 168
          log.retention.ms: -1                           | num.partitions: 1       | log.retention.ms: -1          | log.retention.hours: 168
          log.retention.ms: -1, log.retention.hours: 24  | log.retention.hours: 24 | log.retention.ms: -1          | log.retention.ms: 86400000
          log.retention.minutes: 99999, log.retention.hours: 1 | log.retention.hours: 1 | log.retention.minutes: 99999 | log.retention.minutes: 60
          log.cleanup.policy: compact                    | num.partitions: 1       | log.cleanup.policy: compact   | log.cleanup.policy: delete
          log.retention.hours: 8760                      | log.retention.bytes: 999999999 | log.retention.hours: 8760 | log.retention.hours: 168
          """)
  void aMissingLineIsRefusedWithTheCountsUntilItsValueIsWrittenAndAccepted(
      String from, String to, String restored, String written) {
    edit("{" + from + "}", "{" + to + "}");
    accept("log.retention.bytes/999999999");
    assertThat(review())
        .singleElement()
        .asString()
        .startsWith("ERROR the brokers' new default would delete about 300 messages (300 kB)")
        .contains("missing in the inventory", "clicks (300)")
        .contains("put " + restored + " back", "write " + written + " under")
        .endsWith("accept: [" + written.replace(": ", "/") + "]");
    assertThat(gate().check(kafka)).isInstanceOf(Verdict.Never.class);

    cluster.set(PROPERTIES, "{" + to + ", " + written + "}");
    accept(written.replace(": ", "/") + ", log.retention.bytes/999999999");
    assertThat(review())
        .singleElement()
        .asString()
        .startsWith("WARNING the brokers' new default would delete about 300 messages");
    assertThat(cluster.gates("kafka")).noneMatch(TopicsSpared.class::isInstance);
  }

  @ParameterizedTest
  @CsvSource({
    "log.retention.hours: 24, log.retention.hours/24",
    "log.retention.hours: '+24', log.retention.hours/changed",
    "log.retention.minutes: 1, log.retention.minutes/1",
    "log.retention.ms: 5, log.retention.ms/5"
  })
  void aWrittenValueIsRefusedInAnyUnitUntilItIsAccepted(String line, String entry) {
    edit("{log.retention.ms: -1}", "{" + line + "}");

    assertThat(review())
        .singleElement()
        .asString()
        .startsWith("ERROR")
        .contains("clicks (300)")
        .endsWith("To give them up, add to kafka: accept: [" + entry + "]");
    assertThat(gate().check(kafka)).isInstanceOf(Verdict.Never.class);

    accept(entry);
    assertThat(cluster.validate("kafka").messages()).noneMatch(each -> each.contains(entry));
    assertThat(review()).singleElement().asString().startsWith("WARNING").contains("clicks (300)");
  }

  @Test
  void anEntryThatWasUsedDeletesNothingASecondTime() {
    edit(YEAR, "{log.retention.hours: 1}");
    accept("log.retention.hours/1");
    KafkaAcceptances record = cluster.resource(KafkaAcceptances.class, "kafka", "node1");
    cluster
        .facts("node2")
        .file(
            KafkaAcceptances.path(Broker.UNIT),
            KafkaAcceptances.text(Set.of(record.entries().getFirst().key())));

    assertThat(review()).singleElement().asString().endsWith("[log.retention.hours/1/2]");

    new Kafka4Install(cluster).start("kafka", "node1");
    assertThat(review()).singleElement().asString().startsWith("WARNING");
  }

  @Test
  void aMissingLinePassesIfNoMessageWouldGo() {
    edit(YEAR, "{}");
    kafka.topic("clicks").own.put("retention.ms", "-1");
    kafka.topic("young").write(5, Duration.ofHours(1));

    assertThat(review()).isEmpty();
    assertThat(gate().check(kafka)).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aTopicThatDeletesInheritsTheRetentionOfBrokersThatCompact() {
    edit(
        "{log.cleanup.policy: compact, log.retention.hours: 8760}",
        "{log.cleanup.policy: compact}");
    assertThat(review()).isEmpty();

    kafka.topic("clicks").own.put("cleanup.policy", "delete");
    assertThat(review()).singleElement().asString().startsWith("ERROR").contains("clicks (300)");
  }

  @Test
  void aMissingLineIsRefusedWhileRunningBrokersCannotCount() {
    edit(YEAR, "{}");
    kafka.failing = TopicQuery.Measure.class;

    assertThat(review()).singleElement().asString().startsWith("ERROR").contains("timed out");
    assertThat(gate().check(kafka)).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void aReinstalledBrokerIsComparedWithTheOthers() {
    edit("{}", "{}");
    cluster.reinstall("node3");
    assertThat(review()).isEmpty();

    cluster.set("/hosts/node3/kafka/properties", "{log.retention.hours: 1}");
    cluster.set(TOPICS, "{clicks: {retention: forever}}");
    assertThat(review()).anyMatch(each -> each.matches("ERROR .* keeps in clicks .*"));
    assertThat(order("node3")).containsExactly("gate", "log.retention.hours=1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "retention: forever | retention.ms | -1",
        "cleanup: compact | cleanup.policy | compact"
      })
  void theGateWaitsForTheSettingsOfAListedTopic(String listed, String setting, String value) {
    edit(YEAR, "{log.retention.hours: 1}");
    accept("log.retention.hours/1");
    cluster.set(TOPICS, "{clicks: {" + listed + "}}");
    assertThat(order("node3")).containsExactly("gate", "log.retention.hours=1");
    assertThat(gate().check(kafka).why()).contains("without their settings", "clicks");

    kafka.topic("clicks").own.put(setting, value);
    assertThat(gate().check(kafka)).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aStoppedClusterStartsWithItsFormerPolicyFirst() {
    edit(YEAR, "{log.retention.ms: 5000}");
    cluster.set(TOPICS, "{clicks: {retention: forever}}");
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());

    assertThat(review()).singleElement().asString().startsWith("WARNING");
    for (String host : cluster.hosts()) {
      assertThat(order(host))
          .containsExactly("log.retention.hours=8760", "gate", "log.retention.ms=5000");
    }
  }

  @Test
  void aStoppedClusterWithAMissingLineIsCountedOnceItRuns() {
    edit(YEAR, "{}");
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());

    assertThat(review()).singleElement().asString().contains("with their former retention");
    assertThat(order("node2")).containsExactly("log.retention.hours=8760", "gate", "");
    assertThat(gate().check(kafka).why())
        .contains("about 300 messages", "write log.retention.hours: 168");
  }

  @Test
  void aStoppedClusterWithNothingToSpareStartsOnce() {
    edit(YEAR, "{log.retention.hours: 1}");
    accept("log.retention.hours/1");
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());

    assertThat(order("node1")).containsExactly("log.retention.hours=1");
    assertThat(review()).singleElement().asString().startsWith("WARNING").contains("be counted");
  }

  @Test
  void aStoppedBrokerStartsWithItsFormerPolicyAndTopicsChangeThroughTheOthers() {
    edit(YEAR, "{log.retention.hours: 1}");
    accept("log.retention.hours/1");
    cluster.set(TOPICS, "{clicks: {retention: forever}}").facts("node1").withoutListeners();

    assertThat(order("node1"))
        .containsExactly("log.retention.hours=8760", "gate", "log.retention.hours=1");
    assertThat(cluster.resource(KafkaTopics.class, "kafka", "node1").route())
        .isEqualTo(KafkaTopics.Route.ANY_BROKER);
  }

  @Test
  void afterAKilledRunTheBrokersThatAreLeftStillWaitForTheGate() {
    edit(YEAR, "{}");
    new Kafka4Install(cluster).start("kafka", "node1");

    assertThat(review()).singleElement().asString().startsWith("ERROR");
    assertThat(order("node2")).containsExactly("gate", "");
  }

  @Test
  @Timeout(60)
  void aBrokerThatStopsAfterThePlanGetsNoFileWhileTheGateIsClosed() {
    edit(YEAR, "{log.retention.hours: 1}");
    accept("log.retention.hours/1");
    cluster.set(TOPICS, "{clicks: {retention: forever}}");
    RunScenario scenario = scenario();
    for (String host : cluster.hosts()) {
      scenario.nodes.get(host).differs(cluster.file(Broker.PROPERTIES, "kafka", host), "content");
    }
    scenario.nodes.get("node3").differs(RunScenario.service("kafka"), "running");

    scenario.run(context -> {
      PlanContext planned =
          new ClusterReader(context).forChange(Access.CHANGE, Absence.NO_CHANGE).hosts();
      context.sessionPool().allowChanges();
      new StageRunner(context).finish(new Planner(context).plan(planned));
    });

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.events(Event.GateChecked.class))
        .map(Event.GateChecked::gate)
        .containsExactly(gate().name());
    assertThat(scenario.journal.of("apply")).isEmpty();
  }

  @Test
  void aRunThatChangesNothingDoesNotAskTheGate() {
    edit(YEAR, "{}");
    Phase guard = new Phase("kafka", "Guard", Map.of()).withGates(List.of(gate()));

    scenario()
        .run(context ->
            assertThat(
                    new LiveVerification(new GateRunner(context))
                        .checkReadOnly(new PhaseList(List.of(guard))))
                .isEmpty());
    assertThat(kafka.queries).isEmpty();
  }

  private RunScenario scenario() {
    RunScenario scenario = new RunScenario(cluster);
    scenario.only = List.of("kafka");
    scenario.nodes.forEach((host, node) -> node.answers = query -> kafka.answer(host, query));
    return scenario;
  }
}
