package io.groundwork.probe.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.Slowness;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionCount;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.cluster.KafkaMetadataReader.HostPort;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** Reads the state of three brokers, 0 to 2, from the brokers themselves. */
class KafkaMetadataReaderTest {
  private static final int QUERY_MILLIS = 20_000;
  private static final MetadataSource SOURCE = MetadataSource.ofBrokers("b:9092");
  private static final BrokerSet ONE = new BrokerSet(List.of(1), false);
  private final FakeAdmin cluster = new FakeAdmin();
  private int slowness = 1;

  private KafkaMetadataReader reader() {
    return new KafkaMetadataReader(
        cluster.admin(), new QueryDeadline(QUERY_MILLIS), new Slowness(() -> slowness));
  }

  @Test
  void theRegistryHasBrokersAndTheActiveController() throws Exception {
    assertThat(reader().readRegistry())
        .isEqualTo(
            new ClusterAnswer.Registry(
                Map.of(0, "10.0.0.0:9092", 1, "10.0.0.1:9092", 2, "10.0.0.2:9092"), 3000));
    assertThat(HostPort.of("fd00::1", 9092)).isEqualTo("[fd00::1]:9092");
  }

  @Test
  void withoutAnActiveControllerTheBrokersStillAnswer() throws Exception {
    cluster.refusals.add(new TimeoutException("no controller"));
    assertThat(reader().readRegistry().controller()).isNull();
  }

  @Test
  void onASlowMachineALateControllerIsAMissingAnswer() {
    slowness = 10;
    cluster.refusals.add(new TimeoutException("late"));
    assertThatThrownBy(reader()::readRegistry)
        .hasMessageContaining("finding the active controller");
  }

  @Test
  void partitionsAreCountedWithTheEffectiveMinimum() throws Exception {
    cluster.topic("a", List.of(0, 1, 2), List.of(0, 1, 2));
    cluster.topic("b", List.of(1, 2), List.of(2));
    for (String topic : List.of("a", "b")) {
      cluster.set(
          ConfigResource.Type.TOPIC,
          topic,
          ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
          TopicMinimums.SETTING,
          "2");
    }
    Answer.Partitions counted =
        (Answer.Partitions)
            reader()
                .snapshot(true)
                .countByHealth(
                    new KafkaQuery.Partitions(SOURCE, ONE, List.of("b"), true, 3, QUERY_MILLIS));
    assertThat(counted.registeredBrokers()).containsExactly(0, 1, 2);
    assertThat(counted.controller()).isEqualTo(3000);
    assertThat(counted.assignedBrokers()).containsExactly(0, 1, 2);
    assertThat(counted.counts())
        .extracting(PartitionCount::partitionHealth)
        .containsExactly(
            new PartitionHealth(3, 2, 3, 2, true, true, true, false, 2, false),
            new PartitionHealth(2, 1, 1, 1, false, true, false, false, 2, true));
  }

  @Test
  void replicasThatMayStillBeElectedCountAsComplete() throws Exception {
    cluster.topic("a", List.of(0, 1), List.of(0));
    cluster.topic("b", List.of(1, 2), List.of(), 1);
    cluster.topic("c", List.of(0, 2), List.of(0, 2));
    assertThat(reader().listAssignments(new KafkaQuery.Assignments(SOURCE, ONE, QUERY_MILLIS)))
        .isEqualTo(
            new Answer.AssignedPartitions(
                List.of(0, 1, 2),
                List.of(
                    new PartitionReplicas("a", 0, List.of(0, 1), List.of(0)),
                    new PartitionReplicas("b", 0, List.of(1, 2), List.of(1)))));
  }

  @Test
  void aTopicThatIsDeletedMeanwhileIsLeftOut() throws Exception {
    cluster.topic("a", List.of(0, 1), List.of(0, 1));
    cluster.topics.put("deleted", null);
    Answer.AssignedPartitions assigned =
        (Answer.AssignedPartitions)
            reader().listAssignments(new KafkaQuery.Assignments(SOURCE, ONE, QUERY_MILLIS));
    assertThat(assigned.partitions()).extracting(PartitionReplicas::topic).containsExactly("a");
  }

  @Test
  void theLastLeaderIsNamedBesideAnEligibleReplica() throws Exception {
    Node eligible = new Node(0, "a", 9092);
    Node last = new Node(1, "b", 9092);
    var partition =
        new TopicPartitionInfo(
            0, null, List.of(eligible, last), List.of(), List.of(eligible), List.of(last));
    cluster.topics.put("a", new TopicDescription("a", false, List.of(partition)));

    var assigned = reader().listAssignments(new KafkaQuery.Assignments(SOURCE, ONE, QUERY_MILLIS));

    assertThat(assigned.partitions().get(0).inSync()).containsExactly(0);
    assertThat(assigned.lastLeaders()).isEqualTo(Map.of("a-0", 1));
  }
}
