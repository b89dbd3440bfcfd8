package io.groundwork.controller.report;

import io.groundwork.controller.report.Terminal.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Formats what a run is waiting for and doing now, for the bottom of a terminal: first the closed
 * gates, then one line for all hosts that do the same. Uses only a part of the terminal.
 */
final class LiveLines {
  private static final int MOST_LINES = 8;

  /** Maximum number of hosts that are named; of more, only the number is shown. */
  private static final int NAMED = 3;

  private static final int NARROW = 60;

  private final int columns;
  private final int most;
  private final Style style;

  /** Hosts that do the same, and the one that began first. */
  private static final class Group {
    final TreeSet<String> hosts = new TreeSet<>();
    long since = Long.MAX_VALUE;
    String why = "";

    void add(String host, long began, String reason) {
      if (!host.isEmpty()) {
        hosts.add(host);
      }
      if (began < since) {
        since = began;
        why = reason;
      }
    }
  }

  /**
   * @param columns width of the terminal in characters; longer lines are cut
   * @param rows height of the terminal, of which a third is used
   */
  LiveLines(int columns, int rows, Style style) {
    this.columns = columns;
    this.most = Math.max(1, Math.min(MOST_LINES, rows / 3));
    this.style = style;
  }

  List<String> of(RunState runState) {
    Map<String, Group> groups = new LinkedHashMap<>();
    runState.openGates.forEach((gate, wait) ->
        groups
            .computeIfAbsent(gate.component() + ": " + gate.gate(), text -> new Group())
            .add(gate.host(), wait.since(), wait.why()));
    for (RunState.Row row : runState.rows.values()) {
      if (!row.doing.isEmpty()) {
        groups.computeIfAbsent(row.doing, text -> new Group()).add(row.host, row.doingSince, "");
      }
    }
    List<String> lines = new ArrayList<>();
    groups.forEach((what, group) -> lines.add(line(what, group, runState.now())));
    if (lines.size() <= most) {
      return lines;
    }
    List<String> first = new ArrayList<>(lines.subList(0, most - 1));
    first.add(style.faint("       and " + (lines.size() - first.size()) + " more"));
    return first;
  }

  private String line(String what, Group group, long now) {
    int named = columns < NARROW ? 1 : NAMED;
    String hosts =
        group.hosts.size() <= named
            ? String.join(", ", group.hosts)
            : Format.count(group.hosts.size(), "host");
    long age = now - group.since;
    String time = String.format("%6s ", age < 1000 ? "" : Format.age(age / 1000));
    String activity = columns < NARROW ? what.substring(what.indexOf(": ") + 1).strip() : what;
    String text = Format.oneLine(Format.joined(hosts, activity, group.why));
    int room = columns - time.length();
    return style.faint(time)
        + (text.length() <= room ? text : text.substring(0, Math.max(0, room - 1)) + "…");
  }
}
