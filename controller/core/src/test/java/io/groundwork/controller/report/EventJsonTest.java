package io.groundwork.controller.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.Traits;
import io.groundwork.agent.query.ExecResult;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.baseline.BaselineChecklist;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problem.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Compares the JSON of one event of each type with the files in src/test/resources/golden. Scripts
 * depend on the names and their order. With -Dgolden.write=true the test rewrites the files.
 */
class EventJsonTest {
  private static final Instant TIME = Instant.parse("2026-05-04T12:00:00.123456Z");

  @Test
  void standardOutputHasTheDocumentedFields() throws IOException {
    expect("events-stdout.jsonl", lines(events(text -> text), false));
  }

  @Test
  void theLogHasAdditionalFields() throws IOException {
    expect("events-log.jsonl", lines(events(text -> text), true));
  }

  @Test
  void fieldsWithoutAValueAreOmitted() throws IOException {
    expect("events-sparse.jsonl", lines(sparse(), true));
  }

  /**
   * Every text contains a known secret, an unknown one and an escape sequence. Names keep all of
   * them, other texts only the unknown one, and output of nodes none.
   */
  @Test
  void secretsAreMaskedExceptInNames() throws IOException {
    List<Event> events =
        events(text -> "\u001b[1m" + text + " hunter22 password=unknown").stream()
            .map(new EventMasker(text -> text.replace("hunter22", "********"))::maskEvent)
            .toList();
    expect("events-masked.jsonl", lines(events, true));
    assertThat(events)
        .contains(
            new Event.SupportFile(
                "node1/x.txt ******** password=unknown", "failed ******** password=********"));
  }

  @Test
  void longDifferencesAreTruncatedInTheLog() {
    Difference difference = new Difference("content", "", "x".repeat(32_769));
    Event event =
        new Event.ResourceDone(
            "node1", "kafka", "", "", Outcome.CHANGED, List.of(difference), 0, null);
    assertThat(lines(List.of(event), true))
        .contains("\"wanted\":\"" + "x".repeat(32_768) + "\\n[truncated in the log]\\n\",");
  }

  @Test
  void everyTypeOfEventIsTested() {
    assertThat(events(text -> text).stream().map(Object::getClass)).contains(EventTypes.all());
  }

  private static String lines(List<Event> events, boolean log) {
    EventJson json = new EventJson(Clock.fixed(TIME, ZoneOffset.UTC), log);
    return events.stream()
        .map(json::line)
        .filter(Objects::nonNull)
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  private static void expect(String name, String text) throws IOException {
    Path file = Path.of("src/test/resources/golden", name);
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(file, text, UTF_8);
    }
    assertThat(text).isEqualTo(Files.readString(file, UTF_8));
  }

  /** Returns one event of each type, with all fields set. */
  private static List<Event> events(UnaryOperator<String> t) {
    Reason reason =
        new Reason(
            t.apply("node2"),
            t.apply("failed, port 9092 closed"),
            t.apply("disk-full"),
            t.apply("the disk is full"),
            t.apply("Free some space."),
            t.apply("ERROR No space left on device"));
    String host = t.apply("node1");
    String component = t.apply("kafka");
    return List.of(
        new RunEvent.RunStarted(
            new RunInfo(
                t.apply("20260504-120000-install-7"),
                TIME,
                t.apply("install"),
                List.of(t.apply("install"), t.apply("-i")),
                t.apply("ann"),
                t.apply("desk"),
                7,
                t.apply("1.2"),
                t.apply("/h/hosts.yaml"))),
        new RunEvent.InventoryRead(t.apply("lab")),
        new Event.ProblemFound(
            new Problem(
                Path.of("hosts.yaml"),
                14,
                9,
                Severity.WARNING,
                t.apply("unknown role"),
                t.apply("zookeeper"))),
        new RunEvent.HostRoles(host, List.of(t.apply("zookeeper"), component)),
        new Event.HostActivity(host, t.apply("connecting")),
        new Event.Progress(host, t.apply("sending x: 5 %"), "x"),
        new ResultEvent.FactsGathered(host, facts(t)),
        new Event.ClusterStatus(
            List.of(
                new StatusLine(
                    component, host, t.apply("away"), Level.ERROR, t.apply("failed for 2 min")),
                new StatusLine(component, null, t.apply("quorum"), Level.PASS, "3 of 3"))),
        new Event.TimeSpent(host, Kind.TRANSFER, component, t.apply("x.tgz"), 3_000_000_000L, 40),
        new Event.Finding(
            host,
            Check.of(t.apply("port-free"), ""),
            Level.ERROR,
            t.apply("2181 is in use"),
            t.apply("ZooKeeper needs it"),
            t.apply("Stop the other service."),
            true),
        new Event.ResourceDone(
            host,
            component,
            t.apply("Configure"),
            t.apply("file /etc/x"),
            Outcome.WOULD_CHANGE,
            List.of(
                new Difference(t.apply("content"), t.apply("a\n"), t.apply("b\n")),
                new Difference(t.apply("mode"), "", t.apply("0600"))),
            12,
            t.apply("no permission"),
            reason),
        new Event.GateChecked(
            host, component, t.apply("registered"), "pass", t.apply("id 1"), 840, reason),
        new Event.GateChecked(
            host, component, t.apply("registered"), t.apply("never"), t.apply("no"), 5, reason),
        new Event.GateWaiting(host, component, t.apply("registered"), t.apply("no")),
        new Event.Diagnosis(host, t.apply("kafka.service"), t.apply("journal:\n  failed")),
        new Event.SupportFile(t.apply("node1/x.txt"), t.apply("failed")),
        new Event.SupportBundleWritten(t.apply("/h/run.tar.gz")),
        new Event.Endpoint(component, t.apply("node1:9092")),
        new Event.Note(host, component, t.apply("restarts last")),
        new Event.PlanDetail(host, component, t.apply("kafka.service restarts")),
        new ResultEvent.PlannedChanges(
            List.of(
                new ComponentChange(
                    component,
                    t.apply("3.9.1"),
                    t.apply("3.9.2"),
                    List.of(host),
                    List.of(),
                    List.of(host),
                    true,
                    60))),
        new ResultEvent.PlanSaved(
            t.apply("upgrade.plan"),
            List.of(host),
            List.of(component),
            Map.of(t.apply("node1"), t.apply("5f0c"))),
        new Event.Failed(
            host, t.apply("unreachable"), t.apply("no route"), t.apply("Check the address."), 4),
        new ResultEvent.PastRun(
            host,
            t.apply("20260504-120000-install-7"),
            TIME.truncatedTo(ChronoUnit.MILLIS),
            t.apply("ann@desk"),
            t.apply("install"),
            t.apply("lab"),
            t.apply("1.2"),
            81_000L,
            3,
            12,
            t.apply("failed (exit 3)")),
        new ResultEvent.RunsDiffer(
            host, t.apply("time"), t.apply("unpacking"), t.apply("1 s"), t.apply("2 s")),
        new ResultEvent.PageWritten(t.apply("20260504-120000-install-7"), t.apply("/h/run.html")),
        new ResultEvent.LogMessage(host, component, TIME, t.apply("ERROR failed\n\tat a.B")),
        new RunEvent.CommandGiven(List.of(t.apply("uname"))),
        new ResultEvent.Executed(List.of(host), new ExecResult(1, t.apply("Linux"), 5)),
        new RunEvent.ToolEnded(host, 2),
        new ResultEvent.CommandSuggested(
            component, t.apply("Read it"), t.apply("groundwork kafka")),
        new ResultEvent.Measured(List.of()),
        new ResultEvent.StatusOverview(List.of(), List.of(), List.of()),
        new ResultEvent.SettingExplained(
            "kafka.heap",
            "size",
            false,
            false,
            "1g",
            "none",
            "Heap.",
            OnChange.Effect.RESTART,
            List.of("kafka"),
            "Restarts kafka.",
            "docs/README.md"),
        new ResultEvent.CheckExplained(
            "swap", "swap is on", "check", true, List.of("docs/README.md")),
        new RunEvent.Summary(
            8,
            1,
            2,
            3,
            4,
            List.of(host),
            List.of(t.apply("node2"), t.apply("node3")),
            List.of(t.apply("node4")),
            List.of(t.apply("node5")),
            5,
            3,
            90_000));
  }

  private static FactsJson facts(UnaryOperator<String> t) {
    Map<String, String> os = new LinkedHashMap<>();
    os.put(t.apply("VERSION_ID"), t.apply("12"));
    os.put(t.apply("ID"), t.apply("debian"));
    Facts facts =
        new Facts(
            t.apply("node1"),
            t.apply("0a1b"),
            os,
            t.apply("x86_64"),
            t.apply("6.1.0"),
            252,
            4,
            new Facts.Memory(8_000_000_000L, 4_000_000_000L, 0),
            List.of(t.apply("10.0.0.1"), t.apply("fd00::1")),
            List.of(
                new Facts.Mount(
                    t.apply("/"),
                    t.apply("ext4"),
                    t.apply("/dev/sda1"),
                    List.of(t.apply("rw")),
                    10_000_000_000L,
                    -1,
                    1000)),
            List.of(
                new Facts.Listener(t.apply("::"), 22, 1, t.apply("sshd"), t.apply("ssh.service"))),
            new Traits(
                t.apply("apt"),
                t.apply("disabled"),
                t.apply("lxc"),
                true,
                List.of(t.apply("br_netfilter")),
                List.of(t.apply("ext4")),
                true,
                List.of(t.apply("/dev/sda2"))),
            Map.of(),
            0,
            List.of());
    return new FactsJson(
        facts,
        Map.of(
            t.apply("/etc/x"),
            new FactsJson.FileJson(
                t.apply("file"),
                0,
                1,
                t.apply("root"),
                t.apply("a=b"),
                List.of(t.apply("entry")),
                true)),
        1_777_896_000_123L);
  }

  /** Returns events in which everything that may be missing is missing. */
  private static List<Event> sparse() {
    return List.of(
        new Event.ProblemFound(
            new Problem(Path.of("hosts.yaml"), 0, 0, Severity.ERROR, "cannot be read", null)),
        new RunEvent.HostRoles("node1", List.of()),
        new ResultEvent.FactsGathered("node1", FactsJson.of(Facts.NONE)),
        new Event.TimeSpent(null, Kind.PREPARE, "", "", 0, 0),
        new Event.Finding(null, BaselineChecklist.CLOCK, Level.PASS, "", "", "", false),
        new Event.ResourceDone("node1", "kafka", "", "", Outcome.SAME, List.of(), 0, null),
        new Event.GateChecked(null, "kafka", "registered", "not-yet", "", 0, null),
        new Event.Note(null, "", ""),
        new Event.Failed(null, "", "", "", 1),
        new ResultEvent.PastRun(null, "", Instant.EPOCH, "", "", "", "", null, null, 0, ""),
        new ResultEvent.RunsDiffer(null, "gate", "", "", ""),
        new RunEvent.Summary(0, 0, 0, 0, 0, List.of(), List.of(), List.of(), List.of(), 0, 0, 0));
  }
}
