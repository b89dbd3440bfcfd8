package io.groundwork.agent.diagnosis;

import io.groundwork.agent.data.ServerLog;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The log lines of a unit.
 *
 * @param journal the end of its journal with times, or of its own log file if the journal is empty
 * @param failureLog the part that belongs to the present failure, without times
 */
record UnitJournal(String journal, String failureLog) {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /**
   * Number of lines that contains three complete starts. A broker prints its settings at each
   * start, about 700 lines.
   */
  private static final int LINES = 2500;

  private static final int LOG_LINES = 300;
  private static final int MOST_EPISODE = 210 * 1024;

  /** The first line that Kafka or ZooKeeper writes to its log file. */
  private static final Pattern FIRST_LINE =
      Pattern.compile("kafka:type=kafka\\.Log4jController|Reading configuration from: ");

  /**
   * @param isRunning whether the service runs with its port open, so that only recent lines count
   */
  static UnitJournal of(String unit, boolean isRunning, CommandRunner commands, NodeView view) {
    try {
      CommandResult commandResult =
          commands.run(
              LIMIT,
              List.of(
                  "journalctl",
                  "--no-pager",
                  "-o",
                  "short-iso",
                  "-n",
                  String.valueOf(LINES),
                  "-u",
                  unit));
      String journal = commandResult.output().strip();
      boolean silent = journal.lines().allMatch(line -> line.isBlank() || line.startsWith("-- "));
      if (commandResult.ok() && !silent) {
        String current =
            isRunning
                ? LastStartJournal.ofRunning(journal, Instant.now())
                : LastStartJournal.ofFailure(journal);
        return new UnitJournal(journal, BoundedReader.bounded(current, MOST_EPISODE) + "\n");
      }
      String own = new ServiceLog(view).tail(unit, LOG_LINES);
      return new UnitJournal(
          journal + "\n" + own,
          isRunning ? "" : BoundedReader.bounded(lastStart(own), MOST_EPISODE) + "\n");
    } catch (IOException | RuntimeException e) {
      return new UnitJournal("could not be read: " + e.getMessage(), "");
    }
  }

  private static String lastStart(String log) {
    int start = FIRST_LINE.matcher(log).results().mapToInt(MatchResult::start).max().orElse(0);
    return LastStartJournal.ofFailure(log.substring(start));
  }

  /** Reads the log files of a service, for units with an empty journal. */
  private static final class ServiceLog {
    private static final int MOST_LOG = 1 << 16;

    private final NodeView view;

    ServiceLog(NodeView view) {
      this.view = view;
    }

    /** Returns the last lines of the newest log of the unit's service. */
    String tail(String unit, int lines) throws IOException {
      String directory = ServerLog.of(unit, view).replaceFirst("/[^/]*$", "");
      String newest = newest(directory);
      if (newest == null) {
        return "no journal, and no log file in " + directory;
      }
      String text =
          new String(view.readEnd(newest, MOST_LOG), StandardCharsets.UTF_8).stripTrailing();
      int start = text.length();
      for (int i = 0; i < lines && start > 0; i++) {
        start = text.lastIndexOf('\n', start - 1);
      }
      return newest + " ends with:\n" + text.substring(Math.max(0, start));
    }

    private @Nullable String newest(String directory) throws IOException {
      PathStatus place = view.stat(directory);
      List<String> names = place != null && place.isDirectory() ? view.list(directory) : List.of();
      String newest = null;
      long time = Long.MIN_VALUE;
      for (String name : names) {
        PathStatus pathStatus = view.stat(directory + "/" + name);
        boolean log = (name.endsWith(".log") && !name.equals("gc.log")) || name.endsWith(".out");
        if (log && pathStatus != null && pathStatus.isFile() && pathStatus.mtimeMillis() > time) {
          newest = directory + "/" + name;
          time = pathStatus.mtimeMillis();
        }
      }
      return newest;
    }
  }
}
