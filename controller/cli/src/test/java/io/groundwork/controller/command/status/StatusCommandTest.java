package io.groundwork.controller.command.status;

import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.MissingAnswer;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.report.Event.ClusterStatus;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.controller.session.SessionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(20)
class StatusCommandTest {
  private final RunScenario scenario = new RunScenario();
  private final AtomicReference<Verdict> quorum = new AtomicReference<>(new Verdict.Pass("one"));
  private final FakeComponent keeper = scenario.component("keeper", "keeper");
  @TempDir Path runs;

  @BeforeEach
  void oneHostWithOneService() {
    scenario.host("a", "keeper");
    scenario.phase(
        keeper,
        "Start",
        false,
        null,
        List.of(
            scenario.gate("keeper", "quorum", null, false, quorum),
            scenario.gate("keeper", "round trip", null, true, quorum)),
        service("keeper", "/etc/keeper"));
  }

  private List<StatusLine> status() {
    scenario.run(new StatusOperation(false, new RunLogs(runs)));
    return scenario.events(ClusterStatus.class).get(0).lines();
  }

  /** Kubernetes has no such gate, and its only control plane must not stop. */
  @Test
  void noHostIsSaidToBeFreeToStopWithoutAGateThatProvesIt() {
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    assertThat(status().toString()).contains("1 of 1 running").doesNotContain("may stop");
  }

  @Test
  void aHealthyClusterIsDescribedWithoutWriting() {
    keeper.stopGates.add(scenario.gate("keeper", "others suffice", null, false, quorum));
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    assertThat(status())
        .containsExactly(
            new StatusLine("keeper", null, StatusKind.MEMBERS, Level.PASS, "1 of 1 running"),
            new StatusLine("keeper", null, "quorum", Level.PASS, "one"),
            new StatusLine("keeper", null, StatusKind.MAY_STOP, Level.PASS, "a"));
    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.lines()).doesNotContain("gate round trip", "a lock");
  }

  @Test
  void everyMemberOfALargeClusterGetsItsAnswer() {
    keeper.stopGates.add(scenario.gate("keeper", "others suffice", null, false, quorum));
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    List<String> hosts = new ArrayList<>(List.of("a"));
    for (int number = 10; number < 22; number++) {
      hosts.add("b" + number);
      scenario.host("b" + number, "keeper");
      scenario.nodes.get("b" + number).facts.listener(1, "keeper.service");
    }

    String all = String.join(", ", hosts) + ", one at a time";
    assertThat(status())
        .contains(new StatusLine("keeper", null, StatusKind.MAY_STOP, Level.PASS, all));
  }

  @Test
  void besideAFrozenMemberNoOtherMayStopEvenIfTheGatesHaveNotNoticedIt() {
    scenario.host("b", "keeper");
    keeper.stopGates.add(scenario.gate("keeper", "others suffice", null, false, quorum));
    List<StatusLine> lines = new ArrayList<>();

    scenario.run(context -> {
      PlanContext hosts = new ClusterReader(context).read(Access.STATUS);
      ServiceStates services = new ServiceStates(context, hosts, List.of());
      lines.addAll(
          new StoppableHosts(context, hosts, services, name -> List.of("b"), () -> true)
              .lines(name -> true));
    });

    assertThat(lines)
        .extracting(line -> line.subject() + " " + line.text())
        .containsExactly("may stop now b", "must not stop a: first bring back b");
  }

  /** Returns the keeper's line 'may stop' as status shows it beside other lines. */
  private StatusLine mayStop(StatusLine... others) {
    List<StatusLine> shown = new ArrayList<>();
    keeper.stopGates.add(scenario.gate("keeper", "others suffice", null, false, quorum));
    scenario.run(context -> {
      PlanContext hosts = new ClusterReader(context).read(Access.STATUS);
      ServiceStates services = new ServiceStates(context, hosts, List.of());
      StoppableHosts stoppable =
          new StoppableHosts(context, hosts, services, _ -> List.of(), () -> true);
      shown.add(stoppable.reconciled(stoppable.lines(_ -> true).getFirst(), List.of(others)));
    });
    return shown.getFirst();
  }

  @Test
  void noMemberMayStopWhileAQuestionToItsClusterHasNoAnswer() {
    StatusLine line =
        mayStop(new StatusLine("keeper", null, StatusKind.NO_ANSWER, Level.WARNING, "unknown"));

    assertThat(line.subject() + " " + line.text())
        .isEqualTo("who may stop unknown until all have answered");
  }

  @Test
  void aServiceMayStopButNotItsMachineIfAnotherServiceThereMustNot() {
    scenario.host("a", "keeper", "other");
    FakeComponent other = scenario.component("other", "other");
    other.stopGates.add(
        scenario.gate(
            "other",
            "others suffice",
            null,
            false,
            new AtomicReference<>(new Verdict.NotYet("the last one"))));

    assertThat(mayStop().text()).isEqualTo("a; only this service, and not the machine, on a");
  }

  @Test
  void aClosedGateNeedsAttention() {
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    quorum.set(new Verdict.NotYet("no leader"));
    assertThat(status())
        .contains(new StatusLine("keeper", null, "quorum", Level.ERROR, "no leader"));
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @Test
  void aClusterThatIsDownIsNotAsked() {
    scenario.nodes.get("a").answers = query -> FakeAnswers.stopped("failed", "failed", 725L);
    assertThat(status())
        .containsExactly(
            new StatusLine("keeper", null, StatusKind.MEMBERS, Level.ERROR, "0 of 1 running"),
            new StatusLine(
                "keeper",
                "a",
                StatusKind.AWAY,
                Level.ERROR,
                "keeper.service is failed for 12 min"));
    assertThat(scenario.journal.of("gate quorum")).isEmpty();
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatDependsOnALostMajorityIsNotAsked(boolean isOnlySshDown) {
    scenario.host("a", "keeper", "broker").facts.listener(1, "keeper.service");
    scenario.host("b", "keeper").unreachable = "no route to host";
    scenario.phase(
        scenario.component("broker", "keeper"),
        "Start",
        false,
        null,
        List.of(scenario.open("broker", "in sync", null)));
    quorum.set(isOnlySshDown ? new Verdict.Pass("two") : new Verdict.NotYet("no leader"));

    assertThat(status())
        .extracting(StatusLine::subject)
        .contains("quorum", isOnlySshDown ? "in sync" : "not asked");
    assertThat(scenario.journal.of("gate in sync")).hasSize(isOnlySshDown ? 1 : 0);
  }

  @Test
  void aServiceThatWasNeverInstalledIsNotCalledInactive() {
    scenario.nodes.get("a").answers =
        query -> new HostAnswer.UnitActivity(false, "inactive", "dead", 0, null, null, "");
    assertThat(status())
        .contains(
            new StatusLine(
                "keeper",
                "a",
                StatusKind.NOT_INSTALLED,
                Level.ERROR,
                "keeper.service is not installed"));
  }

  @Test
  void aServiceThatWaitsForItsDiskIsNotCalledInactive() {
    scenario.nodes.get("a").answers =
        query ->
            query instanceof NodeQuery.UnitWork work && work.unit().contains("disk-wait@keeper")
                ? FakeAnswers.running(7, 0L, "")
                : FakeAnswers.stopped("inactive", "dead", 60L);
    assertThat(status())
        .filteredOn(line -> line.kind() == StatusKind.AWAY)
        .singleElement()
        .satisfies(line -> {
          assertThat(line.text()).startsWith("keeper.service waits for its disk");
          assertThat(line.nextStep()).endsWith("-u groundwork-disk-wait@keeper.service");
        });
  }

  @Test
  void theLastRunOnAnUnreachableHostIsNamed() throws IOException {
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    scenario.host("b", "keeper").unreachable = "no route to host";
    scenario.host("c", "keeper").unreachable = "no route to host";
    pastRun(5, "test", "install", "'whole':['a','b']");
    pastRun(3, "test", "stop", "'whole':['b']");
    pastRun(2, "test", "verify", "'whole':['a'],'unreachable':['b']");
    pastRun(1, "other", "install", "'whole':['b','c']");

    assertThat(status())
        .filteredOn(line -> line.component().equals("hosts"))
        .extracting(line -> line.host() + ": " + line.text())
        .containsExactly(
            "b: last run there: groundwork stop by ann@desk, 3 h 0 min ago",
            "c: no recent run on this machine has reached it");
    assertThat(scenario.exit()).isEqualTo(4);
  }

  @Test
  void aHostWithADeadDiskIsNotCalledAway() {
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    scenario.host("b", "keeper").diskError = "/data/2: Input/output error";

    assertThat(status())
        .filteredOn(line -> "b".equals(line.host()))
        .extracting(line -> line.subject() + ": " + line.text())
        .containsExactly(
            "dead disk: the host answers, but its services were not checked, and may still run");
    assertThat(scenario.exit()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"DEAD, dead disk", "HANGING, hanging disk", "OTHER, unreadable"})
  void anUnreadablePathIsNamedOnceAndItsHostIsStillChecked(
      UnreadablePath.Cause cause, String subject) {
    keeper.requests.addAll(PathState.of(List.of("/data", "/data/id")));
    scenario
        .nodes
        .get("a")
        .facts
        .listener(1, "keeper.service")
        .unreadable("/data", cause, "failed")
        .unreadable("/data/id", cause, "failed");

    assertThat(status())
        .extracting(line -> line.subject() + ": " + line.text())
        .containsExactly(
            "members: 1 of 1 running",
            "quorum: one",
            subject + ": /data: failed. " + SessionException.DiskException.NEXT_STEP);
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @Test
  void unreadableRecordsAreNotTakenForThoseOfANewHost() {
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    scenario
        .host("b", "keeper")
        .facts
        .unreadable(ClusterRecord.PATH, UnreadablePath.Cause.DEAD, "failed");

    assertThat(status().toString()).contains("its services were not checked");
    assertThat(scenario.exit()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"96, true, WARNING", "100, true, ERROR", "10, false, ERROR"})
  void aFullOrReadOnlySystemDiskIsNamedOnce(int used, boolean isWritable, Level level) {
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    scenario.nodes.get("a").disks =
        Stream.of("/etc", "/var/log/keeper")
            .map(path -> new Answer.Disk(path, "/", used, 100 - used, 0, 0, isWritable))
            .toList();

    assertThat(status())
        .filteredOn(line -> line.subject().equals("system disk"))
        .extracting(StatusLine::level)
        .containsExactly(level);
  }

  @ParameterizedTest
  @CsvSource({"1, false, 0", "2, false, 3", "2, true, 0"})
  void aMemberThatIsSilentTwiceIsAProblemButADeniedQuestionIsNot(
      int times, boolean isDenied, int exit) {
    scenario.nodes.get("a").facts.listener(1, "keeper.service");
    AtomicInteger asked = new AtomicInteger();
    keeper.liveChecks =
        LiveChecks.of(
            LiveCheck.VALUES.check((nodeQueries, findings) -> {
              if (asked.incrementAndGet() <= times) {
                findings.add(
                    MissingAnswer.finding("a", "the values", new Answer.Failure("no", isDenied)));
              }
            }));

    assertThat(status()).filteredOn(line -> line.subject().equals("no-answer")).hasSize(times - 1);
    assertThat(scenario.exit()).isEqualTo(exit);
  }

  private void pastRun(int hoursAgo, String cluster, String command, String hosts)
      throws IOException {
    Instant began = Instant.now().minus(Duration.ofHours(hoursAgo));
    String log =
        """
        {'event':'start','began':'%s','command':'%s','user':'ann','controller':'desk'}
        {'event':'inventory','cluster':'%s'}
        {'event':'summary',%s,'exit':0}
        """
            .formatted(began, command, cluster, hosts);
    Files.writeString(runs.resolve(began.getEpochSecond() + ".jsonl"), log.replace('\'', '"'));
  }
}
