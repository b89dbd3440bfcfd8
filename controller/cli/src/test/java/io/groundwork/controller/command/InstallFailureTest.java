package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.diagnosis.Sign;
import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.FakeGate;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Reason;
import io.groundwork.controller.report.Report.HostStates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Covers installs that fail or are interrupted after their first change. */
@Timeout(20)
class InstallFailureTest extends InstallScenario {
  @Test
  void ifAResourceFailsOtherHostsStopAfterTheirCurrentResource() {
    markAllMissing();
    CountDownLatch stopped = new CountDownLatch(1);
    scenario.cancellation.onCancel(stopped::countDown);
    CountDownLatch atHand = new CountDownLatch(1);
    scenario.nodes.get("a").stuck.add(KEEPER_CONF.id());
    scenario.nodes.get("a").whileApplying.put(KEEPER_CONF.id(), () -> await(atHand));
    scenario
        .nodes
        .get("b")
        .whileApplying
        .put(
            KEEPER_CONF.id(),
            () -> {
              atHand.countDown();
              await(stopped);
            });
    HostStates hostStates = install();

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(hostStates.partial()).contains("a", "b");
    assertThat(hostStates.complete()).doesNotContain("a", "b", "c");
    assertThat(scenario.journal.of("b apply")).doesNotContain("b apply service keeper.service");
    assertThat(scenario.journal.lines()).contains("a finish", "b finish", "c finish");
    assertThat(scenario.journal.of("apply service broker.service")).isEmpty();
  }

  @Test
  void aFailedServiceIsDiagnosed() {
    markAllMissing();
    scenario.nodes.get("a").stuck.add(KEEPER.id());
    install();

    assertThat(scenario.events(Event.Diagnosis.class))
        .contains(
            new Event.Diagnosis("a", "keeper.service", "unit:\n  keeper.service is failed\n"));
  }

  @Test
  void theCauseOfAFailedServiceIsReadFromItsJournal() {
    markAllMissing();
    scenario.nodes.get("a").stuck.add(KEEPER.id());
    scenario.nodes.get("a").symptoms.put("keeper.service", failedStart("keeper.service"));
    install();

    assertThat(scenario.events(Event.ResourceDone.class))
        .filteredOn(done -> done.outcome() == Event.Outcome.STUCK)
        .singleElement()
        .extracting(Event.ResourceDone::reason)
        .isEqualTo(
            new Reason(
                "a",
                "keeper.service failed, ended with exit code 1",
                "myid-not-a-member",
                "myid contains 9, but zoo.cfg has no server.9",
                "Compare myid in the data directory with the member's id in the inventory, and"
                    + " correct the wrong one.",
                "java.lang.RuntimeException: My id 9 not in the peer list"));
  }

  @Test
  void aFailedGateHasACauseAndSupportFiles() {
    markAllMissing();
    quorum.set(new Verdict.NotYet("two of three"));
    scenario.nodes.get("a").symptoms.put("keeper.service", failedStart("keeper.service"));
    install();

    assertThat(scenario.events(Event.GateChecked.class))
        .filteredOn(gate -> gate.gate().equals("quorum"))
        .extracting(gate -> gate.reason() == null ? "" : gate.reason().cause())
        .containsExactly("myid-not-a-member");
    assertThat(scenario.events(Event.SupportFile.class))
        .extracting(Event.SupportFile::name)
        .contains("a/facts.json", "a/keeper.service.txt", "a/files/etc/keeper");
  }

  @Test
  void withoutAStateAndALogNothingIsSaidAboutTheLog() {
    markAllMissing();
    quorum.set(new Verdict.NotYet("two of three"));
    scenario.nodes.get("a").symptoms.put("keeper.service", new Symptoms(false, "", "", List.of()));
    install();
    assertThat(scenario.events(Event.GateChecked.class))
        .filteredOn(gate -> gate.gate().equals("quorum"))
        .singleElement()
        .asString()
        .doesNotContain("the log contains");
  }

  @Test
  void aMemberThatWasNeverInstalledIsNotBlamedOnItsLog() {
    markAllMissing();
    quorum.set(new Verdict.NotYet("two of three"));
    Symptoms absent =
        new Symptoms(
            false,
            "no such unit",
            "",
            List.of(),
            List.of(new Sign(Sign.Kind.UNIT_MISSING, "", Map.of())));
    scenario.nodes.get("a").symptoms.put("keeper.service", absent);
    scenario.limit = List.of("b");
    install();
    assertThat(scenario.events(Event.GateChecked.class))
        .filteredOn(gate -> gate.gate().equals("quorum"))
        .singleElement()
        .asString()
        .contains("not installed on this host", "without --limit");
  }

  @Test
  void aFullDiskEndsTheWaitForAGate() {
    scenario.nodes.get("a").disks =
        List.of(new Answer.Disk("/data", "/mnt", 1 << 30, 0, 0, 0, true));
    FakeGate slow =
        new FakeGate(
            "share",
            "round trip of a service",
            null,
            false,
            scenario.journal,
            () -> {
              LockSupport.parkNanos(Duration.ofSeconds(15).toNanos());
              return new Verdict.NotYet("no answer");
            });
    scenario.phase(scenario.components.get("share"), "Ask", false, null, List.of(slow));
    long start = System.nanoTime();
    install();

    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(12));

    assertThat(scenario.events(Event.GateChecked.class))
        .filteredOn(gate -> gate.gate().equals("round trip of a service"))
        .singleElement()
        .satisfies(gate -> {
          assertThat(gate.verdict()).isEqualTo("never");
          assertThat(gate.explanation())
              .isEqualTo("the disk is full on a: /data: 0 MiB free on /mnt");
        });
  }

  @Test
  void aFailedFileIsDiagnosedByItsPath() {
    markAllMissing();
    scenario.nodes.get("a").stuck.add("file /etc/keeper");
    install();

    assertThat(scenario.journal.of("diagnose")).allMatch(line -> line.contains("/etc/keeper"));
  }

  @Test
  void aFailedGateStopsTheRunWithADiagnosis() {
    markAllMissing();
    quorum.set(new Verdict.NotYet("two of three"));
    HostStates hostStates = install();

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.events(Event.GateChecked.class))
        .anyMatch(g -> g.gate().equals("quorum") && g.verdict().equals("not-yet"));
    assertThat(scenario.journal.lines()).contains("a diagnose keeper.service");
    assertThat(scenario.journal.lines()).doesNotContain("gate round trip", "gate registered");
    assertThat(scenario.journal.of("apply file /etc/broker")).isEmpty();
    assertThat(hostStates.partial()).containsExactly("a", "b", "c");
  }

  @Test
  void anInterruptedRunCompletesItsCurrentResource() {
    markAllMissing();
    scenario
        .nodes
        .get("a")
        .whileApplying
        .put(
            KEEPER_CONF.id(),
            () -> scenario.cancellation.cancel(Cancellation.CancelReason.INTERRUPTED));
    HostStates hostStates = install();

    assertThat(scenario.exit()).isEqualTo(130);
    assertThat(scenario.journal.lines()).contains("a apply file /etc/keeper", "a finish");
    assertThat(scenario.journal.of("a apply service")).isEmpty();
    assertThat(hostStates.partial()).contains("a");
  }

  @Test
  void anInterruptedRunNamesWhatItWaitedFor() {
    AtomicInteger polls = new AtomicInteger();
    Supplier<Verdict> closed =
        () -> {
          if (polls.incrementAndGet() == 1) {
            return new Verdict.NotYet("no node fits");
          }
          scenario.cancellation.cancel(Cancellation.CancelReason.INTERRUPTED);
          return new Verdict.NotYet("the query was interrupted");
        };
    Gate gate = new FakeGate("pods", "ready", null, false, scenario.journal, closed);
    scenario.host("e", "pods");
    scenario.phase(
        scenario.component("pods", null), "Start", false, null, List.of(gate), file("/etc/pods"));
    scenario.differs("pods", file("/etc/pods"), "content");

    install();

    assertThat(scenario.exit()).isEqualTo(130);
    assertThat(scenario.events(Event.Note.class))
        .map(Event.Note::text)
        .contains("interrupted while waiting for gate ready (no node fits)");
  }

  @Test
  void anInternalErrorEndsTheRunAndIsReported() {
    markAllMissing();
    scenario
        .nodes
        .get("b")
        .whileApplying
        .put(
            KEEPER_CONF.id(),
            () -> {
              throw new IllegalStateException("our fault");
            });
    org.assertj.core.api.Assertions.assertThatThrownBy(this::install)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("our fault");
    assertThat(scenario.journal.lines()).contains("a close", "b close");
  }

  private static Symptoms failedStart(String unit) {
    return new Symptoms(
        false,
        unit + " failed, ended with exit code 1",
        """
        ERROR Unexpected exception, exiting abnormally
        java.lang.RuntimeException: My id 9 not in the peer list
        """,
        List.of(
            new Symptoms.Section("unit", unit),
            new Symptoms.Section(DiagnosisRequest.FILE + "/etc/keeper", "a=1")));
  }
}
