package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Archive;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.ResultEvent.PlannedChanges;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers --only on hosts that lack the JDK, with the real components. */
@Timeout(60)
class OmittedComponentsTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private final RunScenario scenario = new RunScenario(cluster);

  private void archiveDiffers(String component, String what) {
    scenario.nodes.get("node2").differs(cluster.resource(Archive.class, component, "node2"), what);
  }

  private List<Finding> errors(Operation command, String... only) {
    archiveDiffers(only[0], "present");
    scenario.only = List.of(only);
    scenario.run(command);
    return scenario.events(Finding.class).stream().filter(f -> f.level() == Level.ERROR).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "kafka"})
  void installRefusesBeforeAnyChange(String component) {
    archiveDiffers("jdk", "present");
    assertThat(errors(new InstallCommand(), component))
        .singleElement()
        .asString()
        .contains("node2", "version: jdk", "with --only hosts,jdk," + component);
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of(" apply ")).isEmpty();
  }

  @Test
  void planRefusesToo() {
    archiveDiffers("jdk", "present");
    assertThat(errors(new PlanCommand(), "zookeeper")).hasSize(1);
  }

  @Test
  void aSelectedJdkMayBeMissing() {
    archiveDiffers("jdk", "present");
    assertThat(errors(new PlanCommand(), "zookeeper", "jdk")).isEmpty();
    assertThat(scenario.events(PlannedChanges.class)).hasSize(1);
  }

  @Test
  void aJdkWithChangedFilesMayBeLeftOut() {
    archiveDiffers("jdk", "tree");
    assertThat(errors(new PlanCommand(), "zookeeper")).isEmpty();
    assertThat(scenario.events(PlannedChanges.class)).hasSize(1);
  }
}
