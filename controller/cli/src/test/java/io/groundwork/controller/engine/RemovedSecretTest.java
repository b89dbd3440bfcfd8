package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.FileCopy;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.Event;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Covers secrets that are in a file on a node, but not or no longer in the inventory. */
class RemovedSecretTest {
  private final RunScenario scenario = new RunScenario();

  @Test
  void theArchiveOfAFailedRunDoesNotContainIt() {
    File configuration = new File("/etc/keeper", "a=1\n", "root", "root", "0640", false);
    scenario.host("a", "keeper");
    FakeComponent keeper = scenario.component("keeper", "keeper");
    var closed = new AtomicReference<Verdict>(new Verdict.Never("no"));
    scenario.phase(
        keeper,
        "Start",
        false,
        null,
        List.of(scenario.gate("keeper", "serving", "a", false, closed)),
        configuration,
        RunScenario.service("keeper", "/etc/keeper"));
    Symptoms.Section seen =
        new Symptoms.Section(DiagnosisRequest.FILE + "/etc/keeper", "a=2\npin=1234");
    scenario
        .nodes
        .get("a")
        .symptoms
        .put("keeper.service", new Symptoms(false, "failed", "", List.of(seen)));

    scenario.run(new InstallCommand());

    assertThat(scenario.events(Event.SupportFile.class))
        .filteredOn(supportFile -> supportFile.name().equals("a/files/etc/keeper"))
        .extracting(Event.SupportFile::text)
        .containsExactly("a=2\npin=******** (another)");
  }

  @Test
  void theCopyOfAKeystoreIsNotReadForTheArchive() {
    FileCopy copy = new FileCopy("/etc/copy-of-root-key.pem", "/root/key.pem", "keeper");
    scenario.host("a", "keeper");
    var closed = new AtomicReference<Verdict>(new Verdict.Never("no"));
    scenario.phase(
        scenario.component("keeper", "keeper"),
        "Start",
        false,
        null,
        List.of(scenario.gate("keeper", "serving", "a", false, closed)),
        copy,
        new Service("keeper.service", List.of("/etc/keeper", copy.path()), "/started", ""));

    scenario.run(new InstallCommand());

    assertThat(scenario.nodes.get("a").diagnosedFiles).containsOnly("/etc/keeper");
  }
}
