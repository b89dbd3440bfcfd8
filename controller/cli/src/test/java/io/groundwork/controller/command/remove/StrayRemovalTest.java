package io.groundwork.controller.command.remove;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.UnservedReplica;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.StrayReplicasDeleted;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.KafkaComponent;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.topics.StrayReplicas;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import io.groundwork.controller.report.ExitCodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The topic logs was deleted while the broker on node2 was down with a full disk. */
class StrayRemovalTest {
  private static final String DISK = "/var/lib/kafka";
  private static final String STRAY = "logs-0.0123456789abcdef0123456789abcdef-stray";
  private static final UnservedReplica.Topic LOGS = new UnservedReplica.Topic("logs", "logs-id");
  private static final Resource START = new Service.ServiceRestarted("kafka.service", 0);

  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private final FakeTopicCluster kafka = new FakeTopicCluster();
  private final List<Resource> applied = new CopyOnWriteArrayList<>();
  private final List<String> liveIds = new ArrayList<>(List.of("orders-id"));
  private String liveTopic = "orders";
  private String name = "logs-0";
  private long ordersBytes = 1000;
  private long readableOffset = 50;
  private long freeAfterwards = 1 << 30;
  private boolean hasQuorum = true;
  private String events = "";

  @BeforeEach
  void fillTheDisk() {
    kafka.topic("orders");
    cluster.facts("node2").withoutListeners().mount("/dev/sdb", DISK, "ext4", 0);
  }

  private List<UnservedReplica> replicas() {
    return List.of(
        new UnservedReplica(DISK, name, LOGS, 0, 5_000_000),
        new UnservedReplica(
            DISK,
            liveTopic + "-0",
            new UnservedReplica.Topic(liveTopic, "orders-id"),
            0,
            ordersBytes));
  }

  private Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof KafkaQuery.Quorum) {
      boolean isStarted =
          applied.contains(new Service.ServiceRestarted("kafka-controller.service", 0));
      return new Answer.Quorum(hasQuorum || isStarted ? 3000 : -1, List.of(), List.of(), 50);
    }
    if (query instanceof NodeQuery.ExpiredBytes asked) {
      Map<String, Long> sizes =
          new HashMap<>(Map.of(liveTopic, ordersBytes, name.replace("-0", ""), 5_000_000L));
      sizes.keySet().retainAll(asked.limits().keySet());
      return new Answer.Sizes(sizes);
    }
    Map<Class<?>, Answer> fixed =
        Map.of(
            KafkaQuery.StoredTopics.class,
            new ClusterAnswer.StoredTopics(
                liveIds.stream()
                    .distinct()
                    .collect(Collectors.toMap(id -> "name of " + id, id -> id)),
                readableOffset),
            KafkaQuery.TopicValues.class,
            new ClusterAnswer.TopicValues(Map.of()),
            KafkaQuery.OfflineDirectories.class,
            new Answer.OfflineDirectories(Map.of(1, List.of()), Map.of()),
            TopicQuery.Measure.class,
            new TopicAnswer.Contents(Map.of()),
            NodeQuery.Clock.class,
            new Answer.Numeric(0),
            NodeQuery.Names.class,
            new HostAnswer.Listings(Map.of(DISK, List.of(name, liveTopic + "-0"))),
            NodeQuery.UnservedReplicas.class,
            new HostAnswer.UnservedReplicas(replicas()));
    return Objects.requireNonNullElseGet(
        fixed.get(query.getClass()), () -> kafka.answer(host, query));
  }

  private int run(Operation operation) {
    RunScenario scenario = new RunScenario(cluster);
    scenario.exit = new ExitCodes(ExitCodes.WOULD_CHANGE);
    scenario.nodes.forEach((host, node) -> {
      node.answers = query -> answer(host, query);
      node.onApplied = applied::add;
    });
    scenario.nodes.get("node2").replicas = replicas();
    scenario.nodes.get("node2").disks =
        List.of(new Answer.Disk(DISK, DISK, 1, freeAfterwards, 0, 0, true));
    scenario
        .nodes
        .get("node2")
        .drift
        .put("stray replicas in " + DISK, Drift.of(name, "present", "deleted"));
    scenario.run(operation);
    events = scenario.events.toString();
    return scenario.exit();
  }

  private int removeStrays() {
    return run(new RemoveStraysOperation(null, false, UserConsent.GIVEN));
  }

  private List<UnservedReplica.Topic> deleted() {
    return applied.stream()
        .filter(StrayReplicasDeleted.class::isInstance)
        .flatMap(each -> ((StrayReplicasDeleted) each).topics().stream())
        .toList();
  }

  private List<String> advice() {
    RecordingRun run = new RecordingRun(cluster, (FakeQueries) this::answer);
    assertThat(new KafkaComponent().relief(run, cluster.planContext())).isEmpty();
    return run.events.stream().map(Object::toString).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs-0", STRAY})
  void aLiveTopicIsNamedAfterThemAndOnlyIfItIsLarger(String directory) {
    name = directory;
    cluster.set("/components/kafka/topics", "{logs: {retention: 1d}}");
    assertThat(advice())
        .singleElement()
        .asString()
        .contains("1 stray replica of logs (5", "remove --topic logs --stray");

    ordersBytes = 9_000_000;
    assertThat(advice()).hasSize(2).last().asString().contains("remove --topic orders");
  }

  @ParameterizedTest
  @CsvSource({"false, true, 0", "true, true, 2", "false, false, 3"})
  void theyGoOnlyWithConsent(boolean dryRun, boolean agrees, int exit) {
    assertThat(run(new RemoveTopicOperation("logs", dryRun, question -> agrees))).isEqualTo(exit);
    assertThat(deleted()).isEqualTo(exit == 0 ? List.of(LOGS) : List.of());
    assertThat(applied.contains(START)).isEqualTo(exit == 0);
  }

  @Test
  void whatARoundTripHasLeftIsNotNamed() {
    var probe = new UnservedReplica.Topic("__groundwork_probe_1_a", "probe-id");
    var left =
        new HostAnswer.UnservedReplicas(
            List.of(new UnservedReplica(DISK, probe.name() + "-0", probe, 0, 90)));
    FakeQueries hosts =
        (host, query) -> query instanceof NodeQuery.UnservedReplicas ? left : answer(host, query);
    PlanContext facts = cluster.planContext();
    Broker broker = Brokers.of(facts).orElseThrow().brokerOn("node2");

    assertThat(StrayReplicas.check(facts, broker, hosts)).isEmpty();
    assertThat(StrayReplicas.check(facts, broker, (FakeQueries) this::answer)).hasSize(1);
  }

  @Test
  void aNewTopicOfTheSameNameStays() {
    kafka.topic("logs");
    assertThat(removeStrays()).isZero();
    assertThat(deleted()).containsExactly(LOGS);
    assertThat(kafka.topics).containsOnlyKeys("logs", "orders");
  }

  @Test
  void aStoppedBrokerWithRoomIsNotStarted() {
    cluster.facts("node2").mount("/dev/sdb", DISK, "ext4", 1L << 40);
    assertThat(removeStrays()).isZero();
    assertThat(applied).singleElement().isInstanceOf(StrayReplicasDeleted.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"the id is live", "the disk is another cluster's"})
  void kafkasMarkAloneDeletesNothing(String state) {
    name = STRAY;
    if (state.equals("the id is live")) {
      liveIds.add(LOGS.id());
    } else {
      cluster
          .facts("node2")
          .wipe(DISK + "/meta.properties")
          .file(
              DISK + "/meta.properties",
              "version=1\nnode.id=1\ncluster.id=vbzAkUPXTMqCPCSmSMKnLw\n");
    }
    assertThat(removeStrays()).isZero();
    assertThat(events).contains("Groundwork keeps these files", "nothing to do");
    assertThat(applied).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, 50, no active controller", "true, 49, is incomplete"})
  void theyStayUntilTheActiveControllerConfirms(boolean isActive, long offset, String why) {
    hasQuorum = isActive;
    readableOffset = offset;
    assertThat(run(new RemoveTopicOperation("logs", false, UserConsent.GIVEN))).isEqualTo(3);
    assertThat(events).contains(why);
    assertThat(removeStrays()).isEqualTo(3);
    assertThat(applied).isEmpty();

    hasQuorum = true;
    readableOffset = 50;
    assertThat(removeStrays()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"another-id, 0", "logs-id, 3"})
  void aStoppedQuorumIsStartedAndAskedFirst(String liveId, int exit) {
    name = STRAY;
    hasQuorum = false;
    liveIds.add(liveId);
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    assertThat(removeStrays()).isEqualTo(exit);
    assertThat(deleted()).hasSize(exit == 0 ? 1 : 0);
  }

  @Test
  void filesOfRootAreBlamedIfTheDeletionLeavesKafkaNoRoom() {
    freeAfterwards = 0;
    assertThat(removeStrays()).isEqualTo(3);
    assertThat(events).contains("files of root must go", "find /var/lib/kafka -xdev -user root");
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs", "orders"})
  void withoutARunningBrokerTheDisksShowWhetherTheTopicWasCreatedAgain(String live) {
    name = STRAY;
    liveTopic = live;
    kafka.topic(live);
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());

    assertThat(run(new RemoveTopicOperation("logs", false, UserConsent.GIVEN))).as(events).isZero();
    assertThat(kafka.topics).containsOnlyKeys("orders");
    assertThat(deleted()).hasSize(live.equals("logs") ? 0 : 1);
  }
}
