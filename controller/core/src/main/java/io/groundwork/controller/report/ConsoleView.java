package io.groundwork.controller.report;

import io.groundwork.controller.report.Terminal.Style;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints a run for people: a line for each phase that has changed something and for each important
 * event, and the result at the end. A terminal also shows below what is in progress. Without a
 * terminal, no control characters are written.
 */
final class ConsoleView implements EventView {
  /**
   * Phases and failures are held back for this long, since hosts that do the same, or fail for the
   * same reason, usually do so within seconds. They are then printed together.
   */
  private static final long HELD_MILLIS = 2000;

  /** A pipe has no live lines, and gets a sign of life after this long. */
  private static final long SILENT_MILLIS = 20_000;

  private final Writer out;
  private final boolean terminal;
  private final Style style;
  private final ConsoleLines lines;
  private final Summary summary;
  private final RunState runState;
  private final int columns;
  private final LiveLines liveLines;
  private final LiveArea area = new LiveArea();
  private final PhaseLines phaseLines = new PhaseLines();
  private final boolean joinsPhases;

  /** Failures and findings not printed yet: those that follow may have the same advice. */
  private final List<Event> held = new ArrayList<>();

  private long heldSince;
  private long lastPrinted;

  /**
   * @param columns width of the terminal in characters; longer lines are wrapped
   */
  ConsoleView(
      Writer out,
      boolean terminal,
      Style style,
      ConsoleLines.Detail detail,
      Summary summary,
      RunState runState,
      int columns,
      int rows) {
    this.out = out;
    this.terminal = terminal;
    this.style = style;
    this.lines = new ConsoleLines(style, detail);
    this.summary = summary;
    this.runState = runState;
    this.lastPrinted = runState.now();
    this.columns = columns;
    this.liveLines = new LiveLines(columns, rows, style);
    this.joinsPhases = detail == ConsoleLines.Detail.NORMAL;
  }

  @Override
  public synchronized void show(Event event) {
    runState.add(event);
    if (event instanceof RunEvent.Summary summary) {
      phaseLines.completeAll();
      String end = LineWrap.wrap(this.summary.text(runState, summary, style), columns);
      print(area.clear() + release() + end);
      return;
    }
    if (event instanceof Event.Failed && summary.includesFailures()) {
      return;
    }
    boolean wasEmpty = isNothingHeld();
    boolean isHeld =
        event instanceof Event.Failed
            || event instanceof Event.Finding
            || (joinsPhases && SharedAdvice.isHostFailure(event))
            || (style.isScreen() && ErrorBlocks.of(event) != null);
    if (isHeld) {
      held.add(event);
    } else if (joinsPhases && event instanceof Event.TimeSpent spent) {
      phaseLines.add(spent);
    } else if (joinsPhases && event instanceof Event.ResourceDone done) {
      phaseLines.add(done);
    }
    heldSince = wasEmpty ? runState.now() : heldSince;
    String line = isHeld ? "" : line(event);
    // An empty activity means that the host is idle, because the user is about to be asked
    // something.
    boolean isQuiet =
        event instanceof Event.HostActivity hostActivity && hostActivity.activity().isEmpty();
    if (event instanceof ResultEvent.LogMessage && !style.isScreen() && isNothingHeld()) {
      // A pipe gets them in blocks. The next other output, or an idle host, flushes the rest.
      write(line, false);
    } else if (!line.isEmpty() || isQuiet || isDue()) {
      print(area.clear() + release() + line + live());
    }
  }

  private boolean isNothingHeld() {
    return held.isEmpty() && phaseLines.isEmpty();
  }

  private boolean isDue() {
    return !isNothingHeld() && runState.now() - heldSince >= HELD_MILLIS;
  }

  /** Prints what was held back long enough, and redraws the live lines with their times. */
  synchronized void tick() {
    print((isDue() ? area.clear() + release() : "") + live());
    if (!terminal && runState.now() - lastPrinted >= SILENT_MILLIS) {
      List<String> busy =
          runState.rows.values().stream()
              .filter(row -> !row.doing.isEmpty())
              .map(row -> row.host + ": " + row.doing)
              .toList();
      print(Format.joined("still working", Format.shortList(busy)) + "\n");
    }
  }

  @Override
  public synchronized void close() {
    print(area.clear() + release());
  }

  /** Returns the lines of what was held back, with advice that events share printed once. */
  private String release() {
    if (isNothingHeld()) {
      return "";
    }
    StringBuilder text = new StringBuilder();
    phaseLines.release(style).forEach(l -> text.append(LineWrap.wrap(l, columns)).append('\n'));
    lines.merged(held).forEach(each -> text.append(LineWrap.wrap(each, columns)));
    held.clear();
    return text.toString();
  }

  /** Returns the wrapped line for an event; empty if nothing is printed. */
  private String line(Event event) {
    if (event instanceof ResultEvent.LogMessage entry) {
      return summary instanceof LogLines logs && logs.printsEntries()
          ? LogLines.of(entry, runState.hostWidth, style)
          : "";
    } else if (event instanceof ResultEvent.Executed executed) {
      return ExecLines.of(executed, style);
    }
    if (terminal && event instanceof Event.Note note && note.isWait()) {
      return "";
    }
    String line = lines.of(event);
    return line == null ? "" : LineWrap.wrap(line, columns) + "\n";
  }

  private String live() {
    return terminal ? area.draw(liveLines.of(runState)) : "";
  }

  private void print(String text) {
    lastPrinted = text.isEmpty() ? lastPrinted : runState.now();
    write(text, true);
  }

  private void write(String text, boolean flushes) {
    try {
      out.write(text);
      if (flushes) {
        out.flush();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to the console: " + e.getMessage(), e);
    }
  }

  /**
   * Redraws the lines at the bottom of a terminal. The terminal itself cuts long lines (wrapping is
   * off while they are drawn), so the width need not be known.
   */
  private static final class LiveArea {
    private static final String NO_WRAP = "\u001b[?7l";
    private static final String WRAP = "\u001b[?7h";

    /** Erases single lines: some terminals save a screen that is erased as a whole. */
    private static final String ERASE_LINE_ABOVE = "\u001b[1F\u001b[2K";

    private int drawn;

    /** Returns the output that replaces the content of the area with these lines. */
    String draw(List<String> lines) {
      if (drawn == 0 && lines.isEmpty()) {
        return "";
      }
      StringBuilder out = new StringBuilder(clear()).append(NO_WRAP);
      for (String line : lines) {
        out.append(line).append('\n');
      }
      drawn = lines.size();
      return out.append(WRAP).toString();
    }

    /** Returns the output that removes the area and puts the cursor back where the area began. */
    String clear() {
      String out = ERASE_LINE_ABOVE.repeat(drawn);
      drawn = 0;
      return out;
    }
  }
}
