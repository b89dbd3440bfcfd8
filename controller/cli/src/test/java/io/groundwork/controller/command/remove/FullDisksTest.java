package io.groundwork.controller.command.remove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RetentionLimit;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.resource.DiskReserve;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.SegmentsDeleted;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kafka.KafkaComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import io.groundwork.controller.report.ExitCodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The topic logs has filled the disks of all three brokers, which have stopped. */
class FullDisksTest {
  private static final String LOGS = "/var/lib/kafka";
  private static final String TOPIC = "/components/kafka/topics";
  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private final FakeTopicCluster kafka = new FakeTopicCluster();
  private final FakeTopicCluster.Topic logs = kafka.topic("logs").write(120, Duration.ofDays(2));
  private final FakeQueries hosts = this::answer;
  private final RecordingRun run = new RecordingRun(cluster, hosts);
  private final List<Resource> applied = new CopyOnWriteArrayList<>();

  private String uncleanTopic = "none";

  @BeforeEach
  void fillTheDisks() {
    cluster
        .hosts()
        .forEach(host -> cluster.facts(host).withoutListeners().mount("/dev/sdb", LOGS, "xfs", 0));
    run.hasDrift = true;
    run.onApply =
        (planned, phases) ->
            phases.get(0).resourcesByHost().getOrDefault("node1", List.of()).forEach(this::apply);
  }

  private void apply(Resource resource) {
    applied.add(resource);
    if (resource instanceof KafkaTopics change) {
      logs.own.putAll(change.topics().get(0).settings());
    }
  }

  private Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof NodeQuery.Clock) {
      return new Answer.Numeric(FakeTopicCluster.LAST_WRITE + Duration.ofDays(2).toMillis());
    }
    if (query instanceof NodeQuery.ExpiredBytes expired) {
      RetentionLimit limit = expired.limits().get("logs");
      return new Answer.Sizes(
          limit != null && (limit.bytes() == 0 || limit.sinceMillis() > FakeTopicCluster.LAST_WRITE)
              ? Map.of("logs", 1_000_000L)
              : Map.of());
    }
    if (query instanceof KafkaQuery.OfflineDirectories) {
      return new Answer.OfflineDirectories(
          Map.of(0, List.of(), 1, List.of(), 2, List.of()), Map.of());
    }
    if (query instanceof KafkaQuery.TopicValues) {
      return new ClusterAnswer.TopicValues(Map.of(uncleanTopic, "true"));
    }
    return query instanceof NodeQuery.Names
        ? new HostAnswer.Listings(Map.of(LOGS, List.of("logs-0", "orders-0")))
        : kafka.answer(host, query);
  }

  private Optional<Stage> relief() {
    return new KafkaComponent().relief(run, cluster.planContext());
  }

  private void free() {
    Objects.requireNonNull(relief().orElseThrow().steps()).run();
  }

  @Test
  void withoutAShorterRetentionOneIsAdvisedAndTheReserveStays() {
    assertThat(relief()).isEmpty();
    assertThat(run.events)
        .singleElement()
        .asString()
        .contains("topics.logs.retention: 1d", "remove --topic logs");
    assertThat(applied).isEmpty();
  }

  @Test
  void segmentsAreDeletedOnlyAfterTheClusterHasTheRetention() {
    cluster.set(TOPIC, "{logs: {retention: 1d, accept: [retention/1d]}}");
    free();
    assertThat(applied)
        .<Class<?>>map(Object::getClass)
        .containsSubsequence(
            DiskReserve.Released.class,
            KafkaTopics.class,
            Service.ServiceStopped.class,
            SegmentsDeleted.class,
            Service.ServiceRestarted.class,
            DiskReserve.class);
    assertThat(applied.get(0)).isEqualTo(new DiskReserve.Released(List.of(LOGS), 1));
  }

  @Test
  void aTopicThatTheClusterCompactsLosesNothing() {
    logs.own.put(TopicState.CLEANUP, "compact");
    cluster.set(TOPIC, "{logs: {retention: 1d, accept: [retention/1d]}}");
    free();
    assertThat(applied).noneMatch(SegmentsDeleted.class::isInstance);
  }

  @Test
  void theReserveIsNotSpentOnARetentionWithoutAccept() {
    cluster.set(TOPIC, "{logs: {retention: 1d}}");
    assertThatThrownBy(this::relief).hasMessageContaining("topics.logs.accept: [retention/1d]");
  }

  @Test
  void withoutAReserveTheRemovalOfTheTopicIsAdvised() {
    cluster.set(TOPIC, "{logs: {retention: 1d, accept: [retention/1d]}}");
    run.hasDrift = false;
    assertThatThrownBy(this::relief).hasMessageContainingAll("no reserve", "remove --topic logs");
  }

  @Test
  void aBrokerThatWaitsForARestoreIsNeitherFreedNorStarted() {
    cluster.set(TOPIC, "{logs: {retention: 1d, accept: [retention/1d]}}");
    cluster.facts("node1").file(new DataHold("kafka.service").paths().get(0), "");
    free();
    assertThat(applied)
        .noneMatch(SegmentsDeleted.class::isInstance)
        .doesNotContain(new Service.ServiceRestarted("kafka.service", 0));
  }

  @Test
  void aTopicThatIsReadOnTheOtherBrokersStays() {
    cluster
        .facts("node1")
        .listener(9092, "kafka.service")
        .mount("/dev/sdc", "/roomy", "xfs", 1L << 40);
    cluster.set("/hosts/node1/kafka/log_dirs", "[/roomy]");
    logs.readBy("search", 120, true);
    RunScenario scenario = scenario();
    scenario.run(new RemoveTopicOperation("logs", false, question -> true));
    assertThat(scenario.events.toString()).contains("members of search read it");
    assertThat(applied).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, true, 0", "true, true, 2", "false, false, 3"})
  void aTopicLeavesTheDisksOnlyWithConsent(boolean dryRun, boolean agrees, int exit) {
    RunScenario scenario = scenario();
    scenario.run(new RemoveTopicOperation("logs", dryRun, question -> agrees));

    assertThat(scenario.exit()).isEqualTo(exit);
    assertThat(applied).filteredOn(SegmentsDeleted.class::isInstance).hasSize(exit == 0 ? 3 : 0);
    assertThat(kafka.topics).hasSize(exit == 0 ? 0 : 1);
  }

  private RunScenario scenario() {
    RunScenario scenario = new RunScenario(cluster);
    scenario.exit = new ExitCodes(ExitCodes.WOULD_CHANGE);
    scenario.nodes.forEach((host, node) -> {
      node.answers = query -> answer(host, query);
      node.onApplied = applied::add;
    });
    return scenario;
  }

  @Test
  void aLowerDefaultFreesTheTopicsThatInheritIt() {
    cluster.set("/components/kafka/properties", "{log.retention.hours: 24}");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");

    free();

    assertThat(applied)
        .<Class<?>>map(Object::getClass)
        .containsSubsequence(
            DiskReserve.Released.class,
            Service.ServiceRestarted.class,
            SegmentsDeleted.class,
            DiskReserve.class)
        .doesNotContain(KafkaTopics.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"topic", "cluster", "compacted", "inventory"})
  void aLowerDefaultSparesATopicThatKeepsMore(String by) {
    cluster.set("/components/kafka/properties", "{log.retention.hours: 24}");
    cluster.set("/components/kafka/accept", "[log.retention.hours/24]");
    switch (by) {
      case "topic" -> logs.own.put(TopicState.RETENTION, "-1");
      case "cluster" -> logs.fromCluster.add(TopicState.RETENTION);
      case "compacted" -> logs.own.put(TopicState.CLEANUP, "compact");
      default -> cluster.set(TOPIC, "{logs: {retention: 30d}}");
    }

    relief().map(Stage::steps).ifPresent(Runnable::run);

    assertThat(applied).noneMatch(SegmentsDeleted.class::isInstance);
  }

  @Test
  void aBrokerThatStillServesStopsOnlyWhenTheFreedOneIsInSync() {
    List.of("node2", "node3").forEach(host -> cluster.facts(host).listener(9092, "kafka.service"));
    FakeTopicCluster.Topic orders = kafka.topic("orders");
    orders.inSync = List.of(1, 2);
    RunScenario scenario = scenario();
    List<String> questions = new ArrayList<>();

    scenario.run(new RemoveTopicOperation("logs", false, questions::add));

    assertThat(questions).singleElement().asString().doesNotContain("interrupt");
    assertThat(scenario.events.toString()).contains("too few other replicas of orders-0");
    assertThat(applied).filteredOn(SegmentsDeleted.class::isInstance).hasSize(1);

    orders.inSync = List.of(0, 1, 2);
    scenario = scenario();
    scenario.run(new RemoveTopicOperation("logs", false, question -> true));
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void aTopicThatNoOrderOfRestartsProtectsIsNamedInTheQuestion() {
    cluster.hosts().forEach(host -> cluster.facts(host).listener(9092, "kafka.service"));
    kafka.topic("orders");
    kafka.topic("strict").own.put(TopicState.MIN_IN_SYNC, "3");
    RunScenario scenario = scenario();
    List<String> questions = new ArrayList<>();

    scenario.run(new RemoveTopicOperation("logs", false, questions::add));

    assertThat(questions).singleElement().asString().contains("the restarts interrupt strict.");
    assertThat(scenario.exit()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"the quorum runs", "the quorum is down", "the inventory allows it"})
  void anUncleanElectionBesideAnAbsentBrokerNeedsALimit(String state) {
    uncleanTopic = "orders";
    if (state.equals("the quorum runs")) {
      startControllers();
    } else if (state.equals("the inventory allows it")) {
      cluster.set("/components/kafka/properties", "{unclean.leader.election.enable: true}");
    }

    assertThat(removeWithoutNode3())
        .contains("unclean.leader.election.enable is", "--limit node1,node2");
    assertThat(applied).doesNotContain(new Service.ServiceRestarted("kafka.service", 0));

    removeWithoutNode3("node1", "node2");
    assertThat(applied).filteredOn(SegmentsDeleted.class::isInstance).hasSize(2);
    assertThat(kafka.topics).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "logs"})
  void disksAreFreedBesideAnAbsentBrokerIfNoKeptTopicAllowsUncleanElections(String topic) {
    uncleanTopic = topic;

    removeWithoutNode3();

    assertThat(applied).filteredOn(SegmentsDeleted.class::isInstance).hasSize(2);
  }

  @Test
  void theQuestionNamesATopicThatHasStoredUncleanElections() {
    uncleanTopic = "orders";
    startControllers();
    List<String> questions = new ArrayList<>();

    scenario().run(new RemoveTopicOperation("logs", false, questions::add));

    assertThat(questions).singleElement().asString().contains("is in force for orders");
  }

  private void startControllers() {
    cluster.hosts().forEach(host -> cluster.facts(host).listener(9093, "kafka-controller.service"));
  }

  private String removeWithoutNode3(String... limit) {
    RunScenario scenario = scenario();
    scenario.nodes.get("node3").unreachable = "no route";
    scenario.limit = List.of(limit);
    scenario.run(new RemoveTopicOperation("logs", false, question -> true));
    return scenario.events.toString();
  }

  @Test
  void unknownGroupsDoNotKeepADiskFull() {
    cluster
        .facts("node1")
        .listener(9092, "kafka.service")
        .mount("/dev/sdc", "/roomy", "xfs", 1L << 40);
    cluster.set("/hosts/node1/kafka/log_dirs", "[/roomy]");
    kafka.groupGap = "no coordinator";
    RunScenario scenario = scenario();

    scenario.run(new RemoveTopicOperation("logs", false, question -> true));

    assertThat(scenario.events.toString()).contains("no coordinator");
    assertThat(scenario.exit()).isZero();
    assertThat(kafka.topics).isEmpty();
  }
}
