package io.groundwork.controller.engine;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.report.Event;

/** The checks of a component with a task that has failed. */
public final class FailedTask implements LiveChecks {
  @Override
  public void checkTasks(NodeQueries nodeQueries, Findings findings) {
    findings.add(Event.Finding.error(null, "task", "it has failed", "", ""));
  }
}
