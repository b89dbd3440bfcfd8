package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that the order of the hosts in the inventory changes nothing on any host. */
class HostOrderTest {

  @Test
  void aNewClusterIsTheSame() {
    expectSamePlan(PlanContextBuilder.kafka4().addKafka4Node(4, "[kafka]"));
    expectSamePlan(PlanContextBuilder.threeNodes());
  }

  @Test
  void anInstalledClusterIsTheSame() {
    expectSamePlan(Kafka4Install.complete().addKafka4Node(4, "[kafka-controller]"));
  }

  @Test
  void brokersWithDifferentDefaultsAreTheSame() {
    PlanContextBuilder cluster = Kafka4Install.complete().addKafka4Node(4, "[kafka]");
    String started = "/var/lib/groundwork/started/kafka.service/etc/kafka/server.properties#";
    cluster.facts("node3").file(started + "min.insync.replicas", "min.insync.replicas=1");
    cluster.facts("node2").wipe(started);
    expectSamePlan(cluster);
  }

  private static void expectSamePlan(PlanContextBuilder cluster) {
    Map<String, List<Resource>> plan = plan(cluster);
    assertThat(plan(cluster.reverseHosts())).isEqualTo(plan);
  }

  private static Map<String, List<Resource>> plan(PlanContextBuilder cluster) {
    Map<String, List<Resource>> plan = new TreeMap<>();
    for (String component : List.of("hosts", "jdk", "zookeeper", "kafka-controller", "kafka")) {
      for (String host : cluster.hosts()) {
        plan.put(component + " on " + host, cluster.resources(component, host));
      }
    }
    return plan;
  }
}
