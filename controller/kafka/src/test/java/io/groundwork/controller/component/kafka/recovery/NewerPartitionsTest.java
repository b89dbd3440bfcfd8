package io.groundwork.controller.component.kafka.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.RecoveryAnswer;
import io.groundwork.agent.query.RecoveryAnswer.KafkaState;
import io.groundwork.agent.query.RecoveryAnswer.KnownPartition;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryAnswer.StoredReplica;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The chosen copy has orders-0 in leader epoch 3, in sync on the brokers of node1 and node2. */
class NewerPartitionsTest {
  private static final MetadataCopy CHOSEN = copy(100, "orders-0", "first");

  private final PlanContext hosts = PlanContextBuilder.kafka4().planContext();
  private final MetadataQuorum quorum = MetadataQuorum.of(hosts).get(0);
  private final List<SurvivingCopy> copies =
      new ArrayList<>(List.of(SurvivingCopy.of(quorum.members().get(0), CHOSEN, List.of())));
  private final Map<String, Map<String, StoredReplica>> disks = new HashMap<>();

  private static MetadataCopy copy(long offset, String partition, String topicId) {
    var partitions = Map.of(partition, new KnownPartition(topicId, 3, List.of(0, 1)));
    return new MetadataCopy(
        new LogEnd(1, offset),
        1,
        Map.of(),
        Map.of(),
        List.of(),
        new KafkaState("", partitions, 2000, false),
        null);
  }

  private void store(String host, String topicId, long end, long watermark, long producerId) {
    var log = new HostAnswer.ReplicaEnd(new LogEnd(3, end), watermark, topicId);
    disks.put(host, Map.of("orders-0", new StoredReplica(log, 3, producerId)));
  }

  private NewerPartitions find() throws UnreadableException {
    return NewerPartitions.find(
        new QuorumSurvey(quorum, copies),
        copies.get(0),
        hosts,
        (host, query) ->
            query instanceof RecoveryQuery.Replicas
                ? new RecoveryAnswer.Replicas(disks.getOrDefault(host, Map.of()))
                : CHOSEN);
  }

  @Test
  void aReplicaMayLackUncommittedMessagesOrBeOutOfSync() throws Exception {
    store("node1", "first", 50, 40, 1999);
    store("node2", "first", 40, 40, 1999);
    store("node3", "first", 10, 10, -1);

    assertThat(find())
        .isEqualTo(
            new NewerPartitions(List.of(), Map.of(), Set.of(), Map.of("orders-0", Set.of(0, 1))));
  }

  @Test
  void anInSyncReplicaWithoutCommittedMessagesIsNamed() throws Exception {
    store("node1", "first", 50, 45, -1);
    store("node2", "first", 40, 40, -1);

    assertThat(find().doubts().get("orders")).contains("counts node2 as in sync");
  }

  @Test
  void aProducerIdThatWouldBeIssuedAgainProvesAnOldCopy() throws Exception {
    store("node1", "first", 50, 50, 2000);

    assertThat(find().proofs()).singleElement().asString().contains("producer id 2000");
  }

  @Test
  void anotherTopicOfTheSameNameIsNewerUnlessTheBrokersOlderCopyHasIt() throws Exception {
    store("node3", "other", 50, 50, -1);
    assertThat(find().doubts()).containsOnlyKeys("orders");

    copies.add(
        SurvivingCopy.of(quorum.observers().get(2), copy(60, "orders-0", "other"), List.of()));
    assertThat(find().isEmpty()).isTrue();
  }

  @Test
  void aPartitionThatOnlyAnOutOfSyncReplicaHasIsNamedAsLost() throws Exception {
    store("node3", "first", 10, 10, -1);

    assertThat(find().withoutInSync()).containsExactly("orders-0");
  }
}
