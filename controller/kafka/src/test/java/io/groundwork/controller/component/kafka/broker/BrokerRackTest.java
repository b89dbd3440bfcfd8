package io.groundwork.controller.component.kafka.broker;

import static io.groundwork.controller.fixture.Kafka4Install.BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what the rack of a broker has an effect on. Brokers 0, 1, 2 are on node1 to 3. */
class BrokerRackTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();

  private List<String> restartOrder() {
    return cluster
        .rollingRestartPolicy(BROKER)
        .restartOrder(cluster.hosts(), (host, query) -> new Answer.Text(""));
  }

  @Test
  void theRackIsWrittenToTheBrokersProperties() {
    cluster.set("/hosts/node2/kafka/rack", "b");

    assertThat(cluster.file("/etc/kafka/server.properties", "kafka", "node2").content())
        .contains("\nbroker.rack=b\n");
    assertThat(cluster.file("/etc/kafka/server.properties", "kafka", "node1").content())
        .doesNotContain("broker.rack");
  }

  @Test
  void oneRackIsRestartedAfterTheOther() {
    assertThat(restartOrder()).containsExactly("node1", "node2", "node3");
    cluster.set("/hosts/node1/kafka/rack", "b");
    cluster.set("/hosts/node2/kafka/properties/broker.rack", "a");
    cluster.set("/hosts/node3/kafka/rack", "b");
    assertThat(restartOrder()).containsExactly("node2", "node1", "node3");
  }
}
