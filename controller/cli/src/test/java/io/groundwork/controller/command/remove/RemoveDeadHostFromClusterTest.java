package io.groundwork.controller.command.remove;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.command.RebalanceOperation;
import io.groundwork.controller.command.RebalanceOperation.Measure;
import io.groundwork.controller.command.RebalanceOperation.RebalanceOptions;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.FakeZnodes;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.Report.HostStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Removes the last host, which is dead, with the real components. The host nodeN has broker N and
 * member N.
 */
@Timeout(60)
class RemoveDeadHostFromClusterTest {
  private static final String CFG = "/etc/zookeeper/zoo.cfg#server.";
  private static final String STARTED = "/var/lib/groundwork/started/zookeeper.service" + CFG;
  private final FakeZnodes znodes = new FakeZnodes();
  private final FakeTopicCluster topics = new FakeTopicCluster();
  private final Map<String, PartitionLayout> partitions = new TreeMap<>();
  private final List<PartitionMove> moved = Collections.synchronizedList(new ArrayList<>());
  private PlanContextBuilder cluster = PlanContextBuilder.nodes(0);
  private RunScenario scenario = new RunScenario(cluster);
  private final List<ReplicaQuery.SetOwnThrottles> throttles =
      Collections.synchronizedList(new ArrayList<>());
  private String deadAddress = "";
  private Runnable onThrottle = () -> {};

  @Test
  void replicasMoveToTheOtherBrokers() {
    createCluster(5);
    partition("t", List.of(5, 1, 2), List.of(1, 2));
    partition("u", List.of(2, 3, 4), List.of(2, 3, 4));
    HostStates hostStates = remove(false);

    assertThat(failures()).isEmpty();
    assertThat(scenario.exit()).isZero();
    assertThat(moved).isNotEmpty().noneMatch(move -> move.to().contains(5));
    assertThat(partitions.values())
        .noneMatch(partitionLayout -> partitionLayout.replicas().contains(5));
    assertThat(hostStates.unreachable()).containsExactly("node5");
    assertThat(hostStates.complete()).containsExactly("node1", "node2", "node3", "node4");
    assertThat(scenario.journal.of("node5")).isEmpty();
    assertThat(notes()).anyMatch(note -> note.contains("must not start in this network"));
  }

  @Test
  void topicsThatDifferAreLeftToInstall() {
    createCluster(5);
    partition("t", List.of(5, 1, 2), List.of(1, 2));
    topics.topic("t");
    cluster.set("/components/kafka/topics", "{t: {partitions: 4, retention: 1h}}");
    for (String resource : List.of("topics", "topic settings")) {
      scenario.nodes.get("node1").drift.put(resource, Drift.of("t retention", "7d", "1h"));
    }
    var _ = remove(false);

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("apply topic")).isEmpty();
    assertThat(notes()).anyMatch(note -> note.startsWith("topics differ from the inventory"));
  }

  @Test
  void aLowerDefaultIsRefusedBeforeAListedTopicHasItsOwnRetention() {
    createCluster(5);
    partition("t", List.of(5, 1, 2), List.of(1, 2));
    topics.topic("t").write(10, Duration.ofDays(2));
    cluster
        .set("/components/kafka/topics", "{t: {retention: 7d}}")
        .set("/components/kafka/properties", "{log.retention.hours: 24}");
    String file = "/etc/kafka/server.properties";
    cluster
        .facts("node1")
        .file(
            "/var/lib/groundwork/started/kafka.service" + file + "#log.dirs",
            "log.dirs=/var/lib/kafka");
    scenario.nodes.get("node1").drift.put("file " + file, Drift.of("content", "a", "b"));

    assertRefused();
    assertThat(scenario.events(Event.Finding.class))
        .map(Event.Finding::seen)
        .anyMatch(seen -> seen.endsWith("that kafka.topics keeps in t"))
        .anyMatch(seen -> seen.contains("would delete about 10 messages"));
  }

  @Test
  void unknownIdsMustBeAddedToTheInventory() {
    createCluster(5);
    cluster.remove("/hosts/node5/kafka/id");
    partition("t", List.of(5, 1, 2), List.of(1, 2));
    var _ = remove(false);

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(failures()).anyMatch(text -> text.contains("kafka: {id: 5}"));
    assertThat(moved).isEmpty();
  }

  @Test
  void aDryRunShowsTheMovesAndChangesNothing() {
    createCluster(5);
    partition("t", List.of(5, 1, 2), List.of(1, 2));
    var _ = remove(true);

    assertThat(scenario.exit()).isEqualTo(2);
    assertThat(moved).isEmpty();
    assertThat(scenario.journal.of("lock")).isEmpty();
    assertThat(notes()).anyMatch(note -> note.contains("broker 5 (node5): replicas 1 -> 0"));
  }

  @Test
  void aRunningMoveToTheDeadBrokerGetsAnotherTarget() {
    createCluster(5);
    partition("t", List.of(5, 1, 2), List.of(1, 2));
    partitions.computeIfPresent(
        "t-0",
        (name, partitionLayout) ->
            new PartitionLayout(
                "t",
                0,
                1,
                partitionLayout.replicas(),
                partitionLayout.inSync(),
                List.of(5),
                List.of(2),
                partitionLayout.bytes()));
    var _ = remove(false);

    assertThat(failures()).isEmpty();
    assertThat(moved)
        .singleElement()
        .satisfies(m -> assertThat(m.to()).doesNotContain(5).hasSize(2));
  }

  @Test
  void aRepeatedRemovalFinishesTheMovesOfAnInterruptedOne() {
    createCluster(5);
    interruptedMove(5);
    var _ = remove(false);

    assertThat(failures()).isEmpty();
    assertThat(scenario.exit()).isZero();
    assertThat(notes())
        .anyMatch(note -> note.startsWith("waiting for partitions that are already"));
  }

  @Test
  void aRebalanceFinishesInterruptedMovesBeforeItPlans() {
    createCluster(5);
    cluster.remove("/hosts/node5");
    scenario = new RunScenario(cluster);
    scenario.nodes.values().forEach(node -> node.answers = this::answer);
    interruptedMove(4);
    var _ =
        scenario.run(
            new RebalanceOperation(
                new RebalanceOptions(1 << 20, Measure.replicas, false, UserConsent.GIVEN)));

    assertThat(failures()).isEmpty();
    assertThat(scenario.exit()).isZero();
    assertThat(notes())
        .anyMatch(note -> note.startsWith("waiting for partitions that are already"));
  }

  @Test
  void aRebalanceWithoutMovesReturnsTheLeaders() {
    createCluster(5);
    cluster.remove("/hosts/node5");
    scenario = new RunScenario(cluster);
    List<NodeQuery<?>> asked = new CopyOnWriteArrayList<>();
    scenario
        .nodes
        .values()
        .forEach(node ->
            node.answers =
                query -> {
                  asked.add(query);
                  return answer(query);
                });
    var _ =
        scenario.run(
            new RebalanceOperation(
                new RebalanceOptions(1 << 20, Measure.replicas, false, UserConsent.GIVEN)));

    assertThat(moved).isEmpty();
    assertThat(asked).hasAtLeastOneElementOfType(KafkaQuery.ReturnLeaders.class);
  }

  @Test
  void aDeclinedRebalanceLeavesNoThrottle() {
    createCluster(5);
    cluster.remove("/hosts/node5");
    scenario = new RunScenario(cluster);
    scenario.nodes.values().forEach(node -> node.answers = this::answer);
    interruptedMove(4);
    List.of("u", "v", "w").forEach(topic -> partition(topic, List.of(1, 2), List.of(1, 2)));
    HostStates _ =
        scenario.run(
            new RebalanceOperation(
                new RebalanceOptions(1 << 20, Measure.replicas, false, question -> false)));

    assertThat(failures()).singleElement().asString().contains("not confirmed");
    assertThat(throttles.get(0).moves()).isNotEmpty();
    assertThat(throttles.get(throttles.size() - 1).moves()).isEmpty();
  }

  /** Adds a replica on its way to broker 3. It arrives once the run has set its throttle. */
  private void interruptedMove(int from) {
    partition("t", List.of(1, 2), List.of(1, 2));
    List<Integer> all = List.of(3, 1, 2, from);
    partitions.put(
        "t-0",
        new PartitionLayout("t", 0, 1, all, List.of(1, 2), List.of(3), List.of(from), sizes(all)));
    onThrottle = () -> partition("t", List.of(3, 1, 2), List.of(3, 1, 2));
  }

  @Test
  void replicasThatOnlyTheDeadBrokerHasInSyncStopTheRemoval() {
    createCluster(5);
    partition("kept", List.of(5, 1), List.of(1));
    partition("lost", List.of(5, 1), List.of(5));
    assertRefused("no other broker has all data of lost", "--lose");
  }

  @Test
  void anOutOfSyncReplicaElsewhereStopsTheRemoval() {
    createCluster(5);
    partition("t", List.of(1, 2, 3), List.of(1, 2));
    assertRefused("t-0 has [1, 2] of [1, 2, 3]");
  }

  @Test
  void tooFewRemainingBrokersStopTheRemoval() {
    createCluster(5);
    partition("t", List.of(1, 2, 3, 4, 5), List.of(1, 2, 3, 4));
    assertRefused(
        "t has 5 replicas, which is more than the number of brokers", "groundwork rebuild");
  }

  @Test
  void aDeadMemberOfFourCannotBeRemoved() {
    createCluster(4);
    assertRefused(
        "2 of the members [1, 2, 3, 4] serve, but a majority is 3", "groundwork rebuild --host");
  }

  @Test
  void aDeadMemberOfThreeCannotBeRemoved() {
    createCluster(3);
    assertRefused("only 2 members would remain", "groundwork rebuild --host node3");
  }

  @Test
  void aHostWithARegisteredBrokerIsNotDead() {
    createCluster(5);
    register(5);
    assertRefused("still registered");
  }

  @Test
  void aHostThatAcceptsConnectionsIsNotDead() {
    createCluster(5);
    deadAddress = "";
    assertRefused("accepts connections: the machine is still running");
  }

  private void assertRefused(String... words) {
    var _ = remove(false);
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(moved).isEmpty();
    assertThat(scenario.journal.of("apply")).isEmpty();
    String reported =
        failures()
            + scenario.events(Event.GateChecked.class).stream()
                .map(String::valueOf)
                .collect(Collectors.joining("\n"));
    List.of(words).forEach(word -> assertThat(reported).contains(word));
  }

  private List<String> failures() {
    return scenario.events(Event.Failed.class).stream().map(String::valueOf).toList();
  }

  private List<String> notes() {
    return scenario.events(Event.Note.class).stream().map(Event.Note::text).toList();
  }

  private void createCluster(int size) {
    cluster = PlanContextBuilder.nodes(size);
    String list =
        IntStream.rangeClosed(1, size)
            .mapToObj(id -> "server." + id + "=10.77.0.1" + id + ":2888:3888")
            .collect(Collectors.joining("\n"));
    for (int id = 1; id <= size; id++) {
      String name = "node" + id;
      cluster.set("/hosts/" + name + "/kafka/id", Integer.toString(id));
      if (id < size) {
        register(id);
        cluster.facts(name).file(CFG, list);
        cluster.facts(name).file(STARTED, list);
        cluster.facts(name).listener(2181, "zookeeper.service").listener(9092, "kafka.service");
      }
    }
    scenario = new RunScenario(cluster);
    scenario.exit = new ExitCodes(2);
    scenario.nodes.values().forEach(node -> node.answers = this::answer);
    znodes.put("/kafka/controller", "{\"brokerid\":1}");
    deadAddress = "10.77.0.1" + size;
  }

  private void register(int id) {
    znodes.put(
        "/kafka/brokers/ids/" + id, "{\"endpoints\":[\"PLAINTEXT://10.77.0.1" + id + ":9092\"]}");
  }

  /** Adds a topic with one partition. */
  private void partition(String topic, List<Integer> replicas, List<Integer> inSync) {
    znodes.put(
        "/kafka/brokers/topics/" + topic,
        "{\"partitions\":{\"0\":" + replicas.toString().replace(" ", "") + "}}");
    znodes.put(
        "/kafka/brokers/topics/" + topic + "/partitions/0/state",
        "{\"isr\":" + inSync.toString().replace(" ", "") + "}");
    PartitionLayout partitionLayout =
        new PartitionLayout(
            topic, 0, inSync.get(0), replicas, inSync, List.of(), List.of(), sizes(replicas));
    partitions.put(partitionLayout.toString(), partitionLayout);
  }

  private static List<Long> sizes(List<Integer> replicas) {
    return replicas.stream().map(id -> 100L).toList();
  }

  private Answer answer(NodeQuery<?> query) {
    Answer kept = znodes.answer(query);
    if (kept != null) {
      return kept;
    }
    if (query instanceof TopicQuery) {
      return topics.answer("node1", query);
    }
    if (query instanceof NodeQuery.Connect to) {
      return to.host().equals(deadAddress) && !deadAddress.isEmpty()
          ? new Answer.Failure(deadAddress + ": No route to host", false, SystemError.NO_ROUTE)
          : new Answer.Text("");
    }
    if (query instanceof NodeQuery.Srvr to) {
      return to.host().equals(deadAddress)
          ? new Answer.Failure(deadAddress + ": No route to host", false, SystemError.NO_ROUTE)
          : new Answer.Text(
              "Zxid: 0x1\nMode: " + (to.host().endsWith("2") ? "leader" : "follower") + "\n");
    }
    if (query instanceof KafkaQuery.Layout) {
      List<Integer> brokers = IntStream.range(1, cluster.hosts().size()).boxed().toList();
      return new Answer.Layout(brokers, List.copyOf(partitions.values()));
    }
    if (query instanceof ReplicaQuery.SetOwnThrottles set) {
      throttles.add(set);
      onThrottle.run();
      onThrottle = () -> {};
    }
    if (query instanceof KafkaQuery.Reassign reassign) {
      reassign.moves().forEach(this::move);
    }
    return new Answer.Text("so");
  }

  private synchronized void move(PartitionMove move) {
    moved.add(move);
    partition(move.topic(), move.to(), move.to());
  }

  private HostStates remove(boolean dryRun) {
    String host = "node" + cluster.hosts().size();
    RemoveOperation.RemoveOptions removeOptions =
        new RemoveOperation.RemoveOptions(host, 1 << 20, dryRun, null, UserConsent.GIVEN);
    return scenario.run(RemoveOperation.ofDeadHost(removeOptions, gone -> Optional.empty()));
  }
}
