package io.groundwork.controller.component.kafka.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.GroupRestartPolicy;
import io.groundwork.controller.fixture.FakeZnodes;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks which brokers may restart together. Brokers 0 and 2 (node1, node2) are in one rack. */
class RackRestartTest {
  private final FakeZnodes znodes = new FakeZnodes();
  private final PlanContextBuilder cluster =
      PlanContextBuilder.threeNodes()
          .brokersHaveRun()
          .set("/components/kafka/restart", "rack")
          .set("/components/kafka/rack", "a")
          .set("/hosts/node3/kafka/rack", "b");

  @BeforeEach
  void setUp() {
    for (int id = 0; id < 3; id++) {
      znodes.put("/kafka/brokers/ids/" + id, "{\"endpoints\":[\"PLAINTEXT://x:9092\"]}");
    }
    znodes.put("/kafka/controller", "{\"brokerid\":1}");
    Map.of("node1", 0, "node2", 2, "node3", 1)
        .forEach((host, id) ->
            cluster
                .facts(host)
                .file("/var/lib/kafka/meta.properties", "version=0\nbroker.id=" + id + "\n"));
  }

  private void topic(String replicas, String inSync, int minimum) {
    znodes.put("/kafka/brokers/topics/t", "{\"partitions\":{\"0\":" + replicas + "}}");
    znodes.put("/kafka/brokers/topics/t/partitions/0/state", "{\"isr\":" + inSync + "}");
    znodes.put(
        "/kafka/config/topics/t", "{\"config\":{\"min.insync.replicas\":\"" + minimum + "\"}}");
  }

  private GroupRestartPolicy racks() {
    return cluster.rollingRestartPolicy("kafka").groups();
  }

  private String obstacle() {
    return racks().obstacle(Set.of("node1", "node2"), (host, query) -> znodes.answer(query));
  }

  @Test
  void brokersGoTogetherIfEveryPartitionKeepsItsMinimum() {
    topic("[0,1]", "[0,1]", 1);
    assertThat(obstacle()).isNull();
    topic("[0,1,2]", "[0,1,2]", 1);
    assertThat(obstacle()).isNull();
    assertThat(racks().groupOf("node2")).isEqualTo("rack a");
  }

  @Test
  void aTopicThatIgnoresTheRacksIsNamed() {
    topic("[0,1,2]", "[0,1,2]", 2);
    assertThat(obstacle())
        .contains("min.insync.replicas: t-0 is on brokers [0, 1, 2]", "groundwork rebalance");
  }

  @Test
  void aReplicaThatIsNotInSyncDoesNotCount() {
    topic("[0,1,2]", "[0,2]", 1);
    assertThat(obstacle()).contains("t-0");
  }

  @Test
  void anUnprotectedTopicLosesNoMoreThanItWouldBrokerByBroker() {
    cluster.set("/components/kafka/unprotected", "[t]");
    topic("[0]", "[0]", 1);
    assertThat(obstacle()).isNull();
    topic("[0,2]", "[0,2]", 2);
    assertThat(obstacle()).contains("t-0");
  }

  @Test
  void theActiveControllerGoesAlone() {
    znodes.put("/kafka/controller", "{\"brokerid\":2}");
    assertThat(obstacle()).isEqualTo("broker 2 is the active controller");
  }

  @Test
  void theLastServingBrokersDoNotGoTogether() {
    znodes.remove("/kafka/brokers/ids/1");
    assertThat(obstacle()).isEqualTo("no other broker would serve");
  }

  @Test
  void whatCannotBeReadIsAnObstacle() {
    assertThat(
            racks()
                .obstacle(
                    Set.of("node1", "node2"),
                    (host, query) -> new Answer.Failure("timeout", false)))
        .contains("cannot be read", "timeout");
  }

  @Test
  void aBrokerThatHasLostALogDirectoryGoesAlone() {
    cluster.reinstall("node2");
    assertThat(obstacle()).isEqualTo("node2 starts without the data of a log directory");
  }

  @Test
  void brokersGoOneAtATimeDuringAMigration() {
    cluster
        .set("/components/kafka/version", "3.9.2")
        .set("/components/kafka/metadata", "migrating")
        .set("/hosts/node1/roles", "[zookeeper, kafka, kafka-controller]")
        .set("/hosts/node1/kafka-controller/id", "3000");
    assertThat(obstacle()).contains("during the migration");
  }

  @Test
  void theSettingChangesNothingOnTheHosts() {
    PlanContextBuilder kafka4 = Kafka4Install.complete().set("/components/kafka/rack", "a");
    for (String component : List.of("kafka", "kafka-controller")) {
      List<Resource> before =
          kafka4.set("/components/kafka/restart", "broker").resources(component, "node1");
      assertThat(kafka4.rollingRestartPolicy(component).groups()).isNull();

      assertThat(kafka4.set("/components/kafka/restart", "rack").resources(component, "node1"))
          .isEqualTo(before);
    }
    assertThat(kafka4.rollingRestartPolicy("kafka-controller").groups()).isNull();
    assertThat(cluster.rollingRestartPolicy("zookeeper").groups()).isNull();
  }

  @Test
  void theSettingIsOneForAllBrokersAndNeedsTheirRacks() {
    assertThat(cluster.validate("kafka").messages()).isEmpty();
    cluster.remove("/components/kafka/rack");
    assertThat(cluster.validate("kafka").messages())
        .contains("restart is rack, but node1 has no rack");
    cluster.set("/hosts/node2/kafka/restart", "broker");
    assertThat(cluster.validate("kafka").messages())
        .contains("brokers of one cluster have different values of restart");
  }
}
