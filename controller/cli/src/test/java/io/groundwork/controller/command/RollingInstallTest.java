package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.report.Report.HostStates;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Covers installs that restart members of a running cluster. */
@Timeout(20)
class RollingInstallTest extends InstallScenario {
  @Test
  void runningMembersRestartOneAtATimeWithTheLeaderLast() {
    for (FakeSession node : scenario.nodes.values()) {
      node.afterApplying.put(KEEPER_CONF.id(), n -> n.differs(KEEPER, "restart"));
    }
    scenario.differs("keeper", KEEPER_CONF, "content");
    install();

    assertThat(scenario.exit()).isZero();
    assertThat(
            scenario.journal.lines().stream()
                .filter(l -> l.equals("gate quorum") || l.contains("apply service")))
        .containsExactly(
            "gate quorum",
            "a apply service keeper.service",
            "gate quorum",
            "c apply service keeper.service",
            "gate quorum",
            "b apply service keeper.service",
            "gate quorum");
    List<String> lines = scenario.journal.lines();
    int first = scenario.journal.at("a apply service keeper.service");
    int second = scenario.journal.at("c apply service keeper.service");
    assertThat(lines.subList(first, second))
        .containsSubsequence("gate serving of a", "gate quorum");
    assertThat(lines.subList(0, first)).noneMatch(line -> line.startsWith("gate serving"));
  }

  @Test
  void nothingChangesIfTheUserDoesNotWantTheRestart() {
    List<String> questions = new ArrayList<>();
    scenario.nodes.get("a").differs(KEEPER, "restart");
    scenario.run(new InstallCommand(question -> !questions.add(question)));

    assertThat(questions).singleElement().asString().contains("will restart");
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of(" apply ")).isEmpty();
  }

  @Test
  void theQuestionNamesWhatCannotBeTakenBack() {
    List<String> questions = new ArrayList<>();
    scenario.nodes.get("a").differs(KEEPER, "restart");
    scenario
        .components
        .get("keeper")
        .stages
        .add(Stage.transition("the last step", List.of()).irreversible("There is no way back."));
    scenario.run(new InstallCommand(question -> !questions.add(question)));

    assertThat(questions).singleElement().asString().contains("There is no way back.");
    assertThat(scenario.journal.of(" apply ")).isEmpty();
  }

  @Test
  void membersOfANewClusterStartWithoutAQuestion() {
    markAllMissing();
    scenario.run(
        new InstallCommand(question -> {
          throw new AssertionError(question);
        }));

    assertThat(scenario.exit()).isZero();
  }

  @Test
  void aRunningMemberGetsItsFilesRightBeforeItsRestart() {
    configureAtRestart();
    for (FakeSession node : scenario.nodes.values()) {
      node.afterApplying.put(KEEPER_CONF.id(), n -> n.differs(KEEPER, "restart"));
    }
    scenario.differs("keeper", KEEPER_ARCHIVE, "missing");
    scenario.differs("keeper", KEEPER_CONF, "content");
    install();

    assertThat(scenario.exit()).isZero();
    assertThat(
            scenario.journal.lines().stream()
                .filter(l -> l.contains("apply file /etc/keeper") || l.contains("apply service")))
        .containsExactly(
            "a apply file /etc/keeper",
            "a apply service keeper.service",
            "c apply file /etc/keeper",
            "c apply service keeper.service",
            "b apply file /etc/keeper",
            "b apply service keeper.service");
    int first = scenario.journal.at("a apply file /etc/keeper");
    for (String host : List.of("a", "b", "c")) {
      assertThat(scenario.journal.at(host + " apply archive /opt/keeper")).isLessThan(first);
    }
  }

  @Test
  void aStoppedMemberGetsItsFilesAtOnce() {
    configureAtRestart();
    scenario.differs("keeper", KEEPER_CONF, "content");
    scenario.nodes.get("c").differs(KEEPER, "running");
    quorum.set(new Verdict.Never("two leaders"));
    install();

    assertThat(scenario.journal.of("apply service"))
        .containsExactly("c apply service keeper.service");
    assertThat(scenario.journal.of("apply file /etc/keeper"))
        .containsExactly("c apply file /etc/keeper");
  }

  @Test
  void filesThatTheServiceDoesNotReadAreWrittenAtOnce() {
    configureAtRestart();
    File notRead = file("/etc/keeper-motd");
    List<Phase> phases = scenario.components.get("keeper").phases;
    phases.get(1).resourcesByHost().replaceAll((host, work) -> List.of(KEEPER_CONF, notRead));
    scenario.differs("keeper", notRead, "content");
    install();

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("apply file /etc/keeper-motd")).hasSize(3);
    assertThat(scenario.journal.of("apply service")).isEmpty();
    assertThat(scenario.journal.of("gate quorum")).hasSize(1);
  }

  @Test
  void stoppedMembersStartBeforeOthersRestart() {
    scenario.nodes.get("a").differs(KEEPER, "restart");
    scenario.nodes.get("c").differs(KEEPER, "running");
    install();

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.at("c apply service keeper.service"))
        .isLessThan(scenario.journal.at("gate quorum"));
    assertThat(scenario.journal.at("gate quorum"))
        .isLessThan(scenario.journal.at("a apply service keeper.service"));
  }

  @Test
  void noMemberRestartsWithoutAQuorum() {
    quorum.set(new Verdict.Never("two leaders"));
    scenario.differs("keeper", KEEPER, "restart");
    HostStates hostStates = install();

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of("apply service")).isEmpty();
    assertThat(hostStates.unchanged()).contains("a", "b", "c");
  }

  /**
   * Marks the configuration as read only when the service starts, as real components do: a serving
   * member then gets its files together with its restart.
   */
  private void configureAtRestart() {
    List<Phase> phases = scenario.components.get("keeper").phases;
    Phase configure = phases.get(1);
    phases.set(
        1,
        new Phase("keeper", "Configure", configure.resourcesByHost())
            .waitingForRestart()
            .withGates(configure.gates()));
  }
}
