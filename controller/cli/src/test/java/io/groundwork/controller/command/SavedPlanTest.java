package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.plan.SavedPlan;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.PlanFile;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.Report.HostStates;
import io.groundwork.controller.report.ReportFactory;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.ReportFactory.OutputOptions;
import io.groundwork.controller.report.RunInfo;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Covers plans that are saved, reviewed, and applied later. */
@Timeout(20)
class SavedPlanTest extends InstallScenario {
  private static final String VERSION = "1";

  @TempDir private Path directory;
  private Path saved;

  @BeforeEach
  void nameTheFile() {
    saved = directory.resolve("upgrade.plan");
  }

  @Test
  void aPlanIsAppliedWhileNothingHasChanged() throws IOException {
    markAllMissing();
    save(HostStates.of(4));
    scenario.run(new InstallCommand(SavedPlan.read(saved, VERSION)));

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("apply service broker.service")).hasSize(3);
  }

  @Test
  void aPlanOfAnEarlierVersionIsAppliedOnlyIfPlanningAgainGivesTheSameChanges() throws IOException {
    scenario.differs("keeper", KEEPER_CONF, "content");
    save(HostStates.of(4));
    scenario.run(new InstallCommand(SavedPlan.read(saved, "1.1")));
    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of(" apply ")).isNotEmpty();

    scenario.nodes.get("b").differs(BROKER_CONF, "content");
    scenario.run(new InstallCommand(SavedPlan.read(saved, "1.1")));
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @Test
  void aPlanHoldsInOtherWordsButNotWithOtherValues() throws IOException {
    FakeSession host = scenario.nodes.get("a");
    host.differs(KEEPER_CONF, Difference.described("content", "a copy of %s", "new", "/etc/one"));
    save(HostStates.of(4));

    host.differs(KEEPER_CONF, Difference.described("content", "a copy of %s", "new", "/etc/two"));
    scenario.run(new InstallCommand(SavedPlan.read(saved, VERSION)));
    assertThat(scenario.journal.of(" apply ")).isEmpty();

    host.differs(KEEPER_CONF, Difference.described("content", "%s, copied", "fresh", "/etc/one"));
    scenario.run(new InstallCommand(SavedPlan.read(saved, VERSION)));
    assertThat(scenario.journal.of(" apply ")).isNotEmpty();
  }

  /** Ids of a new cluster are random, and would otherwise differ from the reviewed ones. */
  @Test
  void aPlanKeepsTheRandomValuesOfItsHosts() throws IOException {
    String path = "/proc/sys/kernel/random/uuid";
    scenario.components.get("keeper").requests.add(new PathState(path));
    scenario.nodes.get("a").facts.file(path, "5f0c\n");
    save(HostStates.of(4));
    Map<String, Facts> later = Map.of("a", new FactsBuilder("a", "").file(path, "77aa").build());
    PlanContext planContext = new PlanContext(scenario.inputs().inventory(), later, Map.of());

    assertThat(SavedPlan.read(saved, VERSION).withSavedRandomValues(planContext).facts().get("a"))
        .extracting(facts -> facts.smallText(path).orElseThrow())
        .isEqualTo("5f0c");
  }

  @Test
  void aPlanIsRefusedBeforeAnyChangeIfAHostHasChanged() throws IOException {
    scenario.differs("keeper", KEEPER_CONF, "content");
    save(HostStates.of(4));
    scenario.nodes.get("b").differs(BROKER_CONF, "content");
    scenario.run(new InstallCommand(SavedPlan.read(saved, VERSION)));

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of(" apply ")).isEmpty();
    assertThat(scenario.events(Event.Failed.class))
        .singleElement()
        .satisfies(failed -> {
          assertThat(failed.host()).isEqualTo("b");
          assertThat(failed.why()).startsWith("file /etc/broker needs a change, too;");
          assertThat(failed.nextStep()).contains("plan --out " + saved);
        });
  }

  @Test
  void anUnreachableHostDoesNotStopThePlanForOthers() throws IOException {
    markAllMissing();
    save(HostStates.of(4));
    scenario.nodes.get("d").unreachable = "no route";
    HostStates hostStates = scenario.run(new InstallCommand(SavedPlan.read(saved, VERSION)));

    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(hostStates.complete()).containsExactly("a", "b", "c");
  }

  @Test
  void aPlanIsRefusedIfSomethingElseWouldBeWritten() throws IOException {
    scenario.nodes.get("d").differs(file("/etc/exports"), "content", "a=1", "a=2\nb=2");
    save(HostStates.of(4));
    scenario.nodes.get("d").differs(file("/etc/exports"), "content", "a=1", "a=3\nb=2");
    scenario.run(new InstallCommand(SavedPlan.read(saved, VERSION)));

    assertThat(scenario.journal.of(" apply ")).isEmpty();
    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::why)
        .containsExactly("file /etc/exports would not become what was planned: a=3");
  }

  @Test
  void aPlanContainsNoSecretsAndOnlyItsOwnerCanReadIt() throws IOException {
    scenario.nodes.get("d").differs(file("/etc/exports"), "content", "old=hunter22", "x=hunter22");
    save(HostStates.of(4));

    assertThat(saved).content().contains("x=********").doesNotContain("hunter22");
    assertThat(Files.getPosixFilePermissions(saved)).hasSize(2);
  }

  @Test
  void anIncompletePlanIsNotSaved() throws IOException {
    markAllMissing();
    scenario.nodes.get("c").unreachable = "no route";
    save(HostStates.of(4));

    assertThat(saved).doesNotExist();
  }

  @Test
  void damagedAndForeignFilesAreRefusedWithTheirReason() throws IOException {
    markAllMissing();
    save(HostStates.of(4));
    String text = Files.readString(saved);

    assertRefused(text, "0.9", "made by Groundwork 1, and this is 0.9");
    assertRefused(text.replace("\"format\":1", "\"format\":2"), "2", "it has format 2");
    assertRefused(text.substring(0, text.length() / 2), VERSION, "damaged or incomplete");
    assertRefused(without(text, "/etc/exports"), VERSION, "damaged or incomplete");
    assertRefused(without(text, "\"event\":\"plan\""), VERSION, "the log of a run");
    assertRefused("cluster: test\n", VERSION, "it is not a plan");
    Files.delete(saved);
    assertThatThrownBy(() -> SavedPlan.read(saved, VERSION)).hasMessageContaining("no such file");
  }

  @Test
  void onlyAnEarlierPlanIsOverwritten() throws IOException {
    save(HostStates.of(4));
    PlanFile.requireUsable(saved);
    Files.writeString(saved, "cluster: test\n");

    assertThatThrownBy(() -> PlanFile.requireUsable(saved))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("not a saved plan");
    assertThatThrownBy(() -> PlanFile.requireUsable(directory.resolve("no/upgrade.plan")))
        .hasMessageContaining("the directory does not exist");
  }

  private static String without(String text, String part) {
    return String.join("\n", text.lines().filter(line -> !line.contains(part)).toList());
  }

  private void assertRefused(String text, String version, String reason) throws IOException {
    Files.writeString(saved, text);
    assertThatThrownBy(() -> SavedPlan.read(saved, version))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining(reason);
  }

  /** Runs {@code plan --out} and sends its events through a report, as the program does. */
  private void save(HostStates hostStates) {
    PlanCommand command = new PlanCommand();
    new CommandLine(command).parseArgs("--out", saved.toString());
    scenario.run(command);
    RunInfo run =
        new RunInfo("1", Instant.EPOCH, "plan", List.of(), "ann", "desk", 1, VERSION, "hosts.yaml");
    OutputOptions options = new OutputOptions(true, false, false, false, saved);
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    try (Report report =
        ReportFactory.open(
            CommandKind.PLAN_OVERVIEW, run, options, nowhere, directory, System.nanoTime())) {
      report.mask(text -> text.replace("hunter22", "********"));
      scenario.events(Event.class).forEach(report::add);
      report.finish(hostStates);
    }
    scenario.events.clear();
    scenario.exit = new ExitCodes(ExitCodes.FAILED);
  }
}
