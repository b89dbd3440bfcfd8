package io.groundwork.controller.report.page;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.groundwork.controller.report.ComponentChange;
import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders a run as an HTML page. */
public record RunPage(
    Overview overview,
    HostMatrix matrix,
    Failures failures,
    List<ChangeList.Change> changes,
    List<GateResults.Gate> gates,
    Timeline timeline,
    List<TimeShares.Share> shares,
    List<LongestSteps.Line> longest,
    List<LogEntry> notes,
    List<LogEntry> endpoints,
    List<OtherEvents> extras,
    String log,
    int damaged,
    List<String> beside) {

  /**
   * Returns the HTML text.
   *
   * @param beside the other files of the run, next to its log
   */
  public static String render(RunLog log, List<Path> beside) {
    List<GateResults.Gate> gates = GateResults.of(log);
    List<WorkSpan> spans = WorkSpans.of(log);
    long whole = Math.max(1, log.millis());
    RunPage page =
        new RunPage(
            Overview.of(log, gates),
            HostMatrix.of(log),
            Failures.of(log),
            ChangeList.of(log),
            gates,
            Timeline.of(spans, HostMatrix.hosts(log).keySet(), whole),
            TimeShares.of(spans, whole),
            LongestSteps.of(spans),
            notes(log),
            log.of("endpoint"),
            OtherEvents.of(log),
            log.file().toAbsolutePath().toString(),
            log.damaged(),
            beside.stream().map(file -> file.toAbsolutePath().toString()).toList());
    StringOutput output = new StringOutput(1 << 16);
    Pages.ENGINE.render("run.jte", page, output);
    return output.toString();
  }

  /** Returns the planned changes of each component, then all other notes. */
  private static List<LogEntry> notes(RunLog log) {
    List<LogEntry> notes = new ArrayList<>();
    for (LogEntry changes : log.of("changes")) {
      for (LogEntry each : changes.objects("components")) {
        ComponentChange change =
            new ComponentChange(
                each.text("component"),
                each.text("from"),
                each.text("to"),
                each.list("hosts"),
                each.list("starts"),
                each.list("restarts"),
                Boolean.parseBoolean(each.text("one_at_a_time")),
                each.number("seconds"));
        notes.add(new LogEntry(Map.of("text", change.text())));
      }
    }
    notes.addAll(log.of("note"));
    return notes;
  }

  /** The templates, compiled at build time. They escape each text for its context. */
  static final class Pages {
    static final TemplateEngine ENGINE =
        TemplateEngine.createPrecompiled(
            null,
            ContentType.Html,
            RunPage.class.getClassLoader(),
            "io.groundwork.controller.report.page.generated");

    private Pages() {}
  }

  /**
   * Computes the activities of a run from its log. An event is written at the end of an activity
   * and contains the duration. Resources that were only observed are logged together afterwards, so
   * they get no spans: the span 'look' of the host includes them.
   */
  static final class WorkSpans {
    /** Tolerance between the time of a resource's event and the end of its step. */
    private static final long SLACK_MILLIS = 20;

    private final RunLog log;
    private final long began;
    private final long whole;
    private final List<WorkSpan> spans = new ArrayList<>();

    private WorkSpans(RunLog log) {
      this.log = log;
      this.began = log.began().toEpochMilli();
      this.whole = Math.max(1, log.millis());
    }

    /** Returns all spans of a run, in the order in which they ended. */
    static List<WorkSpan> of(RunLog log) {
      WorkSpans all = new WorkSpans(log);
      all.spent();
      all.resources();
      all.open();
      return all.spans;
    }

    private void spent() {
      for (LogEntry e : log.entries()) {
        if (e.kind().equals("spent")) {
          String bytes = e.number("bytes") > 0 ? ", " + PageFormat.size(e.number("bytes")) : "";
          add(e, e.text("kind"), e.text("what") + bytes, false);
        } else if (e.kind().equals("gate")) {
          add(e, "gate", e.text("gate"), !e.text("verdict").equals("pass"));
        }
      }
    }

    private void add(LogEntry e, String kind, String what, boolean bad) {
      long end = at(e);
      long begin = Math.max(0, end - e.number("millis"));
      spans.add(new WorkSpan(e.host(), kind, e.text("component"), what, bad, begin, end));
    }

    private void resources() {
      List<WorkSpan> steps = spans.stream().filter(span -> span.kind().equals("settle")).toList();
      for (LogEntry e : log.of("resource")) {
        long at = at(e);
        boolean settled =
            steps.stream()
                .anyMatch(step ->
                    step.host().equals(e.host())
                        && step.component().equals(e.text("component"))
                        && step.what().equals(e.text("phase"))
                        && at >= step.begin() - SLACK_MILLIS
                        && at <= step.end() + SLACK_MILLIS);
        if (settled) {
          add(e, "resource", e.text("resource"), e.text("outcome").equals("stuck"));
        }
      }
    }

    /** Adds what hosts were doing when the log stopped without a summary. */
    private void open() {
      if (log.ended()) {
        return;
      }
      Map<String, LogEntry> last = new LinkedHashMap<>();
      for (LogEntry e : log.entries()) {
        if (e.kind().equals("doing")) {
          last.put(e.host(), e);
        } else if (e.kind().equals("spent")) {
          last.remove(e.host());
        }
      }
      last.forEach((host, e) ->
          spans.add(new WorkSpan(host, "open", "", e.text("what"), true, at(e), whole)));
    }

    private long at(LogEntry e) {
      Instant at = e.at();
      long millis = at == null ? 0 : at.toEpochMilli() - began;
      return Math.max(0, Math.min(whole, millis));
    }
  }
}
