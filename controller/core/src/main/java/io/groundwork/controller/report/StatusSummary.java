package io.groundwork.controller.report;

import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Terminal.Style;

/** Writes the end of {@code status}: the state of each cluster, and one line with the result. */
final class StatusSummary implements Summary {
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J\u001b[3J";

  private final boolean replaces;

  /**
   * @param replaces whether the text replaces everything on the terminal
   */
  StatusSummary(boolean replaces) {
    this.replaces = replaces;
  }

  @Override
  public String text(RunState runState, RunEvent.Summary summary, Style style) {
    if (runState.status.isEmpty()) {
      return SummaryLine.nothing(runState, summary, "No status", style);
    }
    StringBuilder out = new StringBuilder(replaces ? CLEAR_SCREEN : "");
    runState.status.forEach(line -> out.append(line(line, style)).append('\n'));
    String result =
        StatusLine.verdict(count(runState, Level.ERROR), count(runState, Level.WARNING));
    return out + SummaryLine.line(runState, summary, result, style);
  }

  private static String line(StatusLine line, Style style) {
    String host = line.host() == null ? "" : line.host() + " ";
    String subject = host + line.subject();
    String marked =
        switch (line.level()) {
          case PASS -> subject;
          case WARNING -> style.changed(subject);
          case ERROR -> style.bad(subject);
        };
    return Format.joined(line.component(), marked, Format.oneLine(line.text()));
  }

  private static int count(RunState runState, Level level) {
    return (int) runState.status.stream().filter(line -> line.level() == level).count();
  }
}
