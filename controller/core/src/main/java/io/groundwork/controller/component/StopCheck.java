package io.groundwork.controller.component;

import io.groundwork.controller.report.Event.Finding;
import java.util.Optional;

/**
 * A check between the stop and the start of a member that restarts, for what can change as long as
 * it runs. If it fails, the member starts again with its former files, and the run ends.
 */
public interface StopCheck {
  /** Returns the systemd unit of the member. */
  String unit();

  /** Returns why the stopped member must not start with its new files; empty if it may. */
  Optional<Finding> refusal(NodeQueries nodeQueries);
}
