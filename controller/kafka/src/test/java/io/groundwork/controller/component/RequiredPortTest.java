package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.RequiredPort.Outsiders;
import io.groundwork.controller.component.kafka.KafkaComponent;
import io.groundwork.controller.component.zookeeper.ZooKeeperComponent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which ports each role needs open in a firewall, and for which sources. */
class RequiredPortTest {

  private static List<String> of(Component component, PlanContextBuilder cluster, String host) {
    return component.requirements(cluster.inventory(), cluster.host(host)).ports().stream()
        .map(o -> o.ports() + " " + String.join(",", o.hosts()) + (o.clients() ? " clients" : ""))
        .toList();
  }

  @Test
  void onlyMembersNeedTheEnsemblePorts() {
    PlanContextBuilder cluster =
        PlanContextBuilder.threeNodes()
            .set("/hosts/node1/roles", "[zookeeper]")
            .set("/hosts/node3/roles", "[kafka]");
    assertThat(of(new ZooKeeperComponent(), cluster, "node1"))
        .containsExactly(
            "2181/tcp node1,node2,node3 clients", "2888/tcp node1,node2", "3888/tcp node1,node2");
  }

  @Test
  void aStandaloneServerNeedsNoPeerPorts() {
    assertThat(of(new ZooKeeperComponent(), PlanContextBuilder.nodes(1), "node1"))
        .containsExactly("2181/tcp node1 clients");
  }

  @Test
  void brokersAndClientsNeedTheBrokerPort() {
    PlanContextBuilder cluster =
        PlanContextBuilder.threeNodes().set("/hosts/node2/roles", "[zookeeper]");
    assertThat(of(new KafkaComponent(), cluster, "node1"))
        .containsExactly("9092/tcp node1,node3 clients");
  }

  @Test
  void portsAreWrittenInFirewallNotation() {
    RequiredPort range = RequiredPort.tcp("NodePort services", 30_000).through(32_767);
    assertThat(range.ports()).isEqualTo("30000-32767/tcp");
    assertThat(RequiredPort.udp("NTP", 123).fromNetworks(List.of("10.0.0.0/8", "10.0.0.0/8")))
        .isEqualTo(
            new RequiredPort(
                "NTP", "udp", 123, 123, List.of(), List.of("10.0.0.0/8"), Outsiders.NONE));
  }
}
