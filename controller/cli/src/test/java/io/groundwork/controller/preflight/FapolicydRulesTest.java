package io.groundwork.controller.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.platform.Fapolicyd;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.docs.AllComponents;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FapolicydRulesTest {
  @Test
  void theRulesOfTheFirstErrorAllowTheProgramsOfEveryComponent(@TempDir Path authority) {
    List<String> planned =
        AllComponents.clusters(authority).stream()
            .flatMap(cluster -> programDirectories(cluster.planContext()))
            .toList();

    assertThat(planned).contains("/opt/kafka/").isSubsetOf(Fapolicyd.allDirectories());
  }

  private static Stream<String> programDirectories(PlanContext planContext) {
    return AllComponents.components().stream()
        .filter(component -> !planContext.hostsWith(component.schema().name()).isEmpty())
        .flatMap(component -> component.phases(planContext).stream())
        .flatMap(phase -> phase.resourcesByHost().values().stream())
        .flatMap(List::stream)
        .flatMap(PrerequisiteChecks::programDirectory);
  }
}
