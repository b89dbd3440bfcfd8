package io.groundwork.controller.engine;

import static io.groundwork.controller.engine.RunScenario.file;
import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.command.RestartCommand;
import io.groundwork.controller.command.StartCommand;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Report.HostStates;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Covers members that would start without their data: the data of c is missing. */
@Timeout(20)
class MembersWithoutDataTest {
  private static final File CONF = file("/etc/keeper");
  private static final Service KEEPER = service("keeper", "/etc/keeper");
  private final RunScenario scenario = new RunScenario();
  private final AtomicReference<Verdict> dataPresent =
      new AtomicReference<>(new Verdict.Never("gone"));
  private final List<List<String>> checkedHosts = new ArrayList<>();
  private boolean isFoundByPlan = true;

  @BeforeEach
  void setUp() {
    for (String host : List.of("a", "b", "c")) {
      scenario.host(host, "keeper");
    }
    FakeComponent keeper = scenario.component("keeper", "keeper");
    Phase configure = scenario.phase(keeper, "Configure", CONF);
    keeper.phases.clear();
    keeper.phases.add(
        new Phase("keeper", "Configure", configure.resourcesByHost()).waitingForRestart());
    List<Gate> gates = List.of(scenario.open("keeper", "quorum", null));
    scenario.phase(keeper, "Start", false, new DataCheckingPolicy(), gates, KEEPER);
    scenario.nodes.get("c").differs(KEEPER, "running");
  }

  @Test
  void installRefusesBeforeAnyChange() {
    scenario.nodes.get("a").differs(CONF, "content");
    HostStates hostStates = scenario.run(new InstallCommand());

    assertRefused();
    assertThat(hostStates.unchanged()).contains("a", "c");
    assertThat(checkedHosts).contains(List.of("c"));
  }

  @Test
  void startRefusesAsWell() {
    scenario.run(new StartCommand());

    assertRefused();
  }

  @Test
  void restartRefusesAsWell() {
    scenario.run(new RestartCommand());

    assertRefused();
  }

  @Test
  void restartRefusesAServingMemberThatWouldComeBackWithoutItsData() {
    scenario.nodes.get("c").drift.clear();
    scenario.run(new RestartCommand());

    assertRefused();
  }

  @Test
  void missingDataIsReportedBeforeMissingFiles() {
    scenario.nodes.get("c").differs(CONF, "missing");
    scenario.run(new StartCommand());

    assertThat(scenario.events(Event.Finding.class))
        .singleElement()
        .satisfies(f -> assertThat(f.id()).isEqualTo("data-gone"));
  }

  @Test
  void planReportsTheMember() {
    scenario.run(new PlanCommand());

    assertRefused();
  }

  @Test
  void missingDataFoundLaterPreventsTheStart() {
    isFoundByPlan = false;
    scenario.nodes.get("c").differs(CONF, "missing");
    HostStates hostStates = scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of("gate in place")).containsExactly("gate in place of c");
    assertThat(scenario.journal.of("apply")).isEmpty();
    assertThat(hostStates.unchanged()).contains("c");
  }

  @Test
  void aMemberThatPassesTheGateIsStarted() {
    isFoundByPlan = false;
    dataPresent.set(new Verdict.Pass("there"));
    scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.at("gate in place of c"))
        .isLessThan(scenario.journal.at("c apply service keeper.service"));
  }

  @Test
  void aRunningMemberIsNotChecked() {
    scenario.nodes.get("c").differs(CONF, "content");
    scenario.nodes.get("c").differs(KEEPER, "restart");
    isFoundByPlan = false;
    scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("gate in place")).isEmpty();
  }

  private void assertRefused() {
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of("apply")).isEmpty();
    assertThat(scenario.events(Event.Finding.class))
        .anySatisfy(finding -> {
          assertThat(finding.host()).isEqualTo("c");
          assertThat(finding.id()).isEqualTo("data-gone");
          assertThat(finding.level()).isEqualTo(Event.Level.ERROR);
        });
  }

  private final class DataCheckingPolicy implements RollingRestartPolicy {
    @Override
    public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
      return hosts;
    }

    @Override
    public List<Gate> startGates(String host) {
      return List.of(scenario.gate("keeper", "in place", host, false, dataPresent));
    }

    @Override
    public List<Finding> membersWithoutData(
        List<String> starting, List<String> restarting, NodeQueries nodeQueries) {
      checkedHosts.add(starting);
      return isFoundByPlan && (starting.contains("c") || restarting.contains("c"))
          ? List.of(
              RollingRestartPolicy.missingData(
                  "c", "nothing there", "it would forget", "Mount it."))
          : List.of();
    }
  }
}
