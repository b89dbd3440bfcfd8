package io.groundwork.controller.component.kafka.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Orders the moves of an install, for three brokers with /data/1 and /data/2. */
@Timeout(60)
class ReplicaMoveStagesTest {
  private static final String TOPICS = "/components/kafka/topics";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4().set("/components/kafka/log_dirs", "[/data/1, /data/2]");
  private final FakeReplicas kafka =
      new FakeReplicas()
          .disks(1000, "0/data/1", "0/data/2", "1/data/1", "1/data/2", "2/data/1", "2/data/2");
  private final RecordingRun run = new RecordingRun(cluster, kafka);
  private final ReplicaMoveStages stages = new ReplicaMoveStages(run);
  private final List<Phase> applied = new ArrayList<>();

  @BeforeEach
  void record() {
    run.onApply = (planned, phases) -> applied.addAll(phases);
  }

  private void install(String... runningBrokers) {
    String[] all = {"node1", "node2", "node3"};
    new Kafka4Install(cluster)
        .prepare(all)
        .format(Kafka4Install.CONTROLLER, all)
        .format(Kafka4Install.BROKER, all)
        .start(Kafka4Install.CONTROLLER, all)
        .start(Kafka4Install.BROKER, runningBrokers);
  }

  /** Returns the expected stages of a plan in which everything differs. */
  private List<Stage> expect() {
    return stages.expect(cluster.planContext(), cluster.resources("kafka", "node1"), 1_000_000);
  }

  private List<String> expected() {
    return expect().stream().map(each -> each.timing() + " " + each.text()).toList();
  }

  private void runFirst(Timing timing) {
    Objects.requireNonNull(stages.due(timing, cluster.planContext()).get(0).steps()).run();
  }

  private List<String> due(Timing timing) {
    return stages.due(timing, cluster.planContext()).stream().map(Stage::text).toList();
  }

  private List<Phase> phases() {
    return run.phases(cluster.planContext(), run.hosts, run.components);
  }

  @Test
  void whileZooKeeperIsDownOnlyTheStageAfterTheRestartsAsksTheBrokers() {
    PlanContextBuilder nodes = PlanContextBuilder.threeNodes();
    String unit =
        ServiceStartRecord.copyPath("zookeeper.service", "/etc/systemd/system/zookeeper.service");
    nodes
        .hosts()
        .forEach(host ->
            nodes
                .facts(host)
                .listener(9092, "kafka.service")
                .file(unit, "[Service]\n")
                .directory("/var/lib/zookeeper/version-2", "log.1", "snapshot.1"));
    List<NodeQuery<?>> asked = new ArrayList<>();
    FakeQueries silent =
        (host, query) -> {
          asked.add(query);
          return new Answer.Failure("timed out", false);
        };
    ReplicaMoveStages moves = new ReplicaMoveStages(new RecordingRun(nodes, silent));

    assertThat(moves.expect(nodes.planContext(), List.of(), 1)).isEmpty();
    assertThat(asked).isEmpty();

    assertThat(moves.due(Timing.AFTER_RESTARTS, nodes.planContext())).isEmpty();
    assertThat(asked).singleElement().isInstanceOf(ReplicaQuery.ReadOwnThrottles.class);
  }

  @Test
  void replicasAreAddedBeforeTheRestartsAndDroppedBeforeTheTopicsChange() {
    install("node1", "node2", "node3");
    kafka.partition("grows", 10, "0/data/1");
    kafka.partition("shrinks", 10, "0/data/1", "1/data/1", "2/data/1");
    cluster.set(TOPICS, "{grows: {replicas: 2}, shrinks: {replicas: 2}}");
    assertThat(expected())
        .containsExactly(
            "PREPARATION partitions of grows get more replicas before any broker restarts: 1, 10.0 MB to copy",
            "AFTER_RESTARTS partitions of shrinks get fewer replicas after all restarts: 1");

    assertThat(expect())
        .extracting(Stage::consequence)
        .containsOnly("Topics will get another number of replicas.");

    List<Phase> phases = phases();
    int pause = stages.pauseBefore(phases).orElseThrow();
    assertThat(phases.get(pause).has(KafkaTopics.class)).isTrue();
    assertThat(phases.subList(pause, phases.size()))
        .allMatch(p -> p.rollingRestartPolicy() == null);
  }

  @Test
  void nothingPausesAnInstallWithoutMoves() {
    install("node1", "node2", "node3");
    assertThat(expected()).isEmpty();
    assertThat(stages.pauseBefore(phases())).isEmpty();
  }

  @Test
  void aStoppedBrokerStartsAloneAndOnceBeforeItGetsReplicas() {
    install("node1", "node2");
    kafka.partition("t", 10, "0/data/1");
    cluster.set(TOPICS, "{t: {replicas: 2}}");
    assertThat(expected()).hasSize(2).first().asString().contains("the brokers on node3 start");

    runFirst(Timing.PREPARATION);
    Phase start = applied.get(applied.size() - 1);
    assertThat(start.rollingRestartPolicy()).isNotNull();
    assertThat(start.resourcesByHost()).containsOnlyKeys("node3");
    assertThat(due(Timing.PREPARATION)).as("while it does not serve").isEmpty();

    new Kafka4Install(cluster).start(Kafka4Install.BROKER, "node3");
    assertThat(due(Timing.PREPARATION)).singleElement().asString().contains("more replicas");
  }

  @Test
  void noBrokerStartsEarlyWithoutItsData() {
    install("node1", "node2");
    kafka.partition("t", 10, "0/data/1");
    cluster.set(TOPICS, "{t: {replicas: 2}}");
    run.membersWithoutData.add(
        new Finding("node3", Check.of("data", ""), Level.ERROR, "empty", "", "", false));
    assertThat(expected()).isNotEmpty();
    assertThatThrownBy(() -> runFirst(Timing.PREPARATION)).hasMessageContaining("empty");
    assertThat(applied).isEmpty();
  }

  @Test
  void noBrokerStartsBeforeATransitionSoReplicasAreAddedLast() {
    install("node1", "node2");
    run.hasTransitions = true;
    kafka.partition("t", 10, "0/data/1");
    cluster.set(TOPICS, "{t: {replicas: 2}}");
    assertThat(expected()).singleElement().asString().startsWith("AFTER_RESTARTS");
    assertThat(stages.afterPreparations(kafka)).as("no risk is excused").isSameAs(kafka);
  }

  @Test
  void aStoppedClusterIsAskedAfterItsStart() {
    install("node1", "node2", "node3");
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    kafka.partition("t", 10, "0/data/1");
    cluster.set(TOPICS, "{t: {replicas: 2}}");
    assertThat(expected()).isEmpty();
    assertThat(stages.pauseBefore(phases())).isPresent();

    new Kafka4Install(cluster).start(Kafka4Install.BROKER, "node1", "node2", "node3");
    assertThat(due(Timing.AFTER_RESTARTS)).singleElement().asString().contains("partitions of t");
  }

  @Test
  void allDirectoriesAreCordonedBeforeTheFirstMoveAndStaySo() {
    install("node1", "node2", "node3");
    kafka.partition("t", 10, "1/data/2", "0/data/1");
    cluster.set("/hosts/node2/kafka/log_dirs", "[/data/1]");
    cluster.set("/hosts/node3/kafka/log_dirs", "[/data/1]");
    List<String> steps = new ArrayList<>();
    run.onStep = step -> steps.add(step.name());

    assertThat(expected()).hasSize(1);
    runFirst(Timing.PREPARATION);

    assertThat(steps)
        .startsWith("directories cordoned", "directories cordoned")
        .contains("moves throttled")
        .doesNotContain("cordons taken back");
  }

  @Test
  void aBrokerRestartsWithBothDirectoriesBeforeItEmptiesTheFormerOne() {
    install("node1", "node2", "node3");
    kafka.partition("t", 10, "1/data/2", "0/data/1");
    cluster.set("/hosts/node2/kafka/log_dirs", "[/data/1, /data/3]");
    assertThat(expected())
        .containsExactly(
            "PREPARATION the brokers on node2 restart with former and new log_dirs",
            "PREPARATION the brokers on node2 empty their dropped log directories");

    runFirst(Timing.PREPARATION);
    List<Resource> onNode2 =
        applied.stream()
            .flatMap(phase -> phase.resourcesByHost().getOrDefault("node2", List.of()).stream())
            .toList();
    assertThat(onNode2)
        .anyMatch(r -> r instanceof File f && f.content().contains("=/data/1,/data/2,/data/3\n"));
    assertThat(due(Timing.PREPARATION)).noneMatch(text -> text.contains("restart"));
  }

  @Test
  void withoutDriftOnlyTheThrottlesOfAnInterruptedInstallAreRemoved() {
    install("node1", "node2");
    kafka.ownThrottles = new Answer.Throttled(List.of(0), List.of());
    assertThat(stages.expect(cluster.planContext(), Set.of(), 1)).hasSize(1);
    run.runAll(stages, Timing.PREPARATION);
    assertThat(run.begun).singleElement().asString().contains("has left its throttles");
    assertThat(applied).isEmpty();
  }

  @Test
  void anInstallThatCannotAddReplicasOfInternalTopicsDoesTheRestAndThenFails() {
    install("node1", "node2", "node3");
    kafka.partition("__consumer_offsets", 500, "0/data/1");
    kafka.disks(400, "2/data/1", "2/data/2");

    assertThat(expected()).isEmpty();
    assertThat(stages.review()).map(Finding::level).containsExactly(Level.WARNING);
    run.runAll(stages, Timing.FOLLOW_UP);

    assertThat(run.events)
        .singleElement()
        .asString()
        .contains("ERROR", "internal topics", "no room");
  }
}
