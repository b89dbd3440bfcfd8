package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlanContextTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  @Test
  void aClusterIsDescribedOnce() {
    PlanContext planContext = cluster.planContext();
    assertThat(Brokers.of(planContext).orElseThrow())
        .isSameAs(Brokers.of(planContext).orElseThrow());
  }

  @Test
  void newFactsOfTheSameInventoryGiveANewDescription() {
    PlanContext before = cluster.planContext();
    assertThat(Brokers.of(before).orElseThrow().launches()).isEmpty();

    cluster
        .facts("node1")
        .file(
            ServiceStartRecord.path("kafka.service"),
            "ExecStart=java -cp /opt/kafka/3.9.2/libs/* kafka.Kafka");
    Map<String, Facts> facts = cluster.planContext().facts();
    PlanContext after = new PlanContext(before.inventory(), facts, before.archives());
    assertThat(Brokers.of(after).orElseThrow().launches()).hasSize(1);
  }

  @Test
  void aLaterChangeOfTheGivenFactsDoesNotReachIt() {
    Map<String, Facts> facts = new HashMap<>(cluster.planContext().facts());
    PlanContext planContext = new PlanContext(cluster.inventory(), facts, Map.of());
    facts.clear();
    assertThat(planContext.facts()).containsOnlyKeys("node1", "node2", "node3");
  }
}
