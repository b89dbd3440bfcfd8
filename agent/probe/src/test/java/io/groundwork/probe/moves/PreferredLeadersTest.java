package io.groundwork.probe.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.NotControllerException;
import org.junit.jupiter.api.Test;

/** Returns a partition to broker 0, while broker 1 leads it. */
class PreferredLeadersTest {
  private final FakeAdmin kafka = new FakeAdmin();
  private final AtomicInteger forgotten = new AtomicInteger();

  PreferredLeadersTest() {
    List<Node> replicas = List.of(new Node(0, "a", 9092), new Node(1, "b", 9092));
    var partition = new TopicPartitionInfo(0, replicas.get(1), replicas, replicas);
    kafka.topics.put("t", new TopicDescription("t", false, List.of(partition)));
  }

  private Answer returnNext() throws Exception {
    return new PreferredLeaders(
            kafka.admin(), forgotten::incrementAndGet, new QueryDeadline(10_000))
        .returnNext(new KafkaQuery.ReturnLeaders("a:9092", List.of(0), 10_000));
  }

  @Test
  void aClientThatAsksAFormerControllerIsReplaced() {
    kafka.refusals.add(new NotControllerException("not the controller"));

    assertThatThrownBy(this::returnNext).hasMessageContainingAll("leader: 1", "not the controller");
    assertThat(forgotten).hasValue(1);
  }

  @Test
  void anElectionThatKafkaHasMadeMeanwhileIsNoFailure() {
    kafka.refusals.add(new ElectionNotNeededException("not needed"));

    assertThatThrownBy(this::returnNext).hasMessageEndingWith("their preferred leader: 0");
    assertThat(forgotten).hasValue(0);
  }
}
