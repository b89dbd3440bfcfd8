package io.groundwork.controller.command;

import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.command.execution.LocalDirectories;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.controller.report.history.RunLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/**
 * Estimates how long a member takes to restart and to serve again, from the latest run on this
 * machine that started members of the same cluster.
 */
final class RestartTimes {
  /** Matches the logs of commands that start services. */
  private static final Pattern STARTS = Pattern.compile(".*-(install|start|restart|rebuild)-.*");

  /** Number of past runs to look at, so that reading them takes no noticeable time. */
  private static final int MOST_RUNS = 30;

  private RestartTimes() {}

  /** Returns the seconds by component; 0 if no recent run has started it. */
  static ToLongFunction<String> of(RunContext context) {
    String cluster = context.runInputs().inventory().cluster();
    Map<String, Long> seconds = new HashMap<>();
    try {
      List<Path> logs =
          new RunLogs(LocalDirectories.runs())
              .logs().stream().filter(log -> STARTS.matcher(log.toString()).matches()).toList();
      for (int i = logs.size() - 1; i >= Math.max(0, logs.size() - MOST_RUNS); i--) {
        if (RunLog.glance(logs.get(i)).cluster().equals(cluster)) {
          of(RunLog.read(logs.get(i))).forEach(seconds::putIfAbsent);
        }
      }
    } catch (IOException e) {
      // The time is shown only for information, and a run needs no logs of others.
      return component -> 0;
    }
    return component -> seconds.getOrDefault(component, 0L);
  }

  /** Returns the average seconds from the start of a service until the last gate of its host. */
  static Map<String, Long> of(RunLog log) {
    Map<String, Map<String, Instant>> starts = new HashMap<>();
    Map<String, Map<String, Long>> millis = new HashMap<>();
    for (LogEntry entry : log.entries()) {
      String component = entry.text("component");
      Instant start = starts.getOrDefault(component, Map.of()).get(entry.host());
      Instant at = entry.at();
      if (at != null && isStart(entry)) {
        Map<String, Instant> current = starts.computeIfAbsent(component, c -> new HashMap<>());
        // The gates of members that serve again are checked once more before each further restart.
        current.keySet().removeAll(millis.getOrDefault(component, Map.of()).keySet());
        current.put(entry.host(), at.minusMillis(entry.number("millis")));
      } else if (at != null && start != null && entry.kind().equals("gate")) {
        millis
            .computeIfAbsent(component, c -> new HashMap<>())
            .put(entry.host(), Duration.between(start, at).toMillis());
      }
    }
    Map<String, Long> seconds = new HashMap<>();
    millis.forEach((component, each) ->
        seconds.put(
            component,
            Math.round(each.values().stream().mapToLong(m -> m).average().orElse(0) / 1000)));
    return seconds;
  }

  private static boolean isStart(LogEntry entry) {
    List<String> drift = entry.list("drift");
    return entry.kind().equals("resource")
        && entry.text("outcome").equals("changed")
        && (drift.contains(Drift.RUNNING) || drift.contains(Drift.RESTART));
  }
}
