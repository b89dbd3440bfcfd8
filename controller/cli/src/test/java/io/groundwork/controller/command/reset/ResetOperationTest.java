package io.groundwork.controller.command.reset;

import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.resource.FoundRecord;
import io.groundwork.agent.resource.FoundState;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class ResetOperationTest {
  private static final Service KEEPER = service("keeper", "/etc/keeper");
  private final RunScenario scenario = new RunScenario();
  private FakeComponent keeper = FakeComponent.of("keeper", null);

  @BeforeEach
  void setUp() {
    scenario.host("a", "keeper");
    scenario.host("b", "keeper");
    keeper = scenario.component("keeper", null);
    scenario.phase(keeper, "Start", KEEPER);
    scenario.differs("keeper", new ServiceDisabled("keeper.service"), "running");
  }

  @Test
  void resetRevertsTheInstallation() {
    reset();

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("apply")).hasSize(2);
  }

  @Test
  void aBlockedHostStopsTheResetOfAllHosts() {
    keeper.revertBlockedBy.put("b", "it is a node of a Kubernetes cluster");

    reset();

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of("apply")).isEmpty();
    assertThat(scenario.events(Event.Failed.class))
        .singleElement()
        .satisfies(
            failed -> {
              assertThat(failed.host()).isEqualTo("b");
              assertThat(failed.why()).contains("it is a node of a Kubernetes cluster");
            });
  }

  @Test
  void aBlockedHostOutsideTheLimitIsIgnored() {
    keeper.revertBlockedBy.put("b", "it is a node of a Kubernetes cluster");
    scenario.limit = List.of("a");

    reset();

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("apply")).hasSize(1);
  }

  @Test
  void aKernelTimerWithoutItsSettingIsStoppedWhereItsScriptExists() {
    PlanContextBuilder cluster =
        PlanContextBuilder.of(
            "{cluster: lab, hosts: {node1: {address: 10.77.0.11}, node2: {address: 10.77.0.12}}}");
    cluster.facts("node1").file("/etc/systemd/groundwork-kernel.sh", "");
    RunScenario machines = new RunScenario(cluster);
    ServiceDisabled timer = new ServiceDisabled("groundwork-kernel-repair.timer");
    machines.nodes.values().forEach(node -> node.differs(timer, "running"));

    machines.run(new ResetOperation(true, null, true, UserConsent.GIVEN));

    assertThat(machines.exit()).isZero();
    assertThat(machines.journal.of("apply"))
        .filteredOn(line -> line.contains(timer.id()))
        .singleElement()
        .asString()
        .contains("node1");
  }

  @Test
  void aServiceThatRanBeforeTheInstallIsRestoredAndNotStopped() {
    scenario
        .nodes
        .get("a")
        .facts
        .file(FileLines.all(FoundRecord.PATH), "format=1\nkeeper.service\tENABLED_RUNNING");
    scenario.differs("keeper", new FoundState.UnitRestored("keeper.service", true), "state");
    reset();
    assertThat(scenario.journal.of("apply"))
        .containsExactlyInAnyOrder(
            "a apply former state of keeper.service", "b apply stopped keeper.service");
  }

  @Test
  void aDamagedRecordOfWhatWasFoundStopsTheResetUntilItIsDeleted() {
    scenario.nodes.get("a").facts.file(FileLines.all(FoundRecord.PATH), "format=1\nx");
    reset();
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of("apply")).isEmpty();

    scenario.nodes.get("a").facts.wipe(FileLines.all(FoundRecord.PATH));
    reset();
    assertThat(scenario.journal.of("apply")).hasSize(2);
  }

  private void reset() {
    scenario.run(new ResetOperation(true, null, true, UserConsent.GIVEN));
  }
}
