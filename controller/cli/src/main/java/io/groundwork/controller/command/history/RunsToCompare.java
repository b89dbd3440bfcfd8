package io.groundwork.controller.command.history;

import io.groundwork.controller.command.execution.LocalDirectories;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ResultEvent;
import io.groundwork.controller.report.history.RunComparison;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.controller.report.page.PageFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares two runs that the user named. */
final class RunsToCompare {
  private RunsToCompare() {}

  /**
   * Reads the logs of two runs and compares them.
   *
   * @param names the names of the two runs
   */
  static RunComparison of(List<String> names) throws IOException {
    RunLogs runLogs = new RunLogs(LocalDirectories.runs());
    return RunComparison.of(
        RunLog.read(runLogs.find(names.get(0))), RunLog.read(runLogs.find(names.get(1))));
  }

  /** Returns the differences as events. */
  static List<Event> events(RunComparison comparison) {
    List<Event> events = new ArrayList<>();
    for (RunComparison.Time time : comparison.times()) {
      String what = time.kind() + ": " + time.what();
      events.add(
          new ResultEvent.RunsDiffer(
              host(time.host()), "time", what, time(time.first()), time(time.second())));
    }
    comparison.changes().forEach(only -> events.add(only("change", "changed", only)));
    for (RunComparison.Gate gate : comparison.gates()) {
      events.add(
          new ResultEvent.RunsDiffer(
              host(gate.host()), "gate", gate.name(), gate.first(), gate.second()));
    }
    comparison.findings().forEach(only -> events.add(only("finding", "found", only)));
    return events;
  }

  private static Event only(String kind, String word, RunComparison.Only only) {
    return new ResultEvent.RunsDiffer(
        host(only.host()),
        kind,
        only.what(),
        only.inFirst() ? word : "",
        only.inFirst() ? "" : word);
  }

  private static @Nullable String host(String host) {
    return host.isEmpty() ? null : host;
  }

  private static String time(long millis) {
    return millis < 0 ? "" : PageFormat.time(millis);
  }
}
