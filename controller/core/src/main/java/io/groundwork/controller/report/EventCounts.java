package io.groundwork.controller.report;

import io.groundwork.inventory.Problem.Severity;

/** Counts events for the summary. */
final class EventCounts {
  private final ExitCodes exit;
  private int same;
  private int changed;
  private int wouldChange;
  private int stuck;
  private int warnings;

  EventCounts(ExitCodes exit) {
    this.exit = exit;
  }

  void add(Event event) {
    exit.add(event);
    if (event instanceof Event.ResourceDone done) {
      count(done);
    } else if (event instanceof Event.Finding finding) {
      warnings += finding.level() == Event.Level.WARNING ? 1 : 0;
    } else if (event instanceof Event.ProblemFound found) {
      warnings += found.problem().severity() == Severity.WARNING ? 1 : 0;
    }
  }

  private void count(Event.ResourceDone done) {
    switch (done.outcome()) {
      case SAME -> same++;
      case WOULD_CHANGE -> wouldChange++;
      case CHANGED -> changed++;
      case STUCK -> stuck++;
    }
  }

  int exit() {
    return exit.code();
  }

  RunEvent.Summary summary(Report.HostStates hostStates, long millis) {
    return new RunEvent.Summary(
        hostStates.total(),
        same,
        changed,
        wouldChange,
        stuck,
        hostStates.complete(),
        hostStates.partial(),
        hostStates.unchanged(),
        hostStates.unreachable(),
        warnings,
        exit.code(),
        millis);
  }
}
