package io.groundwork.controller.report.page;

import java.util.Locale;

/**
 * A bar of the timeline.
 *
 * @param kind connect, look, settle, resource, transfer, gate, wait, prepare or open; decides the
 *     colour
 * @param bad whether it failed
 * @param label a short text inside the bar
 * @param title the complete text, shown as a tooltip
 * @param begin milliseconds since the start of the run
 * @param end milliseconds since the start of the run
 * @param whole duration of the run in milliseconds
 */
public record TimelineBar(
    String kind, boolean bad, String label, String title, long begin, long end, long whole) {

  /** Returns the start, in percent of the run. */
  public String left() {
    return percent(begin);
  }

  /** Returns the duration, in percent of the run. */
  public String width() {
    return percent(Math.max(0, end - begin));
  }

  private String percent(long millis) {
    return String.format(Locale.ROOT, "%.3f", 100.0 * millis / Math.max(1, whole));
  }
}
