package io.groundwork.controller.component.kafka.moves;

import static io.groundwork.controller.component.kafka.moves.FakeReplicas.MB;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.moves.DroppedDirectories.Way;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.fixture.AdvisedEdits;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits the topics and log directories of three brokers that run with /data/1 and /data/2. */
class PendingMovesTest {
  private static final String TOPICS = "/components/kafka/topics";
  private static final String LOG_DIRS = "/hosts/node2/kafka/log_dirs";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4().set("/components/kafka/log_dirs", "[/data/1, /data/2]");
  private final FakeReplicas kafka =
      new FakeReplicas()
          .disks(1000, "0/data/1", "0/data/2", "1/data/1", "1/data/2", "2/data/1", "2/data/2");

  @BeforeEach
  void install() {
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
  }

  private PendingMoves pending() throws UnreadableException {
    PlanContext planContext = cluster.planContext();
    return PendingMoves.read(
        planContext,
        PartitionMoveSteps.of(planContext).orElseThrow(),
        new PendingMoves.Reach(true, Set.copyOf(cluster.hosts()), true),
        kafka);
  }

  private List<PlannedMove> replicaMoves() throws UnreadableException {
    PendingMoves pending = pending();
    assertThat(pending.refusals()).isEmpty();
    return pending.replicaMoves(pending.counts().all());
  }

  private List<String> refusals() throws UnreadableException {
    return FindingText.problems(pending().refusals());
  }

  @Test
  void newReplicasAreSpreadOverTheBrokersAndGoToTheEmptierDirectory() throws Exception {
    kafka.partition("t", 10, "0/data/1");
    kafka.partition("t", 10, "0/data/1");
    kafka.partition("other", 500, "1/data/1", "2/data/2");
    cluster.set(TOPICS, "{t: {replicas: 2}}");
    assertThat(replicaMoves())
        .allMatch(move -> move.move().to().get(0) == 0)
        .extracting(PlannedMove::directories)
        .containsExactlyInAnyOrder(Map.of(1, "/data/2"), Map.of(2, "/data/1"));
  }

  @Test
  void kafkasOwnTopicsGainTheReplicasOfTheClustersSize() throws Exception {
    kafka.partition("__consumer_offsets", 10, "0/data/1");
    kafka.partition("__transaction_state", 10, "0/data/1", "1/data/1");
    kafka.partition("orders", 10, "0/data/1");

    assertThat(pending().counts().all())
        .containsOnly(Map.entry("__consumer_offsets", 3), Map.entry("__transaction_state", 3));
  }

  @Test
  void theInventoryDecidesTheReplicasOfKafkasOwnTopics() throws Exception {
    kafka.partition("__consumer_offsets", 10, "0/data/1");
    kafka.partition("__transaction_state", 10, "0/data/1", "1/data/1");
    cluster
        .set("/components/kafka/properties", "{offsets.topic.replication.factor: 1}")
        .set(TOPICS, "{__transaction_state: {replicas: 2}}");

    assertThat(replicaMoves()).isEmpty();
  }

  @Test
  void replicasThatTheInventoryDoesNotAskForRefuseNoInstall() throws Exception {
    kafka.partition("__consumer_offsets", 500, "0/data/1");
    kafka.disks(400, "2/data/1", "2/data/2");
    assertThat(pending().counts().all()).isEmpty();
    assertThat(refusals()).isEmpty();
    assertThat(pending().missingReplicas(Level.ERROR).orElseThrow().why()).contains("no room");

    kafka.away.add(2);
    cluster.unreachable("node3");
    assertThat(replicaMoves()).isEmpty();
  }

  @Test
  void aNewReplicaGoesToAnotherRack() throws Exception {
    kafka.partition("t", 10, "0/data/1");
    kafka.partition("other", 10, "2/data/1");
    cluster.set("/components/kafka/rack", "east").set("/hosts/node3/kafka/rack", "west");
    cluster.set(TOPICS, "{t: {replicas: 2}}");
    assertThat(replicaMoves()).extracting(move -> move.move().to()).containsExactly(List.of(0, 2));
  }

  @Test
  void replicasOutOfSyncAreDroppedFirstAndThePreferredLeaderLast() throws Exception {
    kafka.partition("t", 10, "0/data/1", "1/data/1", "2/data/1").behind = List.of(0, 2);
    kafka.partition("t", 10, "2/data/1", "1/data/1", "0/data/1");
    cluster.set(TOPICS, "{t: {replicas: 1, min_in_sync: 1}}");
    assertThat(replicaMoves())
        .extracting(move -> move.move().to())
        .containsExactly(List.of(1), List.of(2));
    assertThat(pending().counts().more()).isEmpty();
  }

  @Test
  void replicasDoNotFallBelowTheMinimumThatATopicInherits() throws Exception {
    kafka.partition("t", 10, "0/data/1", "1/data/1", "2/data/1");
    cluster.set(TOPICS, "{t: {replicas: 1}}");
    assertThat(refusals())
        .singleElement()
        .asString()
        .contains("fewer replicas (1) than its min.insync.replicas (2)");
  }

  @ParameterizedTest
  @CsvSource({"t,2,0", "t,2,1", "__transaction_state,1,0", "__consumer_offsets,1,0"})
  void eachAdviceAgainstTooFewReplicasIsValidAndEndsTheRefusal(String topic, int choices, int taken)
      throws Exception {
    kafka.partition(topic, 10, "0/data/1", "1/data/1", "2/data/1");
    cluster.set(TOPICS, "{" + topic + ": {replicas: 1}}");
    List<AdvisedEdits.Edit> edits = AdvisedEdits.edits(pending().refusals().get(0).action());
    assertThat(edits).hasSize(choices);

    edits.get(taken).applyTo(cluster);

    assertThat(refusals()).isEmpty();
  }

  @Test
  void onlyTopicsWithMoreReplicasThanTheirMinimumExcuseARestart() throws Exception {
    kafka.partition("three", 1, "0/data/1");
    kafka.partition("two", 1, "0/data/1");
    kafka.partition("lowered", 1, "0/data/1", "1/data/1");
    cluster.set(TOPICS, "{three: {replicas: 3}, two: {replicas: 2}, lowered: {min_in_sync: 1}}");
    assertThat(pending().counts().withSpare()).containsExactly("lowered", "three");
  }

  @Test
  void aReplicaThatWouldOverflowADiskIsRefused() throws Exception {
    kafka.partition("t", 500, "0/data/1");
    kafka.disks(400, "2/data/1", "2/data/2");
    cluster.set(TOPICS, "{t: {replicas: 3}}");
    assertThat(refusals())
        .containsExactly(
            "E node3 kafka-space: the log directories have no room for a further replica of t-0 (500 MB)");
  }

  @Test
  void theNumberDoesNotChangeWhileABrokerIsAway() throws Exception {
    kafka.partition("t", 10, "0/data/1");
    kafka.away.add(2);
    cluster.set(TOPICS, "{t: {replicas: 2}}").unreachable("node3");
    assertThat(refusals()).singleElement().asString().contains("brokers [2] are away");
  }

  @Test
  void aReassignmentOfOthersIsRefusedAndAnInterruptedInstallIsContinued() throws Exception {
    kafka.partition("t", 10, "0/data/1");
    kafka.partition("moving", 10, "0/data/1", "1/data/1").adding = List.of(1);
    assertThat(refusals()).as("nothing else has to move").isEmpty();

    cluster.set(TOPICS, "{t: {replicas: 3}}");
    assertThat(refusals())
        .singleElement()
        .asString()
        .contains("install has not started is running: moving-0");

    kafka.ownThrottles = new Answer.Throttled(List.of(0, 1), List.of("moving"));
    assertThat(refusals()).isEmpty();
    assertThat(pending().interrupted())
        .extracting(each -> each.move().toString())
        .containsExactly("moving-0");
  }

  @Test
  void aDroppedDirectoryIsEmptiedIntoTheOthers() throws Exception {
    kafka.partition("leaves", 10, "1/data/2");
    kafka.partition("stays", 10, "1/data/1", "0/data/2");
    cluster.set(LOG_DIRS, "[/data/1]");
    DroppedDirectories dropped = pending().dropped(Way.MOVE).get(0);
    assertThat(dropped.moves())
        .extracting(PlannedMove::directories)
        .containsExactly(Map.of(1, "/data/1"));
    assertThat(dropped.line())
        .isEqualTo(
            "log_dirs no longer has /data/2: the broker first moves 1 replica (10.0 MB) to /data/1");
  }

  @ParameterizedTest
  @CsvSource({"'[/data/1]',MOVE", "'[/data/1, /data/3]',ADD_THEN_MOVE"})
  void aReplicaWhoseNameIsTooLongForAMoveIsCopied(String directories, Way way) throws Exception {
    kafka.partition("a".repeat(213), 10, "1/data/2");
    kafka.partition("b".repeat(214), 10, "1/data/2", "0/data/1");
    cluster.set(LOG_DIRS, directories);
    assertThat(refusals()).isEmpty();
    assertThat(pending().dropped(way).get(0).line())
        .contains("moves 1 replica", "b is too long for a move between log directories");
  }

  @Test
  void anOnlyReplicaWhoseNameIsTooLongNeedsOthersFirst() throws Exception {
    String topic = "t".repeat(230);
    kafka.partition(topic, 10, "1/data/2");
    cluster.set(LOG_DIRS, "[/data/1]");
    assertThat(refusals()).singleElement().asString().contains("node2 kafka-move", "too long");

    AdvisedEdits.edits(pending().refusals().get(0).action()).get(0).applyTo(cluster);

    assertThat(replicaMoves())
        .singleElement()
        .matches(move -> move.added().size() == 2 && move.directories().isEmpty());
  }

  @Test
  void aDirectoryStaysIfTheOthersHaveNoRoom() throws Exception {
    kafka.partition("t", 600, "1/data/2");
    kafka.partition("t", 600, "1/data/1");
    cluster.set(LOG_DIRS, "[/data/1]");
    assertThat(refusals())
        .containsExactly(
            "E node2 kafka-space: the log directories have no room for the replicas of /data/2 (600 MB)");
  }

  @Test
  void anEmptyNewDirectoryIsAddedBeforeTheMoveButACopyIsNot() throws Exception {
    kafka.partition("t", 10, "1/data/2", "0/data/1");
    cluster.set(LOG_DIRS, "[/data/1, /data/3]");
    assertThat(pending().dropped(Way.ADD_THEN_MOVE))
        .extracting(DroppedDirectories::both)
        .containsExactly(List.of("/data/1", "/data/2", "/data/3"));

    cluster.facts("node2").directory("/data/3", "meta.properties");
    assertThat(pending().dropped()).extracting(DroppedDirectories::way).containsExactly(Way.COPY);
  }

  @Test
  void theReplicasOfADeadDiskAreCopiedIfTheyFit() throws Exception {
    kafka.partition("t", 600, "0/data/1", "1/data/2").behind = List.of(1);
    kafka.disks.get("1/data/2").isOffline = true;
    cluster.set(LOG_DIRS, "[/data/1]");
    assertThat(pending().dropped(Way.COPY))
        .extracting(DroppedDirectories::bytes)
        .containsExactly(600 * MB);

    kafka.disks.get("1/data/1").otherFiles = 500 * MB;
    assertThat(refusals()).singleElement().asString().contains("node2 kafka-space");
  }
}
