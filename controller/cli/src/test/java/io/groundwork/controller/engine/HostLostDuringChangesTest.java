package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report.HostStates;
import org.junit.jupiter.api.Test;

/** Covers a host whose connection breaks while changes are applied. */
class HostLostDuringChangesTest {
  private static final File FIRST = RunScenario.file("/first");
  private static final File SECOND = RunScenario.file("/second");
  private final RunScenario scenario = new RunScenario();

  @Test
  void aHostLostWhileItChangesCountsAsPartlyChanged() {
    scenario.host("a", "keeper");
    applies(FIRST);
    scenario
        .nodes
        .get("a")
        .whileApplying
        .put(FIRST.id(), () -> scenario.nodes.get("a").lose("cut"));

    HostStates hostStates = scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(hostStates.partial()).containsExactly("a");
    assertThat(scenario.events(Event.Failed.class)).hasSize(1);
  }

  @Test
  void theOthersStopEvenWhenNoneWaitsForTheLostHost() {
    scenario.host("a", "keeper");
    scenario.host("b");
    applies(FIRST, SECOND);
    scenario
        .nodes
        .get("a")
        .whileApplying
        .put(FIRST.id(), () -> scenario.nodes.get("b").lose("cut"));

    HostStates hostStates = scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.journal.of("apply")).containsExactly("a apply " + FIRST.id());
    assertThat(hostStates.partial()).containsExactly("a");
    assertThat(scenario.events(Event.Failed.class))
        .singleElement()
        .satisfies(failed -> assertThat(failed.host()).isEqualTo("b"));
  }

  private void applies(File... files) {
    FakeComponent keeper = scenario.component("keeper", "keepers");
    scenario.phase(keeper, "Configure", files);
    for (File file : files) {
      scenario.differs("keeper", file, "content");
    }
  }
}
