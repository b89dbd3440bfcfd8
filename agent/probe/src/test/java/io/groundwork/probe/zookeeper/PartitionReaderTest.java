package io.groundwork.probe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionCount;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.probe.GeneratedKafka;
import io.groundwork.probe.NodeHeaps;
import io.groundwork.probe.QueryDispatcher;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the state of partitions from a real ZooKeeper server. */
class PartitionReaderTest {
  private static final BrokerSet ONE = new BrokerSet(List.of(1), false);
  private static final int TIMEOUT_MILLIS = 20_000;

  @TempDir Path directory;
  private ZkServer server;
  private KafkaZnodeWriter kafka;

  @BeforeEach
  void start() throws Exception {
    server = new ZkServer(directory, true);
    kafka = new KafkaZnodeWriter(server, "/kafka", 0, 1, 2);
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private Answer.Partitions ask(BrokerSet apart, String... named) throws Exception {
    return (Answer.Partitions)
        countByHealth(server.sessions(), query(apart, named), new QueryDeadline(TIMEOUT_MILLIS));
  }

  private KafkaQuery.Partitions query(BrokerSet apart, String... named) {
    return new KafkaQuery.Partitions(
        MetadataSource.ofZooKeeper(server.connect(), "/kafka"),
        apart,
        List.of(named),
        true,
        3,
        TIMEOUT_MILLIS);
  }

  private Answer.AssignedPartitions assignedTo(BrokerSet brokers) throws Exception {
    KafkaQuery.Assignments query =
        new KafkaQuery.Assignments(
            MetadataSource.ofZooKeeper(server.connect(), "/kafka"), brokers, TIMEOUT_MILLIS);
    return (Answer.AssignedPartitions)
        PartitionReader.listAssignments(
            server.sessions(), query, new QueryDeadline(TIMEOUT_MILLIS));
  }

  private static Answer countByHealth(
      ZkSessions sessions, KafkaQuery.Partitions query, QueryDeadline deadline) throws Exception {
    return PartitionReader.snapshot(sessions, query.source(), query.minimums(), deadline)
        .countByHealth(query);
  }

  @Test
  void aClusterWithoutTopicsHasNoPartitions() throws Exception {
    assertThat(ask(BrokerSet.NONE))
        .isEqualTo(new Answer.Partitions(List.of(0, 1, 2), 1, List.of(), List.of()));
  }

  @Test
  void withoutKafkasZnodesNoBrokerIsRegistered() throws Exception {
    KafkaQuery.Partitions elsewhere =
        new KafkaQuery.Partitions(
            MetadataSource.ofZooKeeper(server.connect(), "/none"),
            ONE,
            List.of(),
            true,
            3,
            TIMEOUT_MILLIS);
    assertThat(countByHealth(server.sessions(), elsewhere, new QueryDeadline(TIMEOUT_MILLIS)))
        .isEqualTo(new Answer.Partitions(List.of(), -1, List.of(), List.of()));
  }

  @Test
  void partitionsAreCountedByTheirHealthWithoutTheExcludedBrokers() throws Exception {
    kafka.topic("a", 3, 3, 3, "\"min.insync.replicas\":\"2\"");
    kafka.topic("b", 3, 1, 3, "");
    server.set(kafka.state("a", 1), KafkaZnodeWriter.isr("[2, 0]"));
    Answer.Partitions seen = ask(ONE, "b");
    assertThat(seen.assignedBrokers()).containsExactly(0, 1, 2);
    assertThat(seen.counts())
        .extracting(PartitionCount::partitionHealth)
        .containsExactlyInAnyOrder(
            new PartitionHealth(3, 2, 3, 2, true, true, true, false, 2, false),
            new PartitionHealth(3, 2, 2, 2, false, true, false, false, 2, false),
            new PartitionHealth(1, 1, 1, 1, true, true, false, false, 0, true),
            new PartitionHealth(1, 0, 1, 0, true, true, true, false, 0, true));
    assertThat(seen.counts().stream().mapToInt(PartitionCount::partitionCount).sum()).isEqualTo(6);
  }

  @Test
  void thePartitionsOfABrokerAreListed() throws Exception {
    kafka.topic("a", 2, 3, 3, "");
    kafka.topic("b", 3, 1, 3, "");
    Answer.AssignedPartitions assignedPartitions = assignedTo(ONE);
    assertThat(assignedPartitions.registeredBrokers()).containsExactly(0, 1, 2);
    assertThat(assignedPartitions.partitions())
        .extracting(PartitionReplicas::topic)
        .containsExactly("a", "a", "b");
    assertThat(assignedPartitions.partitions())
        .allMatch(partition -> partition.replicas().contains(1))
        .allMatch(partition -> partition.inSync().contains(1));
  }

  @Test
  void aDeletedTopicThatWaitsForABrokerIsLeftOut() throws Exception {
    kafka.topic("kept", 1, 3, 3, "");
    Answer.Partitions before = ask(ONE);
    kafka.topic("deleted", 1, 3, 3, "");
    server.set(kafka.state("deleted", 0), KafkaZnodeWriter.isr("[2]"));
    kafka.markDeleted("deleted");

    assertThat(ask(ONE)).isEqualTo(before);
    assertThat(assignedTo(ONE).partitions())
        .extracting(PartitionReplicas::topic)
        .containsExactly("kept");
  }

  @Test
  void anUnregisteredBrokerIsNotInSync() throws Exception {
    kafka.topic("a", 1, 4, 4, "");
    Answer.Partitions seen = ask(new BrokerSet(List.of(3), false));
    assertThat(seen.registeredBrokers()).containsExactly(0, 1, 2);
    assertThat(seen.counts())
        .extracting(t -> t.partitionHealth().isExcludedBrokerInSync())
        .containsExactly(false);
  }

  @Test
  void aPartitionWithoutStateHasNoReplicaInSync() throws Exception {
    kafka.topic("a", 2, 3, 3, "");
    server.client().delete(kafka.state("a", 0), -1);
    assertThat(ask(ONE).counts())
        .filteredOn(partitionCount -> !partitionCount.partitionHealth().isFullyInSync())
        .singleElement()
        .satisfies(partitionCount -> assertThat(partitionCount.examples()).hasToString("[a-0]"))
        .satisfies(
            partitionCount -> assertThat(partitionCount.partitionHealth().inSync()).isZero());
  }

  @Test
  void anInvalidPartitionStateIsAnError() throws Exception {
    kafka.topic("a", 150, 3, 3, "");
    server.set(kafka.state("a", 149), "{\"leader\":1}");
    assertThatThrownBy(() -> ask(ONE))
        .isInstanceOf(UnansweredException.class)
        .hasMessageContaining("the znode /kafka/brokers/topics/a/partitions/149/state")
        .hasMessageContaining("isr is missing");
  }

  @Test
  void anInaccessiblePartitionStateIsAnError() throws Exception {
    kafka.topic("a", 150, 3, 3, "");
    ACL nobody = new ACL(ZooDefs.Perms.ADMIN, new Id("world", "anyone"));
    server.client().setACL(kafka.state("a", 120), new ArrayList<>(List.of(nobody)), -1);
    assertThatThrownBy(() -> ask(ONE))
        .isInstanceOf(UnansweredException.class)
        .hasMessageContaining("NoAuth for /kafka/brokers/topics/a/partitions/120/state");
  }

  @Test
  void aStoppedServerIsAnError() throws Exception {
    kafka.topic("a", 1, 3, 3, "");
    ask(ONE);
    server.stopServer();
    assertThatThrownBy(() -> countByHealth(server.sessions(), query(ONE), new QueryDeadline(500)))
        .isInstanceOf(UnansweredException.class)
        .hasMessageContaining(server.connect());
  }

  @Test
  void znodesOfServersBefore36AreReadOneByOne() throws Exception {
    kafka.topic("a", 300, 3, 3, "");
    Answer supportsMultiRead = ask(ONE);
    try (ZkServer old = new ZkServer(directory.resolve("old"), false)) {
      KafkaZnodeWriter tree = new KafkaZnodeWriter(old, "/kafka", 0, 1, 2);
      tree.topic("a", 300, 3, 3, "");
      KafkaQuery.Partitions answer =
          new KafkaQuery.Partitions(
              MetadataSource.ofZooKeeper(old.connect(), "/kafka"),
              ONE,
              List.of(),
              true,
              3,
              TIMEOUT_MILLIS);
      for (int again = 0; again < 2; again++) {
        assertThat(countByHealth(old.sessions(), answer, new QueryDeadline(TIMEOUT_MILLIS)))
            .isEqualTo(supportsMultiRead);
      }
      assertThat(old.refused()).isEqualTo(1);
    }
  }

  /**
   * 12,000 partitions are more than the brokers of a cluster should hold. An answer that lists each
   * of them would not fit into a frame.
   */
  @Test
  void theAnswerForTwelveThousandPartitionsIsSmall() throws Exception {
    for (int i = 0; i < 600; i++) {
      kafka.topic("topic-with-a-usual-name-" + (1000 + i), 20, 3, 3, "");
    }
    server.set(kafka.state("topic-with-a-usual-name-1234", 7), KafkaZnodeWriter.isr("[1]"));
    Answer.Partitions seen = ask(ONE);
    assertThat(seen.counts().stream().mapToInt(PartitionCount::partitionCount).sum())
        .isEqualTo(12_000);
    assertThat(seen.counts())
        .filteredOn(partitionCount -> !partitionCount.partitionHealth().isFullyInSync())
        .singleElement()
        .satisfies(partitionCount -> assertThat(partitionCount.partitionCount()).isEqualTo(1))
        .satisfies(partitionCount ->
            assertThat(partitionCount.examples().get(0).inSync()).containsExactly(1));
    assertThat(seen.counts())
        .filteredOn(partitionCount -> partitionCount.partitionHealth().isFullyInSync())
        .singleElement()
        .satisfies(partitionCount -> assertThat(partitionCount.topicCount()).isEqualTo(600))
        .satisfies(partitionCount -> assertThat(partitionCount.topicNames()).hasSize(3));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new FrameWriter<>(bytes, Answer.class).send(1, seen);
    assertThat(bytes.size()).isLessThan(2000);
  }

  /** The partitions have no state, which saves the server's time and none of the probe's memory. */
  @Test
  void aClusterAtTheLimitIsReadTwiceAtOnceInTheProbesHeap() throws Exception {
    String assignment =
        IntStream.range(0, 100)
            .mapToObj(n -> "\"" + n + "\":[0,1,2]")
            .collect(Collectors.joining(","));
    for (int i = 0; i < ClusterLimits.PARTITIONS / 100; i++) {
      server.create(kafka.topic(GeneratedKafka.topic(i)), "{\"partitions\":{" + assignment + "}}");
    }
    server.flush();
    ProcessBuilder command = NodeHeaps.probe(TwoSnapshots.class);
    command.command().add(server.connect());
    Process probe = command.start();
    try {
      assertThat(probe.inputReader(StandardCharsets.UTF_8).lines())
          .containsExactly("250000", "250000");
    } finally {
      probe.destroyForcibly();
    }
  }

  /** Reads as status does, with and without the minimums, and prints the numbers of partitions. */
  static final class TwoSnapshots {
    private TwoSnapshots() {}

    public static void main(String[] arguments) {
      QueryDispatcher probe = new QueryDispatcher();
      MetadataSource source = MetadataSource.ofZooKeeper(arguments[0], "/kafka");
      Stream.of(true, false)
          .map(minimums -> new KafkaQuery.Partitions(source, ONE, List.of(), minimums, 3, 600_000))
          .map(query ->
              CompletableFuture.supplyAsync(
                  () -> probe.answer(query), task -> new Thread(task).start()))
          .toList()
          .forEach(answer ->
              System.out.println(
                  ((Answer.Partitions) answer.join()).counts().get(0).partitionCount()));
    }
  }
}
