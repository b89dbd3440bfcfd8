package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Report.HostStates;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class StageRunnerTest {
  private static final File NAMES = RunScenario.file("/etc/names");
  private static final File INTERMEDIATE = RunScenario.file("/etc/keeper.half");
  private static final File COMPLETE = RunScenario.file("/etc/keeper");
  private static final Service BROKER = RunScenario.service("broker", "/etc/broker");
  private final RunScenario scenario = new RunScenario();
  private final AtomicReference<Verdict> intermediate =
      new AtomicReference<>(new Verdict.Pass("yes"));

  @BeforeEach
  void setUp() {
    for (String host : List.of("a", "b", "c")) {
      scenario.host(host, "names", "keeper", "broker");
    }
    scenario.phase(scenario.component("names", null), "Names", NAMES);
    FakeComponent keeper = scenario.component("keeper", "keeper");
    scenario.phase(
        keeper, "Start", false, null, List.of(scenario.open("keeper", "all", null)), COMPLETE);
    scenario.phase(scenario.component("broker", "keeper"), "Start", BROKER);
    keeper.stages.add(
        Stage.transition(
            "a and b first",
            Set.of("a", "b"),
            List.of(
                new Phase(
                        "keeper",
                        "Start",
                        Map.of("a", List.of(INTERMEDIATE), "b", List.of(INTERMEDIATE)))
                    .withGates(
                        List.of(scenario.gate("keeper", "half way", null, false, intermediate))))));
    scenario.differs("names", NAMES, "content");
    scenario.differs("keeper", INTERMEDIATE, "content");
    scenario.differs("keeper", COMPLETE, "content");
    scenario.differs("broker", BROKER, "restart");
  }

  @Test
  void eachStepIsCompleteBeforeTheNextBegins() {
    HostStates hostStates = scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isZero();
    assertThat(hostStates.complete()).containsExactly("a", "b", "c");
    int gate = scenario.journal.at("gate half way");
    assertThat(gate).isGreaterThan(scenario.journal.at("b apply " + INTERMEDIATE.id()));
    for (String host : List.of("a", "b")) {
      assertThat(scenario.journal.at(host + " apply " + NAMES.id())).isLessThan(gate);
    }
    for (String host : List.of("a", "b", "c")) {
      assertThat(scenario.journal.at(host + " apply " + COMPLETE.id())).isGreaterThan(gate);
      assertThat(scenario.journal.at(host + " apply " + BROKER.id())).isGreaterThan(gate);
    }
    assertThat(scenario.events(Event.Note.class)).anyMatch(n -> n.text().equals("a and b first"));
  }

  @Test
  void aStepThatFailsEndsTheMigration() {
    intermediate.set(new Verdict.NotYet("b does not follow"));
    HostStates hostStates = scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(hostStates.complete()).isEmpty();
    assertThat(scenario.journal.of(COMPLETE.id() + " ")).isEmpty();
    assertThat(scenario.journal.of("apply " + BROKER.id())).isEmpty();
  }

  @Test
  void aLimitThatExcludesAMemberIsRefused() {
    scenario.limit = List.of("a");
    assertThatThrownBy(() -> scenario.run(new InstallCommand()))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("a and b first");
    assertThat(scenario.journal.of("apply")).isEmpty();
  }

  @Test
  void aPlanShowsTheStepsAndChangesNothing() {
    scenario.run(new PlanCommand());
    assertThat(scenario.events(Event.Note.class)).anyMatch(n -> n.text().equals("a and b first"));
    assertThat(scenario.journal.of("apply")).isEmpty();
  }
}
