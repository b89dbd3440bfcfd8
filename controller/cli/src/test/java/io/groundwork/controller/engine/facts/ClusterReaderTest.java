package io.groundwork.controller.engine.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.takeover.FormerMember.Stage;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Inventory;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterReaderTest {
  /** Every host is asked for its /etc/hosts if the address of any host is a name. */
  @Test
  void aPartOfTheHostsIsAskedForWhatTheWholeInventoryNeeds() {
    PlanContextBuilder cluster =
        PlanContextBuilder.of(
            """
            cluster: lab
            ssh: {user: ops}
            hosts:
              a: {address: 10.0.0.1}
              b: {address: b.example.com}
            """);
    cluster.facts("a").file("/etc/hosts", "10.0.0.2 b");
    Inventory part = cluster.inventory().filter(host -> host.name().equals("a"));
    Map<String, Facts> facts = new HashMap<>();

    new RunScenario(cluster)
        .run(context -> facts.putAll(new ClusterReader(context, part).read(Access.READ).facts()));

    assertThat(facts).containsOnlyKeys("a");
    assertThat(facts.get("a").text(LoopbackName.HOSTS_LINES)).hasValue("10.0.0.2 b");
  }

  @Test
  void aControllerIsKnownAsAdoptedInAPartWithoutBrokers() {
    String unit = "kafka-controller.service";
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .addKafka4Node(4, "[kafka-controller]")
            .set("/components/kafka/adopted", "true");
    cluster
        .facts("node4")
        .former(
            unit,
            Stage.FOUND,
            FormerProcessBuilder.kafka("4.3.1", "log.dirs=/var/lib/kafka-controller").build());
    Inventory part = cluster.inventory().filter(host -> host.name().equals("node4"));
    Map<String, Facts> facts = new HashMap<>();

    new RunScenario(cluster)
        .run(context -> facts.putAll(new ClusterReader(context, part).read(Access.READ).facts()));

    assertThat(facts.get("node4").pendingTakeover(unit)).isNotNull();
  }
}
