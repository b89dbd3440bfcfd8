package io.groundwork.controller.report;

import io.groundwork.controller.report.Terminal.Style;

/** Writes the end of {@code adopt}: the files that it has written, and the next commands. */
final class AdoptSummary implements Summary {

  @Override
  public String text(RunState runState, RunEvent.Summary summary, Style style) {
    if (runState.planDetails.isEmpty()) {
      return SummaryLine.nothing(runState, summary, "No inventory was written", style);
    }
    StringBuilder text = new StringBuilder("\n");
    runState.planDetails.forEach(detail -> text.append(detail.text()).append('\n'));
    return text.toString();
  }
}
