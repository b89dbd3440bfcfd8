package io.groundwork.probe.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunningBrokersTest {
  private final FakeAdmin kafka = new FakeAdmin();
  private final RunningBrokers brokers =
      new RunningBrokers(kafka.admin(), new QueryDeadline(30_000));

  @BeforeEach
  void theFirstBrokerIsListedButSilent() {
    kafka.refusals.add(new TimeoutException("Timed out waiting for a node assignment."));
    kafka.topic("offline", List.of(0), List.of(0));
  }

  private void migrate() {
    kafka.set(
        ConfigResource.Type.BROKER,
        "1",
        ConfigSource.STATIC_BROKER_CONFIG,
        RunningBrokers.MIGRATION,
        "true");
  }

  @Test
  void aFencedBrokerThatAMigrationStillListsIsLeftOut() throws Exception {
    migrate();

    assertThat(brokers.settings()).containsOnlyKeys(1, 2);
  }

  @Test
  void aSilentBrokerInTheIsrOfALeaderIsNotTakenForFenced() {
    migrate();
    List<Node> both = List.of(new Node(1, "b", 9092), new Node(0, "a", 9092));
    var partition = new TopicPartitionInfo(0, both.get(0), both, both);
    kafka.topics.put("orders", new TopicDescription("orders", false, List.of(partition)));

    assertThatThrownBy(brokers::settings).hasMessageContaining("broker 0");
  }

  @Test
  void outsideOfAMigrationEveryListedBrokerMustAnswer() {
    assertThatThrownBy(brokers::settings).hasMessageContaining("broker 0");
  }
}
