package io.groundwork.controller.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosisRequestsTest {
  @Test
  void aDiagnosisLooksAtTheLogDirectoryOfItsService() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .set("/components/kafka/logging", "{directory: /log/broker}")
            .set("/components/kafka-controller/logging", "{directory: /log/controller}");
    var broker = new Gate.Suspect("node1", "kafka.service", 9092, "/var/lib/kafka");
    List<String> paths = new ArrayList<>();

    new RunScenario(cluster)
        .run(context ->
            paths.addAll(
                new DiagnosisRequests(context, new PhaseList(List.of())).of(broker).paths()));

    assertThat(paths).containsExactly("/var/lib/kafka", "/log/broker");
  }
}
