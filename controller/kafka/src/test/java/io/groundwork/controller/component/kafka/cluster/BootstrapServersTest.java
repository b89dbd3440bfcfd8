package io.groundwork.controller.component.kafka.cluster;

import static io.groundwork.controller.fixture.Kafka4Install.BROKER;
import static io.groundwork.controller.fixture.Kafka4Install.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the addresses at which processes find the controllers. They are part of the files with
 * which brokers start, so a change of the addresses restarts every broker.
 */
class BootstrapServersTest {
  private static final String FIRST = "10.77.0.11:9093,10.77.0.12:9093,10.77.0.13:9093";
  private PlanContextBuilder cluster = Kafka4Install.complete();

  private String broker(String host) {
    return servers("/etc/kafka/server.properties", BROKER, host);
  }

  private String controller(String host) {
    return servers("/etc/kafka-controller/controller.properties", CONTROLLER, host);
  }

  private String servers(String file, String component, String host) {
    String key = "controller.quorum.bootstrap.servers=";
    return cluster
        .file(file, component, host)
        .content()
        .lines()
        .filter(line -> line.startsWith(key))
        .findFirst()
        .orElseThrow()
        .substring(key.length());
  }

  @Test
  void additionalControllersRestartNothing() {
    cluster.addKafka4Node(4, "[kafka-controller]").addKafka4Node(5, "[kafka-controller]");
    for (String host : List.of("node1", "node2", "node3")) {
      assertThat(broker(host)).isEqualTo(FIRST);
      assertThat(controller(host)).isEqualTo(FIRST);
    }
    assertThat(controller("node4")).isEqualTo(FIRST + ",10.77.0.14:9093,10.77.0.15:9093");
  }

  @Test
  void aRemovedControllerRestartsNothing() {
    cluster.set("/hosts/node3/roles", "[kafka]");
    assertThat(broker("node1")).isEqualTo(FIRST);
  }

  @Test
  void theAddressesAreReplacedWhenFewerThanTwoAreLeft() {
    cluster.set("/hosts/node2/roles", "[kafka]").set("/hosts/node3/roles", "[kafka]");
    cluster.addKafka4Node(4, "[kafka-controller]").addKafka4Node(5, "[kafka-controller]");
    assertThat(broker("node1")).isEqualTo("10.77.0.11:9093,10.77.0.14:9093,10.77.0.15:9093");
  }

  @Test
  void aClusterThatBeganWithOneControllerLearnsTheOthers() {
    cluster = PlanContextBuilder.kafka4();
    cluster.set("/hosts/node2/roles", "[kafka]").set("/hosts/node3/roles", "[kafka]");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    assertThat(broker("node2")).isEqualTo("10.77.0.11:9093");
    cluster.set("/hosts/node2/roles", "[kafka, kafka-controller]");
    cluster.set("/hosts/node3/roles", "[kafka, kafka-controller]");
    assertThat(broker("node2")).isEqualTo(FIRST);
  }
}
