package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.PassedGates;
import io.groundwork.controller.report.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class DueGatesTest extends InstallScenario {
  private static final String ROUND_TRIP = "round trip";
  private static final String MOUNT = "a mounts d:/srv/team";
  private static final Verdict CLOSED = new Verdict.Never("the write is refused");
  private static final Verdict OPEN = new Verdict.Pass("ok");
  private static final Path SAMPLE = Path.of("src/test/resources/gates-1/gates");

  private final List<String> writtenHosts = new CopyOnWriteArrayList<>();

  @BeforeEach
  void addTheGateOfAnotherComponent() {
    Gate mount = scenario.gate("share", MOUNT, "d", true, new AtomicReference<>(OPEN));
    scenario.phase(
        scenario.components.get("share"), "Mount", false, null, List.of(mount), file("/srv"));
    scenario.nodes.forEach((host, node) ->
        node.onApplied =
            resource -> {
              if (resource.id().endsWith(PassedGates.PATH)) {
                writtenHosts.add(host);
              }
            });
  }

  /** Runs a command, and returns the gates that have written test data. */
  private List<String> trials(Operation command, int exit) {
    scenario.forgetLastRun();
    writtenHosts.clear();
    scenario.run(command);
    assertThat(scenario.exit()).as("%s", scenario.events).isEqualTo(exit);
    return scenario.events(Event.GateChecked.class).stream()
        .map(Event.GateChecked::gate)
        .filter(List.of(ROUND_TRIP, MOUNT)::contains)
        .toList();
  }

  private List<String> trialsOfInstall() {
    return trials(new InstallCommand(), 0);
  }

  private Optional<String> record(String host) {
    return scenario.nodes.get(host).facts.answer(PassedGates.REQUEST).optionalText();
  }

  @Test
  void aClusterWithoutRecordsRunsItsGatesOnceAndThenWritesNothing() {
    assertThat(trialsOfInstall()).containsExactly(ROUND_TRIP, MOUNT);
    assertThat(scenario.events(Event.ResourceDone.class))
        .allMatch(each -> each.outcome() == Event.Outcome.SAME);

    assertThat(trialsOfInstall()).isEmpty();
    assertThat(writtenHosts).isEmpty();
  }

  @Test
  void planNamesDueGatesAndFindsNoChange() {
    assertThat(trials(new PlanCommand(), 0)).isEmpty();

    assertThat(scenario.events(Event.Note.class))
        .extracting(Event.Note::text)
        .contains("the gate 'round trip' is due; install will run it");
    assertThat(writtenHosts).isEmpty();
  }

  @Test
  void theRecordIsGoneBeforeTheFirstChangeSoThatAKilledRunLeavesGatesDue() {
    install();
    FakeSession node = scenario.nodes.get("b");
    AtomicReference<Optional<String>> atChange = new AtomicReference<>();
    node.differs(KEEPER_CONF, "content");
    node.whileApplying.put(KEEPER_CONF.id(), () -> atChange.set(record("b")));
    node.afterApplying.put(
        KEEPER_CONF.id(),
        each -> scenario.cancellation.cancel(Cancellation.CancelReason.INTERRUPTED));

    assertThat(trials(new InstallCommand(), 130)).doesNotContain(ROUND_TRIP);

    assertThat(atChange.get()).isEmpty();
    assertThat(trialsOfInstall()).containsExactly(ROUND_TRIP, MOUNT);
  }

  @Test
  void gatesThatOnlyLeavesOutStayDue() {
    install();
    scenario.differs("share", file("/etc/exports"), "content");
    scenario.only = List.of("share");
    assertThat(trialsOfInstall()).containsExactly(MOUNT);
    assertThat(trialsOfInstall()).isEmpty();

    scenario.only = List.of();
    assertThat(trialsOfInstall()).containsExactly(ROUND_TRIP);
  }

  @Test
  void aGateThatClosedUnderLimitIsDueWithoutIt() {
    install();
    scenario.nodes.get("b").differs(KEEPER_CONF, "content");
    scenario.limit = List.of("b");
    roundTrip.set(CLOSED);
    assertThat(trials(new InstallCommand(), 3)).contains(ROUND_TRIP);
    assertThat(writtenHosts).containsExactly("b");

    scenario.limit = List.of();
    assertThat(trials(new InstallCommand(), 3)).containsExactly(ROUND_TRIP);
  }

  @Test
  void aBlankHostThatLimitLeavesOutGetsNoRecord() {
    markAllMissing();
    scenario.limit = List.of("d");
    assertThat(trialsOfInstall()).contains(MOUNT);

    assertThat(writtenHosts).containsExactly("d");
  }

  @Test
  void anEditThatOpensADueGateIsAppliedBeforeIt() {
    roundTrip.set(CLOSED);
    assertThat(trials(new InstallCommand(), 3)).containsExactly(ROUND_TRIP);
    scenario.nodes.get("c").differs(KEEPER_CONF, "content");
    scenario.nodes.get("c").afterApplying.put(KEEPER_CONF.id(), node -> roundTrip.set(OPEN));

    assertThat(trialsOfInstall()).containsExactlyInAnyOrder(ROUND_TRIP, MOUNT);
  }

  @Test
  void aStartThatFailedAtAGateFailsAgainUntilTheRepair() {
    install();
    scenario.nodes.get("a").differs(KEEPER, "running");
    roundTrip.set(CLOSED);
    assertThat(trials(new StartCommand(), 3)).containsExactly(ROUND_TRIP);
    assertThat(trials(new StartCommand(), 3)).containsExactly(ROUND_TRIP);

    roundTrip.set(OPEN);
    assertThat(trials(new StartCommand(), 0)).containsExactly(ROUND_TRIP);
    assertThat(trials(new StartCommand(), 0)).isEmpty();
  }

  @Test
  void aGateThatClosedInARestartIsDueInInstall() {
    install();
    roundTrip.set(CLOSED);
    assertThat(trials(new RestartCommand(), 3)).containsExactly(ROUND_TRIP);

    assertThat(trials(new InstallCommand(), 3)).containsExactly(ROUND_TRIP);
  }

  @Test
  void aSuccessfulRestartLeavesNoGateDue() {
    install();
    assertThat(trials(new RestartCommand(), 0)).containsExactly(ROUND_TRIP);

    assertThat(trialsOfInstall()).isEmpty();
  }

  @Test
  void aPlaybookThatIsTheRepairIsAppliedAsAdvised() {
    scenario
        .component("playbook", null)
        .phases
        .add(new Phase("playbook", "Repair", Map.of("a", List.of(file("/etc/repair")))));
    FakeSession node = scenario.host("a", "keeper", "broker", "playbook");
    node.differs(file("/etc/repair"), "content");
    node.afterApplying.put(file("/etc/repair").id(), each -> roundTrip.set(OPEN));
    roundTrip.set(CLOSED);
    assertThat(trials(new InstallCommand(), 3)).contains(ROUND_TRIP);
    assertThat(scenario.events(Event.Note.class))
        .anyMatch(note -> note.text().endsWith("install --only playbook"));

    scenario.only = List.of("playbook");
    assertThat(trialsOfInstall()).isEmpty();
    scenario.only = List.of();
    assertThat(trialsOfInstall()).containsExactly(ROUND_TRIP, MOUNT);
  }

  @Test
  void aStepThatFailedBeforeAGateIsRepeatedWithIt() {
    AtomicReference<Verdict> election = new AtomicReference<>(CLOSED);
    List<Phase> phases = scenario.components.get("keeper").phases;
    phases.set(
        2,
        phases
            .get(2)
            .withSteps(
                List.of(
                    new Election("leaders returned", "keeper", Duration.ofMinutes(1), election))));
    scenario.nodes.get("a").differs(KEEPER, "running");
    assertThat(trials(new InstallCommand(), 3)).doesNotContain(ROUND_TRIP);
    assertThat(trials(new InstallCommand(), 3)).isEmpty();

    election.set(OPEN);
    assertThat(trialsOfInstall()).contains(ROUND_TRIP);
    election.set(CLOSED);
    assertThat(trialsOfInstall()).isEmpty();
  }

  private record Election(
      String name, String component, Duration timeout, AtomicReference<Verdict> verdict)
      implements Step {
    @Override
    public Verdict run(NodeChanges nodeChanges) {
      return verdict.get();
    }
  }

  @Test
  void aRecordThatCannotBeWrittenIsAWarningAndLeavesTheGatesDue() {
    scenario.nodes.get("c").differs(file(PassedGates.PATH), "content");
    scenario.nodes.get("c").stuck.add(file(PassedGates.PATH).id());
    install();

    assertThat(trialsOfInstall()).containsExactly(ROUND_TRIP, MOUNT);
    assertThat(scenario.events(Event.Finding.class))
        .anyMatch(found -> found.id().equals("gates-unrecorded"));
  }

  @Test
  void theFirstFormatIsRead() throws IOException {
    String sample = Files.readString(SAMPLE).strip();
    scenario.nodes.values().forEach(node -> node.facts.file(PassedGates.REQUEST, sample));

    assertThat(trialsOfInstall()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\0\0\0", "format=2\nkeeper - round trip"})
  void anUnreadableRecordMakesAllGatesDueAndIsReplaced(String text) throws IOException {
    install();
    scenario.nodes.get("b").facts.file(PassedGates.REQUEST, text);

    assertThat(trialsOfInstall()).containsExactly(ROUND_TRIP, MOUNT);
    assertThat(record("b")).contains(Files.readString(SAMPLE).strip());
  }
}
