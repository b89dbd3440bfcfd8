package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.command.RebalanceOperation.Measure;
import io.groundwork.controller.command.RebalanceOperation.RebalanceOptions;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.api.Test;

class RebalanceOperationTest {
  @Test
  void anotherIdOnADiskIsNamedAsACause() {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    cluster
        .facts("node2")
        .file(
            "/var/lib/kafka/meta.properties",
            "version=1\ncluster.id=0vHteONKQe-N1U1BqBMFog\nnode.id=77\n");
    RebalanceOperation rebalance =
        new RebalanceOperation(new RebalanceOptions(1, Measure.replicas, true, UserConsent.GIVEN));

    assertThatThrownBy(() -> new RunScenario(cluster).run(rebalance))
        .hasMessageContaining("its disk has another id than the inventory");
  }
}
