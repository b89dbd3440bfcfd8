package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Result;
import io.groundwork.agent.query.ProcessHealth;
import io.groundwork.agent.query.ProcessHealth.LostLog;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.GatherConditions;
import io.groundwork.controller.engine.gate.MemberHealth;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.preflight.PreflightChecks;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.history.RunLogs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MemberHealthTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private final RunScenario scenario = new RunScenario(cluster);

  private void brokerOfNode1(Outcome outcome, String... from) {
    for (String host : from) {
      scenario.nodes.get(host).ports =
          target ->
              target.address().equals("10.77.0.11") && target.port() == 9092
                  ? new Result(outcome, "failed")
                  : Result.ANSWERED;
    }
  }

  private List<String> findings() {
    List<String> lines = new ArrayList<>();
    scenario.run(context ->
        new MemberHealth(context, new ClusterReader(context).read(Access.STATUS))
            .findings().values().stream()
                .flatMap(List::stream)
                .forEach(each ->
                    lines.add(
                        String.join(
                            " ",
                            each.level().name(),
                            each.host(),
                            each.id(),
                            each.seen(),
                            each.why(),
                            each.action()))));
    return lines;
  }

  @Test
  void aHealthyClusterHasNoFinding() {
    assertThat(findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "REJECTED, connection",
    "DROPPED, connection",
    "SILENT, connection",
    "LARGE_PACKETS_LOST, mtu"
  })
  void theNetworkIsBlamedIfTheMemberAnswersOnItsOwnHost(Outcome outcome, String check) {
    brokerOfNode1(outcome, "node2", "node3");
    assertThat(findings())
        .singleElement()
        .asString()
        .startsWith("ERROR node1 " + check)
        .contains("from node2, node3");
  }

  @Test
  void aNameThatAPeerCannotResolveIsNotBlamedOnAFirewall() {
    brokerOfNode1(Outcome.UNRESOLVED, "node2");

    assertThat(findings())
        .singleElement()
        .asString()
        .endsWith("Add the name to DNS, or to /etc/hosts on node2.")
        .doesNotContain("firewall");
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "DROPPED"})
  void aMemberThatAnswersNowhereIsFrozen(Outcome outcome) {
    brokerOfNode1(outcome, "node1", "node2", "node3");
    assertThat(findings())
        .singleElement()
        .asString()
        .startsWith("ERROR node1 frozen")
        .contains(
            "groundwork restart --only kafka --limit node1",
            "If the restart is refused, run groundwork stop --only kafka --limit node1, then run groundwork install.");
  }

  @Test
  void severalFrozenMembersAreStoppedTogether() {
    scenario
        .nodes
        .values()
        .forEach(node ->
            node.ports =
                target ->
                    target.port() == 9093 && !target.address().equals("10.77.0.11")
                        ? new Result(Outcome.SILENT, "failed")
                        : Result.ANSWERED);

    assertThat(findings())
        .hasSize(2)
        .allMatch(each ->
            each.endsWith(
                "Run groundwork stop --only kafka-controller --limit node2,node3, then run groundwork install."));
  }

  @Test
  void statusCountsNoFrozenMember(@TempDir Path runs) {
    brokerOfNode1(Outcome.SILENT, "node1", "node2", "node3");
    scenario
        .nodes
        .values()
        .forEach(node -> node.answers = query -> new Answer.Failure("no", false));

    scenario.run(new StatusOperation(false, new RunLogs(runs)));

    assertThat(scenario.events(Event.ClusterStatus.class).get(0).lines())
        .filteredOn(line -> line.subject().equals("members"))
        .extracting(
            line -> line.component() + " " + line.level() + " " + line.text().substring(0, 6))
        .containsExactly("kafka-controller PASS 3 of 3", "kafka ERROR 2 of 3");
  }

  @Test
  void aProcessOutsideTheUnitIsNoMember() {
    scenario
        .nodes
        .get("node2")
        .facts
        .withoutListeners()
        .listener("", 9092, 55, "java", "session-1.scope");

    assertThat(findings())
        .singleElement()
        .asString()
        .startsWith("ERROR node2 foreign-process")
        .contains("kill 55", "start --only kafka --limit node2");
  }

  @Test
  void aMemberThatWouldNotComeBackAsItRunsIsAWarning() {
    scenario
        .nodes
        .get("node3")
        .processes
        .put(
            "kafka-controller.service",
            new ProcessHealth(null, null, null, false, List.of("/etc/a"), false, null));

    assertThat(findings())
        .hasSize(2)
        .allMatch(each -> each.startsWith("WARNING node3 not-as-installed"));
  }

  @Test
  void aMemberOnAReplacedJavaIsAWarning() {
    scenario
        .nodes
        .get("node3")
        .processes
        .put("kafka.service", new ProcessHealth(null, null, null, true, List.of(), true, null));

    assertThat(findings()).singleElement().asString().startsWith("WARNING node3 restart-due");
  }

  @Test
  void aMemberThatServesAgainGetsNoAdviceToMendWhatStoppedEveryStart() {
    var crash = new ProcessHealth.Crash(0, 1, "ERROR Unable to load database on disk");
    var node = scenario.nodes.get("node2");
    node.facts.clock("1970-01-01T00:12:00Z");
    node.processes.put(
        "kafka.service", new ProcessHealth(null, null, crash, true, List.of(), false, null));

    assertThat(findings())
        .singleElement()
        .asString()
        .contains("node2 crashed", "cannot load its data", "journalctl")
        .doesNotContain("move all files");
  }

  @Test
  void aCrashHasItsTimeAndCauseForAWeek() {
    var crash =
        new ProcessHealth.Crash(
            0, 1, "Terminating due to java.lang.OutOfMemoryError: Java heap space");
    scenario.nodes.values().forEach(node -> node.facts.clock("1970-01-09T00:00:00Z"));
    scenario
        .nodes
        .values()
        .forEach(node ->
            node.processes.put(
                "kafka.service",
                new ProcessHealth(null, null, crash, true, List.of(), false, null)));
    scenario.nodes.get("node2").facts.clock("1970-01-01T00:12:00Z");

    assertThat(findings())
        .singleElement()
        .asString()
        .contains(
            "WARNING node2 crashed",
            "at 1970-01-01T00:00:00Z, 12 min ago",
            "ran out of memory",
            "Increase the heap");
  }

  @Test
  void fourFifthsOfALimitAreAWarning() {
    scenario
        .nodes
        .get("node3")
        .processes
        .put(
            "kafka.service",
            new ProcessHealth(
                new ProcessHealth.Use(79, 100),
                new ProcessHealth.Use(80, 100),
                null,
                true,
                List.of(),
                false,
                null));
    assertThat(findings())
        .singleElement()
        .asString()
        .contains("WARNING node3 process-limit", "80 of 100 memory maps");
  }

  @ParameterizedTest
  @CsvSource({
    "DROPPED, frozen, restart --only kafka --limit node1",
    "ANSWERED, connection, Allow TCP 9092"
  })
  void theCheckOfTheMachinesTellsAFullBacklogFromAFirewall(
      Outcome local, String check, String next) {
    brokerOfNode1(Outcome.DROPPED, "node2", "node3");
    brokerOfNode1(local, "node1");
    Findings findings = new Findings();
    scenario.run(context -> {
      PlanContext hosts = new ClusterReader(context).read(Access.READ);
      PreflightChecks.check(
          hosts, new GatherConditions(context, false).gatherConditions(hosts), List.of(), findings);
    });

    assertThat(findings.all())
        .filteredOn(
            each -> each.level() == Event.Level.ERROR && each.id().matches("frozen|connection"))
        .extracting(each -> each.host() + " " + each.id() + " " + each.action())
        .singleElement()
        .asString()
        .startsWith("node1 " + check)
        .contains(next);
  }

  @Test
  void theCheckOfTheMachinesSendsLargePackets() {
    scenario.nodes.get("node2").ports = target -> new Result(Outcome.LARGE_PACKETS_LOST, "");
    scenario.run(context ->
        context.report(
            new GatherConditions(context, false)
                .gatherConditions(new ClusterReader(context).read(Access.READ))
                .portFindings()));

    assertThat(scenario.events(Event.Finding.class))
        .extracting(each -> each.host() + " " + each.id())
        .containsExactly("node1 mtu", "node3 mtu");
  }

  @ParameterizedTest
  @CsvSource({"0, frozen", "500, saturated"})
  void aSilentBrokerThatStillReadsAndWritesIsNotFrozen(long bytesPerLook, String check) {
    brokerOfNode1(Outcome.SILENT, "node1", "node2", "node3");
    AtomicInteger looks = new AtomicInteger();
    scenario.nodes.get("node1").answers =
        query -> FakeAnswers.running(7, looks.incrementAndGet() * bytesPerLook, "");

    assertThat(findings()).singleElement().asString().startsWith("ERROR node1 " + check);
  }

  @Test
  void aMemberThatWasSilentOnceIsAskedAgain() {
    AtomicInteger tests = new AtomicInteger();
    scenario.nodes.get("node2").ports =
        target -> tests.getAndIncrement() == 0 ? new Result(Outcome.SILENT, "") : Result.ANSWERED;

    assertThat(findings()).isEmpty();
  }

  private int unansweredQuestionsOfStatus(Path runs, Answer chrony) {
    AtomicInteger questions = new AtomicInteger();
    RunScenario status = new RunScenario(cluster);
    for (var node : status.nodes.values()) {
      node.answers =
          query -> {
            if (query instanceof NodeQuery.Output) {
              return chrony;
            }
            questions.incrementAndGet();
            return new Answer.Failure("timed out", false);
          };
    }
    status.run(new StatusOperation(false, new RunLogs(runs)));
    return questions.get();
  }

  @Test
  void busyMembersAreAskedAgainAlthoughAClockHasNoSource(@TempDir Path runs) {
    cluster.set("/components/baseline", "{time: chrony}");
    int withSource = unansweredQuestionsOfStatus(runs, new Answer.Text("^* 10.0.0.1 2 6 17 3"));
    assertThat(unansweredQuestionsOfStatus(runs, new Answer.Text("")))
        .isPositive()
        .isEqualTo(withSource);
  }

  @Test
  void aMemberThatWritesToADeletedLogIsAWarning() {
    var health =
        new ProcessHealth(
            null,
            null,
            null,
            true,
            List.of(),
            false,
            new LostLog(LostLog.Cause.MOVED, "server.log (deleted)"));
    scenario.nodes.get("node3").processes.put("kafka.service", health);

    assertThat(findings()).singleElement().asString().startsWith("WARNING node3 log-moved");
  }
}
