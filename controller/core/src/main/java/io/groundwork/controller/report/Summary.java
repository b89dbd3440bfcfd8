package io.groundwork.controller.report;

import io.groundwork.controller.report.Terminal.Style;

/**
 * Writes the end of a run on the console: tables and one line with the result. Each command has its
 * own.
 */
@FunctionalInterface
interface Summary {
  String text(RunState runState, RunEvent.Summary summary, Style style);

  /** Checks whether the text has the failures, so that they are not printed as they occur. */
  default boolean includesFailures() {
    return false;
  }
}
