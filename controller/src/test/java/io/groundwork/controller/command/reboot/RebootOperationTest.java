package io.groundwork.controller.command.reboot;

import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.RestartCommand;
import io.groundwork.controller.command.StartCommand;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeRacks;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reboots the brokers a to d. The first three are members of a quorum, too, which a leads. */
@Timeout(60)
class RebootOperationTest {
  private static final Service KEEPER = service("keeper");
  private static final Service BROKER = service("broker");

  private final RunScenario scenario = new RunScenario();
  private final Map<String, FakeMachine> machines = new HashMap<>();
  private final FakeRacks racks = new FakeRacks(scenario);
  private final AtomicReference<Verdict> quorum = new AtomicReference<>(new Verdict.Pass("two"));
  private UserConsent consent = UserConsent.GIVEN;
  private boolean dryRun;

  @BeforeEach
  void setUp() {
    for (String host : List.of("a", "b", "c")) {
      add(host, "keeper", "broker").run(KEEPER);
    }
    add("d", "broker");
    FakeComponent keeper = scenario.component("keeper", "cluster");
    scenario.phase(
        keeper,
        "Start",
        false,
        (hosts, nodeQueries) ->
            hosts.stream().sorted(Comparator.comparing(h -> h.equals("a") ? "z" : h)).toList(),
        List.of(scenario.open("keeper", "quorum", null)),
        KEEPER);
    keeper.stopGates.add(scenario.gate("keeper", "member may go", null, false, quorum));
    FakeComponent broker = scenario.component("broker", "cluster");
    broker.dataDirectories.add("/data/broker");
    scenario.phase(
        broker, "Start", false, racks, List.of(scenario.open("broker", "in sync", null)), BROKER);
    broker.stopGates.add(scenario.open("broker", "brokers may go", null));
  }

  private FakeMachine add(String host, String... roles) {
    FakeMachine machine = new FakeMachine(scenario.host(host, roles), scenario.journal);
    machine.run(BROKER);
    machines.put(host, machine);
    return machine;
  }

  private FakeMachine machine(String host) {
    return Objects.requireNonNull(machines.get(host));
  }

  private int reboot(@Nullable String command, boolean ifNeeded) {
    scenario.exit = new ExitCodes(dryRun ? ExitCodes.WOULD_CHANGE : ExitCodes.FAILED);
    scenario.run(
        new RebootOperation(
            new RebootOptions(command, ifNeeded, Duration.ofMinutes(20), dryRun, consent)));
    return scenario.exit();
  }

  private List<String> hostsThat(String action) {
    return scenario.journal.of(" " + action).stream().map(line -> line.substring(0, 1)).toList();
  }

  private List<String> notes() {
    return scenario.events(Event.Note.class).stream().map(Event.Note::text).toList();
  }

  @Test
  void eachMachineLeavesItsClustersBeforeTheCommandAndIsVerifiedAfterTheBoot() {
    scenario.limit = List.of("b");

    assertThat(reboot("patch", false)).isZero();

    assertThat(scenario.journal.lines())
        .containsSubsequence(
            "gate member may go",
            "b apply resting broker.service",
            "gate member may go",
            "b apply resting keeper.service",
            "b runs patch",
            "b apply stopped broker.service",
            "b reboots",
            "b connect",
            "b lock",
            "b apply service keeper.service",
            "gate quorum",
            "b apply service broker.service",
            "gate in sync");
    assertThat(hostsThat("reboots")).containsExactly("b");
  }

  @Test
  void theLeaderGoesLastAndACompleteRoundLeavesNoRecord() {
    assertThat(reboot(null, false)).isZero();

    assertThat(hostsThat("reboots")).containsExactly("b", "c", "d", "a");
    assertThat(machines.values()).allMatch(machine -> machine.record == null);
  }

  @Test
  void aFailedCommandStopsTheRunAndTheNextOneContinuesThere() {
    machine("c").exitCode = "100";

    assertThat(reboot("patch", false)).isEqualTo(3);
    assertThat(hostsThat("reboots")).containsExactly("b");
    assertThat(hostsThat("apply resting broker")).containsExactly("b", "c");
    assertThat(scenario.events(Event.GateChecked.class))
        .anyMatch(gate -> gate.explanation().matches("(?s).*exit code 100.*words"));

    machine("c").exitCode = "0";
    assertThat(reboot("patch", false)).isZero();
    assertThat(hostsThat("runs patch")).containsExactly("b", "c", "c", "d", "a");
    assertThat(hostsThat("reboots")).containsExactly("b", "c", "d", "a");
  }

  @Test
  void anotherCommandBeginsANewRoundAtTheMachineThatIsOutOfService() {
    machine("c").exitCode = "1";
    reboot("pacth", false);
    machine("c").exitCode = "0";

    assertThat(reboot("patch", false)).isZero();

    assertThat(hostsThat("runs patch")).containsExactly("c", "b", "d", "a");
  }

  @Test
  void aRoundThatWasGivenUpLongAgoLeavesNoMachineOut() {
    machine("c").exitCode = "1";
    reboot("patch", false);
    machine("c").exitCode = "0";
    machine("b").record =
        String.valueOf(machine("b").record).replaceFirst("began=\\d{4}", "began=2001");

    assertThat(reboot("patch", false)).isZero();

    assertThat(hostsThat("reboots")).containsExactly("b", "c", "b", "d", "a");
  }

  @Test
  void aMachineThatStaysAwayStopsTheRunAndIsNotRebootedAgain() {
    machine("c").atBoot = () -> machine("c").node.unreachable = "no route";

    assertThat(reboot("patch", false)).isEqualTo(4);
    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::what)
        .containsExactly("not back 20 min after its reboot");
    assertThat(reboot("patch", false)).as("while it is away").isEqualTo(4);
    assertThat(hostsThat("reboots")).containsExactly("b", "c");

    machine("c").node.unreachable = "";
    assertThat(reboot("patch", false)).isZero();
    assertThat(hostsThat("reboots")).containsExactly("b", "c", "d", "a");
    assertThat(hostsThat("runs patch")).containsExactly("b", "c", "d", "a");
    assertThat(notes()).anyMatch(note -> note.startsWith("only checked and started: it has"));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "another")
  void theCommandOfAnEarlierRunEndsBeforeAnythingStops(@Nullable String command) {
    scenario.limit = List.of("b");
    machine("b").runsFor = 3;

    assertThat(reboot(command, false)).isZero();

    assertThat(scenario.journal.lines())
        .containsSubsequence("b ends its command", "b apply resting broker.service", "b reboots");
  }

  @Test
  void aMemberDoesNotGoWhileThatOfARebootedMachineIsHeldBack() {
    machine("b").atBoot = () -> machine("b").mountDataOn("/");
    reboot(null, false);
    machine("b").mountDataOn("/data");
    machine("c").stop(BROKER.unit());

    assertThat(reboot(null, false)).isEqualTo(3);

    assertThat(scenario.events(Event.Finding.class))
        .extracting(Event.Finding::action)
        .containsExactly("Start the services first: groundwork start --limit b,c");
    assertThat(hostsThat("apply resting")).containsOnly("b");
  }

  @Test
  void startAndRestartDoNotPassAClockThatHasStoppedTheRound() {
    machine("b").atBoot = () -> machine("b").clockOffset = Duration.ofHours(2).toMillis();
    reboot(null, false);
    machine("b").node.facts.file(RebootQuery.RECORD, String.valueOf(machine("b").record));

    for (Operation operation : List.of(new StartCommand(), new RestartCommand())) {
      scenario.exit = new ExitCodes(ExitCodes.FAILED);
      scenario.run(operation);
      assertThat(scenario.exit()).isEqualTo(3);
      assertThat(hostsThat("apply service")).isEmpty();
      scenario.forgetCancellation();
    }
    assertThat(scenario.events(Event.GateChecked.class))
        .filteredOn(gate -> gate.explanation().contains("Set the clock"))
        .as("closed for reboot, start and restart")
        .hasSize(3);

    machine("b").clockOffset = 0;
    scenario.exit = new ExitCodes(ExitCodes.FAILED);
    scenario.run(new StartCommand());
    assertThat(scenario.exit()).isZero();
    assertThat(hostsThat("apply service")).containsExactly("b", "b");
  }

  @Test
  void noServiceStartsUntilTheDiskIsMountedAgain() {
    machine("b").atBoot = () -> machine("b").mountDataOn("/");

    assertThat(reboot(null, false)).isEqualTo(3);
    assertThat(reboot(null, false)).isEqualTo(3);
    assertThat(hostsThat("apply service")).isEmpty();

    machine("b").mountDataOn("/data");
    assertThat(reboot(null, false)).isZero();
    assertThat(hostsThat("reboots")).containsExactly("b", "c", "d", "a");
  }

  @Test
  void noServiceStartsWithAWrongClock() {
    machine("b").atBoot = () -> machine("b").clockOffset = Duration.ofHours(2).toMillis();

    assertThat(reboot(null, false)).isEqualTo(3);

    assertThat(hostsThat("apply service")).isEmpty();
  }

  @Test
  void aRefusedRebootIsReportedAtOnceAndItsCommandIsNotRepeated() {
    scenario.limit = List.of("b");
    machine("b").refusesReboot = true;

    assertThat(reboot("patch", false)).isEqualTo(3);
    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::why)
        .containsExactly("inhibited by a backup");

    machine("b").refusesReboot = false;
    assertThat(reboot("patch", false)).isZero();
    assertThat(hostsThat("runs patch")).containsExactly("b");
    assertThat(hostsThat("reboots")).containsExactly("b");
  }

  @Test
  void ifNeededLeavesTheOtherMachinesAlone() {
    machine("c").needsReboot = true;

    assertThat(reboot(null, true)).isZero();

    assertThat(hostsThat("reboots")).containsExactly("c");
    assertThat(hostsThat("apply")).containsOnly("c");
  }

  @Test
  void ifNeededRunsTheCommandEverywhere() {
    machine("c").needsReboot = true;

    assertThat(reboot("patch", true)).isZero();

    assertThat(hostsThat("reboots")).containsExactly("c");
    assertThat(hostsThat("runs patch")).containsExactly("b", "c", "d", "a");
    assertThat(hostsThat("apply service broker")).containsExactly("b", "c", "d", "a");
  }

  @Test
  void theBrokerKeepsRunningIfTheQuorumNeedsTheMachine() {
    quorum.set(new Verdict.Never("no majority"));

    assertThat(reboot(null, false)).isEqualTo(3);

    assertThat(hostsThat("apply")).isEmpty();
    assertThat(machine("b").record).isNull();
  }

  @Test
  void aStoppedMemberOutsideOfTheLimitIsNamed() {
    machine("d").stop(BROKER.unit());
    scenario.limit = List.of("b");

    assertThat(reboot(null, false)).isEqualTo(3);

    assertThat(scenario.events(Event.Finding.class))
        .extracting(Event.Finding::action)
        .containsExactly("Start it first: groundwork start --limit d");
    assertThat(hostsThat("apply")).isEmpty();
  }

  @Test
  void twoMembersOfTheQuorumDoNotGoTogetherBecauseTheirBrokersAreStopped() {
    machine("b").stop(BROKER.unit());
    machine("c").stop(BROKER.unit());

    assertThat(reboot(null, false)).isEqualTo(3);

    assertThat(scenario.events(Event.Finding.class))
        .extracting(Event.Finding::action)
        .containsExactly("Start the services first: groundwork start --limit b,c");
    assertThat(hostsThat("apply")).isEmpty();
  }

  @Test
  void aMemberHandsOverItsWorkAsBeforeARestart() {
    scenario.limit = List.of("d");
    racks.handsOver = true;

    assertThat(reboot(null, false)).isZero();

    assertThat(scenario.journal.lines())
        .containsSubsequence("d hands over", "d apply resting broker.service");
  }

  @Test
  void aMachineWithItsDataInMemoryDoesNotReboot() {
    machine("d").node.facts.mount("tmpfs", "/data", "tmpfs", 1L << 30);

    assertThat(reboot(null, false)).isEqualTo(3);

    assertThat(scenario.events(Event.Finding.class))
        .extracting(Event.Finding::why)
        .containsExactly("a reboot would delete the data there");
    assertThat(hostsThat("apply")).isEmpty();
  }

  @Test
  void aDryRunAndARefusedConfirmationChangeNothing() {
    dryRun = true;
    assertThat(reboot("patch", false)).isEqualTo(2);
    assertThat(notes()).containsExactly("runs the command and reboots, in this order: b, c, d, a");
    assertThat(hostsThat("lock")).isEmpty();

    dryRun = false;
    consent = question -> false;
    assertThat(reboot("patch", false)).isEqualTo(3);
    assertThat(scenario.journal.lines()).noneMatch(l -> l.matches(". (apply|runs|reboots).*"));
    assertThat(machines.values()).allMatch(machine -> machine.record == null);
  }

  @Test
  void aRackRebootsTogetherButWithOneMemberOfTheQuorum() {
    racks.racks.putAll(Map.of("a", "rack 1", "b", "rack 2", "c", "rack 2", "d", "rack 2"));

    assertThat(reboot(null, false)).isZero();

    assertThat(notes())
        .startsWith(
            "reboots, in this order: b + d, c, a",
            "rack 2: c cannot go together with b, d: the members of keeper go one at a time");
    assertThat(scenario.journal.at("d apply resting broker.service"))
        .isLessThan(scenario.journal.at("b reboots"));
    assertThat(scenario.journal.at("c apply resting broker.service"))
        .isGreaterThan(scenario.journal.at("d apply service broker.service"));
  }

  @Test
  void brokersThatShareReplicasRebootOneAfterTheOther() {
    racks.racks.putAll(Map.of("a", "rack 1", "b", "rack 2", "c", "rack 3", "d", "rack 2"));
    racks.sharingReplicas.add(Set.of("b", "d"));

    assertThat(reboot(null, false)).isZero();

    assertThat(notes()).contains("rack 2: d cannot go together with b: they share replicas");
    assertThat(scenario.journal.at("d apply resting broker.service"))
        .isGreaterThan(scenario.journal.at("b apply service broker.service"));
  }

  @Test
  void theRestOfARackServesAgainIfOneMachineStaysAway() {
    racks.racks.putAll(Map.of("a", "rack 1", "b", "rack 2", "c", "rack 3", "d", "rack 2"));
    machine("d").atBoot = () -> machine("d").node.unreachable = "no route";

    assertThat(reboot(null, false)).isEqualTo(4);
    assertThat(hostsThat("apply service broker")).containsExactly("c", "b");

    machine("d").node.unreachable = "";
    assertThat(reboot(null, false)).isZero();
    assertThat(hostsThat("reboots")).containsExactlyInAnyOrder("a", "b", "c", "d");
  }
}
