package io.groundwork.controller.report;

import io.groundwork.controller.report.Terminal.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the last line of commands that only read. */
final class SummaryLine {
  /** Number of failures that the line names; all of them are printed above it. */
  private static final int NAMED = 3;

  private SummaryLine() {}

  static String line(RunState runState, RunEvent.Summary summary, String text, Style style) {
    if (summary.exitCode() == ExitCodes.DONE) {
      return style.good(text + ", " + Format.time(summary.millis())) + "\n";
    }
    return style.bad(text + " (exit " + summary.exitCode() + ")")
        + unreachable(runState, summary)
        + "\n";
  }

  /**
   * Returns the last line of a command that could not do its work, with the reason.
   *
   * @param text what was not done: {@code Nothing was checked}
   */
  static String nothing(RunState runState, RunEvent.Summary summary, String text, Style style) {
    return line(runState, summary, text + failed(runState, summary), style);
  }

  /**
   * Returns what prevented the command from working, as the continuation of a sentence; empty if
   * unknown.
   */
  static String failed(RunState runState, RunEvent.Summary summary) {
    if (runState.inventoryErrors > 0) {
      return ": " + Format.count(runState.inventoryErrors, "error") + " in the inventory";
    }
    if (!summary.unreachableHosts().isEmpty()
        && summary.unreachableHosts().size() == summary.hosts()) {
      return ": no host could be used";
    }
    List<String> failed =
        runState.failures.stream()
            .filter(failure -> failure.exitCode() == summary.exitCode())
            .map(failure ->
                Format.joined(failure.host() == null ? "" : failure.host(), failure.what()))
            .distinct()
            .toList();
    if (failed.isEmpty()) {
      return "";
    }
    int more = failed.size() - NAMED;
    return ": "
        + String.join(", ", failed.subList(0, Math.min(NAMED, failed.size())))
        + (more > 0 ? " and " + more + " more" : "");
  }

  /** Returns the hosts without a connection, grouped by reason: unreachable, host key unknown. */
  static String unreachable(RunState runState, RunEvent.Summary summary) {
    Map<String, List<String>> hosts = new LinkedHashMap<>();
    for (String host : summary.unreachableHosts()) {
      hosts.computeIfAbsent(whyUnreachable(runState, host), why -> new ArrayList<>()).add(host);
    }
    StringBuilder text = new StringBuilder();
    hosts.forEach(
        (why, of) -> text.append("; ").append(why).append(": ").append(String.join(", ", of)));
    return text.toString();
  }

  /** Returns in two or three words why there was no connection to a host. */
  static String whyUnreachable(RunState runState, String host) {
    return runState.failures.stream()
        .filter(failure -> host.equals(failure.host()))
        .filter(failure -> failure.exitCode() == ExitCodes.UNREACHABLE || failure.advice() != null)
        .map(Event.Failed::what)
        .findFirst()
        .orElse("unreachable");
  }
}
