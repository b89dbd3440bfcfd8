package io.groundwork.controller.command.reset;

import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.FoundRecord;
import io.groundwork.agent.resource.FoundState;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.store.RecordStore;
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
    scenario.nodes.values().forEach(node -> node.facts.directory(RecordStore.STARTED));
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
        .satisfies(failed -> {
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

  @Test
  void aServiceThatNoInstallHasTouchedKeepsRunning() {
    scenario.nodes.get("a").facts.wipe(RecordStore.STARTED);
    scenario
        .nodes
        .get("b")
        .facts
        .file(FileLines.all(FoundRecord.PATH), "format=1\nkafka.service\tOWN");
    reset();
    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("apply")).isEmpty();
  }

  @Test
  void anEditedChronyFileStaysInForceAndAnUneditedOneGoes() {
    PlanContextBuilder cluster =
        PlanContextBuilder.of(
                "{cluster: lab, hosts: {node1: {address: 10.77.0.11}, node2: {address: 10.77.0.12}}}")
            .set("/components/baseline", "{time: chrony, time_servers: [10.0.0.1]}");
    File written = cluster.file("/etc/chrony/chrony.conf", "baseline", "node1");
    var present = new FactRequest.PrivateFile(written.path());
    cluster.facts("node1").file(present, written.content() + "allow\n");
    cluster.facts("node2").file(present, written.content());
    RunScenario machines = new RunScenario(cluster);
    for (var node : machines.nodes.values()) {
      node.differs(written, "content");
      node.differs(new File.Reverted(written.path(), written.content()), "present");
    }

    machines.run(new ResetOperation(true, null, true, UserConsent.GIVEN));

    assertThat(machines.journal.of("apply"))
        .filteredOn(line -> line.contains(written.path()))
        .containsExactlyInAnyOrder(
            "node1 apply file " + written.path(), "node2 apply no file " + written.path());
  }

  private void reset() {
    scenario.run(new ResetOperation(true, null, true, UserConsent.GIVEN));
  }
}
