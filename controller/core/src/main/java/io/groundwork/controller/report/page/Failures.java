package io.groundwork.controller.report.page;

import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import java.util.List;
import java.util.Set;

/**
 * Collects what went wrong: failures, inventory errors and diagnoses. Also contains all findings,
 * including those that pass.
 */
public record Failures(
    List<LogEntry> failures,
    List<String> problems,
    List<Diagnosis> diagnoses,
    List<LogEntry> findings) {

  /**
   * The diagnosis of a service on a node.
   *
   * @param more all other fields of the event
   */
  public record Diagnosis(String host, String unit, String text, List<OtherEvents.Field> more) {}

  static Failures of(RunLog log) {
    return new Failures(
        log.of("failed"),
        log.of("problem").stream().map(Failures::problem).toList(),
        log.of("diagnosis").stream()
            .map(e ->
                new Diagnosis(
                    e.host(),
                    e.text("unit"),
                    e.text("text"),
                    OtherEvents.of(e, Set.of("unit", "text")).fields()))
            .toList(),
        log.of("finding"));
  }

  private static String problem(LogEntry e) {
    String place = e.number("line") > 0 ? ":" + e.number("line") + ":" + e.number("column") : "";
    String hint = e.text("hint").isEmpty() ? "" : " (" + e.text("hint") + ")";
    return e.text("file") + place + ": " + e.text("severity") + ": " + e.text("message") + hint;
  }

  /** Returns the findings that do not pass. */
  public List<LogEntry> warnings() {
    return findings.stream().filter(finding -> !passes(finding)).toList();
  }

  /** Returns the findings that pass. */
  public List<LogEntry> passes() {
    return findings.stream().filter(Failures::passes).toList();
  }

  private static boolean passes(LogEntry finding) {
    return finding.text("level").equals("pass");
  }
}
