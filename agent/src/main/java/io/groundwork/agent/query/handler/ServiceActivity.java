package io.groundwork.agent.query.handler;

import io.groundwork.agent.facts.ProcFiles;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the activity of the main process of a unit from the counters of the kernel (/proc/PID/io)
 * and from its journal. Only reads.
 */
final class ServiceActivity {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /**
   * Number of journal lines. A broker writes several for each log that it loads; only the last ones
   * are needed.
   */
  private static final int LINES = 200;

  /** Microseconds from the start of the system to the end of the unit's last activity. */
  private static final String CHANGED = "InactiveEnterTimestampMonotonic";

  private static final int MOST_WORDS = 32 << 10;
  private final LiveView view;
  private final ProcFiles procFiles;
  private final CommandRunner commands;

  /** Creates an instance whose paths are all below a directory. */
  ServiceActivity(Path root, CommandRunner commands) {
    this.view = new LiveView(root, commands);
    this.procFiles = new ProcFiles(root);
    this.commands = commands;
  }

  /** Answers {@link NodeQuery.UnitWork}. */
  Answer of(String unit) {
    try {
      UnitState state = view.unit(unit);
      int pid = state.mainPid();
      return new HostAnswer.UnitActivity(
          !state.load().equals("not-found"),
          state.active(),
          state.sub(),
          pid,
          pid > 0 ? null : secondsSinceChange(unit),
          pid > 0 ? bytes(pid) : null,
          pid > 0 ? words(unit, pid) : "");
    } catch (IOException e) {
      return new Answer.Failure("systemd did not report the state: " + e.getMessage(), false);
    }
  }

  /**
   * Returns the bytes that the process has read and written; null if the kernel does not count
   * them. System calls include data from the page cache, disk counters include memory-mapped files.
   * For each direction, the larger number is used.
   */
  private @Nullable Long bytes(int pid) {
    Map<String, Long> counts = new HashMap<>();
    for (String line : procFiles.lines("/proc/" + pid + "/io")) {
      int colon = line.indexOf(": ");
      String count = colon < 0 ? "" : line.substring(colon + 2);
      if (count.matches("[0-9]{1,18}")) {
        counts.put(line.substring(0, colon), Long.valueOf(count));
      }
    }
    return counts.isEmpty()
        ? null
        : Math.max(of(counts, "rchar"), of(counts, "read_bytes"))
            + Math.max(of(counts, "wchar"), of(counts, "write_bytes"));
  }

  private static long of(Map<String, Long> counts, String name) {
    return counts.getOrDefault(name, 0L);
  }

  /** Returns for how long the unit has been in its state; null if systemd does not know. */
  private @Nullable Long secondsSinceChange(String unit) throws IOException {
    String changed =
        commands
            .run(LIMIT, List.of("systemctl", "show", "-p", CHANGED, "--", unit))
            .output()
            .strip()
            .replace(CHANGED + "=", "");
    List<String> uptime = procFiles.lines("/proc/uptime");
    if (!changed.matches("[1-9][0-9]{0,17}") || uptime.isEmpty()) {
      return null;
    }
    double now = Double.parseDouble(uptime.get(0).split(" ", 2)[0]);
    return Math.max(0, (long) now - Long.parseLong(changed) / 1_000_000);
  }

  /** Returns the last journal lines of this process, without those of earlier ones. */
  private String words(String unit, int pid) {
    try {
      String text =
          commands
              .run(
                  LIMIT,
                  List.of(
                      "journalctl",
                      "--no-pager",
                      "-b",
                      "-o",
                      "cat",
                      "-n",
                      String.valueOf(LINES),
                      "_SYSTEMD_UNIT=" + unit,
                      "_PID=" + pid))
              .output()
              .strip();
      return text.substring(Math.max(0, text.length() - MOST_WORDS));
    } catch (IOException e) {
      // The journal only adds details. The counters are sufficient without it.
      return "";
    }
  }
}
