package io.groundwork.controller.engine;

import static io.groundwork.controller.engine.RunScenario.file;
import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.command.CheckCommand;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.command.VerifyCommand;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.Report.HostStates;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that read-only commands inspect every host that can be reached. */
@Timeout(20)
class ReadOnlyRunTest {
  private static final File CONF = file("/etc/keeper");
  private final RunScenario scenario = new RunScenario();

  /** Sets up one cluster in which c is switched off. */
  @BeforeEach
  void setUp() {
    for (String host : List.of("a", "b", "c")) {
      scenario.host(host, "keeper");
    }
    FakeComponent keeper = scenario.component("keeper", "keeper");
    scenario.phase(
        keeper,
        "Start",
        false,
        null,
        List.of(scenario.open("keeper", "quorum", null)),
        CONF,
        service("keeper", "/etc/keeper"));
    scenario.nodes.get("c").unreachable = "no route";
  }

  private void assertOthersChecked(HostStates hostStates) {
    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(hostStates.unreachable()).containsExactly("c");
    assertThat(scenario.events(Event.Note.class))
        .anyMatch(note -> "c".equals(note.host()) && note.text().startsWith("not checked"))
        .noneMatch(note -> note.text().startsWith("left unchanged"));
    assertThat(scenario.journal.of(" apply ")).isEmpty();
  }

  @Test
  void verifyChecksTheGatesAndTheOtherHosts() {
    scenario.nodes.get("b").differs(CONF, "content");
    HostStates hostStates = scenario.run(new VerifyCommand());
    assertOthersChecked(hostStates);
    assertThat(scenario.events(Event.GateChecked.class))
        .extracting("gate")
        .containsExactly("quorum");
    assertThat(scenario.journal.of(" observe")).containsOnly("a observe", "b observe");
    assertThat(hostStates.complete()).containsExactly("a");
  }

  @Test
  void aHostLostDuringObservationDoesNotHideTheOthers() {
    scenario.nodes.get("b").lossOnObserve = "no answer within 300 s";
    HostStates hostStates = scenario.run(new VerifyCommand());
    assertThat(hostStates.unreachable()).containsExactly("b", "c");
    assertThat(hostStates.complete()).containsExactly("a");
    assertThat(scenario.events(Event.GateChecked.class))
        .extracting("gate")
        .containsExactly("quorum");
  }

  @Test
  void planShowsTheChangesOfTheOtherHosts() {
    scenario.exit = new ExitCodes(2);
    scenario.nodes.get("b").differs(CONF, "content");
    assertOthersChecked(scenario.run(new PlanCommand()));
    assertThat(scenario.events(Event.ResourceDone.class))
        .filteredOn(done -> done.outcome() == Event.Outcome.WOULD_CHANGE)
        .extracting("host")
        .containsOnly("b");
  }

  @Test
  void checkCoversTheOtherHosts() {
    assertOthersChecked(scenario.run(new CheckCommand()));
    assertThat(scenario.journal.of(" gather conditions"))
        .containsExactlyInAnyOrder("a gather conditions", "b gather conditions");
  }
}
