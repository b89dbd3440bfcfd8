package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.controller.report.EventJson.JsonView;
import io.groundwork.controller.report.Report.HostStates;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problem.Severity;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportTest {
  private static final Clock NOON =
      Clock.fixed(Instant.parse("2026-05-04T12:00:00Z"), ZoneOffset.UTC);
  private final TestConsole console = new TestConsole();

  private Report json() {
    return new Report(
        List.of(new JsonView(console.out, new EventJson(NOON, false))),
        summary -> Optional.empty(),
        2,
        System.nanoTime());
  }

  private static void addEvents(Report report) {
    report.add(new RunEvent.HostRoles("node1", List.of("kafka")));
    report.add(new Event.HostActivity("node1", "connecting"));
    report.add(
        new Event.ResourceDone(
            "node1",
            "kafka",
            "Configure",
            "file /etc/kafka/server.properties",
            Outcome.CHANGED,
            List.of(new Difference("content", "a\n", "b\n")),
            12,
            null));
    report.add(
        new Event.GateChecked(
            "node1", "zookeeper", "member serving", "pass", "follower of 3", 840, null));
    report.add(new Event.GateChecked(null, "kafka", "one controller", "not-yet", "none", 5, null));
  }

  @Test
  void jsonLinesMatchTheDocumentedFormat() {
    try (Report report = json()) {
      addEvents(report);
      report.add(
          new Event.Finding(
              "node2",
              NetworkChecklist.PORT_FREE,
              Level.ERROR,
              "2181 is held",
              "taken",
              "free it",
              false));
      report.add(
          new Event.ProblemFound(
              new Problem(
                  Path.of("hosts.yaml"), 14, 9, Severity.ERROR, "unknown role", "zookeeper")));
    }
    assertThat(console.out.toString().lines())
        .containsExactly(
            "{\"event\":\"resource\",\"at\":\"2026-05-04T12:00:00Z\",\"host\":\"node1\","
                + "\"component\":\"kafka\",\"phase\":\"Configure\","
                + "\"resource\":\"file /etc/kafka/server.properties\",\"outcome\":\"changed\","
                + "\"drift\":[\"content\"],\"millis\":12}",
            "{\"event\":\"gate\",\"at\":\"2026-05-04T12:00:00Z\",\"host\":\"node1\","
                + "\"component\":\"zookeeper\",\"gate\":\"member serving\",\"verdict\":\"pass\","
                + "\"proof\":\"follower of 3\",\"millis\":840}",
            "{\"event\":\"gate\",\"at\":\"2026-05-04T12:00:00Z\",\"component\":\"kafka\","
                + "\"gate\":\"one controller\",\"verdict\":\"not-yet\",\"why\":\"none\","
                + "\"millis\":5}",
            "{\"event\":\"finding\",\"at\":\"2026-05-04T12:00:00Z\",\"host\":\"node2\","
                + "\"check\":\"port-free\",\"level\":\"error\",\"seen\":\"2181 is held\","
                + "\"why\":\"taken\",\"do\":\"free it\",\"mends\":false}",
            "{\"event\":\"problem\",\"at\":\"2026-05-04T12:00:00Z\",\"file\":\"hosts.yaml\","
                + "\"line\":14,\"column\":9,\"severity\":\"error\",\"message\":\"unknown role\","
                + "\"hint\":\"zookeeper\"}");
  }

  @Test
  void theSummaryIsTheLastLine() {
    try (Report report = json()) {
      addEvents(report);
      int exit =
          report.finish(new HostStates(1, List.of(), List.of("node1"), List.of(), List.of()));
      addEvents(report);
      assertThat(exit).isEqualTo(3);
    }
    assertThat(console.out.toString().lines().reduce((a, b) -> b).orElse(""))
        .contains("\"event\":\"summary\"")
        .contains("\"hosts\":1,\"same\":0,\"changed\":1,\"would_change\":0,\"stuck\":0,")
        .contains("\"whole\":[],\"partial\":[\"node1\"],\"untouched\":[],\"unreachable\":[],")
        .contains("\"warnings\":0,\"exit\":3,\"millis\":");
  }

  @Test
  void withoutATerminalThereAreNoControlCharacters() {
    try (Report report = console.open(false, new RunSummary())) {
      addEvents(report);
      report.finish(new HostStates(1, List.of(), List.of("node1"), List.of(), List.of()));
    }
    assertThat(console.out.toString()).doesNotContain("\u001b", "\r");
    assertThat(console.out.toString().lines())
        .contains(
            "node1 · kafka · Configure · file /etc/kafka/server.properties · 12 ms",
            "cluster · kafka · gate one controller · closed (not-yet after 5 ms) · none")
        .anyMatch(line -> line.startsWith("Not completed (exit 3): 1 host, 1 changed"));
  }

  @Test
  void theSummaryNamesWhatAGateThatPassedHasNotTried() {
    try (Report report = console.open(false, new RunSummary())) {
      report.add(
          new Event.GateChecked("node1", "kafka", "oauth login", "pass", "", 5, null)
              .withUntried("a real login"));
      report.finish(new HostStates(1, List.of("node1"), List.of(), List.of(), List.of()));
    }
    assertThat(console.out.toString().lines())
        .contains("kafka · verified: oauth login (not tried: a real login)");
  }

  @Test
  void aPlanSaysWhatCannotBeCheckedUnlessAnotherChangeMayBeTheReason() {
    try (Report report = console.open(false, new PlanSummary(false))) {
      report.add(
          new Event.ResourceDone(
              "node1",
              "nfs",
              "Mounts",
              "mounts",
              Outcome.WOULD_CHANGE,
              List.of(),
              5,
              "/mnt/a is a link"));
      report.add(
          new Event.ResourceDone(
              "node2", "nfs", "Prepare", "user app", Outcome.WOULD_CHANGE, List.of(), 5, null));
      report.add(
          new Event.ResourceDone(
              "node2",
              "nfs",
              "Prepare",
              "directory",
              Outcome.WOULD_CHANGE,
              List.of(),
              5,
              "no user app"));
      report.finish(new HostStates(2, List.of(), List.of(), List.of("node1", "node2"), List.of()));
    }
    assertThat(console.out.toString()).contains("/mnt/a is a link").doesNotContain("no user app");
  }

  @Test
  void aGateThatClosesInTwoPhasesGivesItsReasonOnce() {
    Event closed =
        new Event.GateChecked("node1", "kafka", "registered", "never", "not registered", 5, null);
    assertThat(SharedAdvice.join(List.of(closed, closed))).containsExactly(closed);
  }

  @Test
  void aRunThatLacksOnlyAHostOutOfReachSaysThatTheOthersAreDone() {
    try (Report report = console.open(false, new RunSummary())) {
      report.add(
          new Event.ResourceDone(
              "node1", "kafka", "Configure", "file a", Outcome.CHANGED, List.of(), 5, null));
      report.add(new Event.Failed("node2", "cannot connect", "no answer", "Start it.", 4));
      report.finish(new HostStates(2, List.of("node1"), List.of(), List.of(), List.of("node2")));
    }
    assertThat(console.out.toString().lines())
        .anyMatch(line ->
            line.startsWith("Done, except on hosts out of reach (exit 4): 2 hosts, 1 changed")
                && line.endsWith("cannot connect: node2; complete: node1"));
  }

  @Test
  void aTerminalShowsWhatIsInProgressAndRemovesItAtTheEnd() {
    try (Report report = console.open(true, new RunSummary())) {
      report.add(new Event.HostActivity("node1", "connecting"));
      assertThat(console.liveLinesAfter(2000)).containsExactly("   2 s node1 · connecting");
      report.finish(HostStates.of(1));
    }
    assertThat(console.out.toString()).contains("connecting\n\u001b[?7h\u001b[1F\u001b[2K");
  }

  @Test
  void closedGatesAreShownFirstAndOnlyUntilTheyPass() {
    try (Report report = console.open(true, new RunSummary())) {
      report.add(activity("node2", "turn", "waiting for its turn to restart"));
      report.add(activity("node1", "registered", "checking gate registered"));
      report.add(new Event.GateWaiting("node1", "kafka", "registered", "broker 1 is unknown"));
      assertThat(console.liveLinesAfter(61_000))
          .containsExactly(
              " 1 min node1 · kafka: registered · broker 1 is unknown",
              " 1 min node2 · kafka: waiting for its turn to restart");

      report.add(
          new Event.GateChecked("node1", "kafka", "registered", "pass", "id 1", 61_000, null));
      report.add(activity("node2", "Start", "Start"));
      assertThat(console.liveLinesAfter(500)).containsExactly("       node2 · kafka: Start");

      report.add(new Event.TimeSpent("node2", Kind.SETTLE, "kafka", "Start", 0, 500));
      assertThat(console.liveLinesAfter(500)).isEmpty();
    }
  }

  @Test
  void workEndsByItsNameAndNotByTheWordsOfItsLine() {
    try (Report report = console.open(true, new RunSummary())) {
      report.add(activity("node1", "wait", "waiting for the gates before Start"));
      report.add(new Event.TimeSpent("node1", Kind.SETTLE, "kafka", "Start", 0, 5));
      report.add(new Event.Progress("node2", "uploading 1 of 9 MB", "a.tgz"));
      console.liveLinesAfter(2000);
      report.add(new Event.Progress("node2", "almost uploaded", "a.tgz"));
      assertThat(console.liveLinesAfter(1000))
          .containsExactly(
              "   3 s node1 · kafka: waiting for the gates before Start",
              "   3 s node2 · almost uploaded");

      report.add(new Event.TimeSpent("node2", Kind.TRANSFER, "", "a.tgz", 9, 3000));
      assertThat(console.liveLinesAfter(1000)).singleElement().asString().contains("node1");
    }
  }

  private static Event activity(String host, String name, String text) {
    return Event.HostActivity.of(host, new Event.Work("kafka", name), text);
  }

  @Test
  void twoHundredHostsTakeNoMoreThanAThirdOfTheTerminal() {
    console.rows = 24;
    console.columns = 40;
    try (Report report = console.open(true, new RunSummary())) {
      for (int i = 0; i < 200; i++) {
        report.add(new Event.HostActivity("node" + i, "kafka: step " + (char) ('a' + i % 10)));
      }
      assertThat(console.liveLinesAfter(9000))
          .hasSize(8)
          .startsWith("   9 s 20 hosts · step a")
          .endsWith("       and 3 more")
          .allMatch(line -> line.length() <= 40);
    }
  }

  @Test
  void hostsThatCompleteAPhaseTogetherShareALine() {
    List<String> hosts = List.of("node1", "node2", "node3");
    try (Report report = console.open(false, new RunSummary())) {
      for (String host : hosts) {
        for (String file : List.of("a", "b", "c")) {
          report.add(
              new Event.ResourceDone(
                  host, "kafka", "Prepare", file, Outcome.CHANGED, List.of(), 5, null));
        }
        report.add(new Event.TimeSpent(host, Kind.SETTLE, "kafka", "Prepare", 0, 20));
      }
      report.add(new Event.Note(null, "kafka", "next"));
      assertThat(console.out)
          .hasToString(
              """
              node1, node2, node3 · kafka · Prepare · 9 changed · 15 ms
              cluster · kafka · next
              """);
    }
  }

  @Test
  void secretsAndEscapesReachNoOutput() {
    try (Report report = json()) {
      report.mask(text -> text.replace("hunter22", "********"));
      report.add(new Event.Diagnosis("node1", "x.service", "login by hunter22 \u001b[2Jgone"));
    }
    assertThat(console.out.toString())
        .contains("login by ******** gone")
        .doesNotContain("hunter22");
  }

  @Test
  void aFailureNamesTheHostTheCauseAndTheNextStep() {
    try (Report report = console.open(false, new RunSummary())) {
      report.add(new Event.Failed("node3", "cannot connect", "no route", "Look at it.", 4));
    }
    assertThat(console.out.toString())
        .isEqualTo("node3 · cannot connect · no route · Look at it.\n");
  }

  private static Event failed(String host, String what, String why) {
    return new Event.Failed(host, what, why, "Compare the fingerprints.", 4);
  }

  @Test
  void hostsWithTheSameAdviceShareIt() {
    try (Report report = console.open(false, new RunSummary())) {
      report.add(failed("node1", "host key unknown", "it presented SHA256:a"));
      report.add(failed("node2", "host key unknown", "it presented SHA256:b"));
      report.add(failed("node3", "unreachable", "no route"));
    }
    assertThat(console.out.toString().lines())
        .containsExactly(
            "node1, node2 · host key unknown · node1: it presented SHA256:a; node2: it presented"
                + " SHA256:b · Compare the fingerprints.",
            "node3 · unreachable · no route · Compare the fingerprints.");
  }

  @Test
  void findingsOfSeveralHostsWithTheSameAdviceAreOneRow() {
    try (Report report = console.open(false, new CheckSummary())) {
      for (String host : List.of("node1", "node2")) {
        report.add(
            new Event.Finding(
                host, MachineChecklist.SWAP, Level.WARNING, "it swaps", "w", "d", false));
      }
      report.finish(HostStates.of(2));
    }
    assertThat(console.out.toString())
        .contains("| node1, node2 | swap  | warning | it swaps | w   | d      |")
        .contains("0 checks passed, 2 warnings, 0 errors");
  }

  @Test
  void theSameFailureOnFiveHostsIsPrintedOnce() {
    try (Report report = console.open(false, new RunSummary())) {
      for (int i = 1; i <= 5; i++) {
        String host = "node" + i;
        Reason reason =
            new Reason(host, "kafka.service failed, restarts: " + i, "", "no class", "Add it.", "");
        report.add(
            new Event.GateChecked(host, "kafka", "registered", "never", "it ended", 5, reason));
      }
      report.finish(HostStates.of(5));
    }

    assertThat(console.out.toString())
        .containsOnlyOnce("it ended")
        .containsOnlyOnce("no class")
        .contains("node1, node2, node3, node4, node5 · kafka · gate registered");
  }

  @Test
  void reasonsWithTheSameAdviceAreOneLineAtTheEnd() {
    try (Report report = console.open(false, new RunSummary())) {
      report.add(new RunEvent.HostRoles("node1", List.of("kafka")));
      for (String host : List.of("node2", "node1")) {
        Reason reason =
            new Reason(host, "inactive", "unit-stopped", "it was stopped", "Start it.", "");
        report.add(new Event.GateChecked(host, "kafka", "registered", "never", "no", 5, reason));
      }
      report.finish(HostStates.of(2));
    }
    assertThat(console.out.toString().lines().filter(line -> line.startsWith("Why: ")))
        .containsExactly("Why: node1, node2 · inactive · it was stopped · Start it.");
  }

  @Test
  void theResultNamesHostsThatCouldNotBeReachedWithTheirReason() {
    try (Report report = console.open(false, new RunSummary())) {
      report.add(new RunEvent.HostRoles("node1", List.of("kafka")));
      report.add(new RunEvent.HostRoles("node2", List.of("kafka")));
      report.add(failed("node2", "host key unknown", "it presented SHA256:b"));
      report.finish(new HostStates(2, List.of("node1"), List.of(), List.of(), List.of("node2")));
    }
    assertThat(console.out.toString())
        .contains("; host key unknown: node2; complete: node1")
        .doesNotContain("unreachable");
  }

  @Test
  void longLinesBreakBetweenWordsAtTheTerminalWidth() {
    console.columns = 40;
    try (Report report = console.open(true, new RunSummary())) {
      report.add(failed("node3", "unreachable", "10.77.0.13:22 did not answer within 9 s"));
    }
    assertThat(console.out.toString())
        .contains("  Cause:  10.77.0.13:22 did not answer\n          within 9 s\n");
  }
}
