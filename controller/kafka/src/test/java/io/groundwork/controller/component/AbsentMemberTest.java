package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.api.Test;

/** Checks when a cluster may change although a member cannot be reached. */
class AbsentMemberTest {
  private static String obstacle(PlanContextBuilder cluster, String component) {
    return ((ClusteredComponent) PlanContextBuilder.component(component))
        .changeBlockedBy(cluster.planContext());
  }

  private static PlanContextBuilder running() {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4().unreachable("node3");
    for (String node : new String[] {"node1", "node2"}) {
      started(cluster, node, "4.4.0");
    }
    return cluster;
  }

  private static void started(PlanContextBuilder cluster, String node, String version) {
    cluster
        .facts(node)
        .listener(9092, "kafka.service")
        .file(
            "/var/lib/groundwork/started/kafka.service/etc/systemd/system/kafka.service",
            "ExecStart=java -cp /opt/kafka/" + version + "/libs/* kafka.Kafka");
  }

  @Test
  void aRunningKafkaClusterMayChange() {
    assertThat(obstacle(running(), "kafka")).isNull();
  }

  @Test
  void anUpgradeNeedsAllBrokers() {
    PlanContextBuilder cluster = running();
    started(cluster, "node2", "4.3.0");
    assertThat(obstacle(cluster, "kafka")).contains("version");
  }

  @Test
  void aClusterThatDoesNotRunStaysAsItIs() {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4().unreachable("node3");
    assertThat(obstacle(cluster, "kafka")).isEqualTo("no broker is running");
  }

  @Test
  void aNewControllerNeedsAllOthers() {
    assertThat(obstacle(running(), "kafka-controller")).contains("when one is added");
  }

  @Test
  void aNewListOfZooKeeperMembersNeedsAllOfThem() {
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes().unreachable("node3");
    assertThat(obstacle(cluster, "zookeeper")).contains("when their list changes");
  }
}
