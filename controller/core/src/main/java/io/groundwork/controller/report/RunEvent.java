package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import io.groundwork.agent.history.StoredFormat;
import java.util.List;

/** An event that describes the run itself: its start, its hosts and its end. */
public sealed interface RunEvent extends Event {
  /** The run has started. Always the first event. The log format has a version for its readers. */
  @Json(value = "start", logOnly = true)
  record RunStarted(int format, @Json(inline = true) RunInfo run) implements RunEvent {
    public RunStarted(RunInfo run) {
      this(StoredFormat.CURRENT, run);
    }
  }

  /** The inventory has been read. */
  @Json(value = "inventory", logOnly = true)
  record InventoryRead(@Unmasked String cluster) implements RunEvent {}

  /** The words after {@code exec} or {@code kafka}. The first event could not mask them yet. */
  @Json(value = "command", logOnly = true)
  record CommandGiven(@NodeOutput List<String> words) implements RunEvent {}

  /** The tool of {@code kafka} has ended. Its exit code is that of the run. */
  @Json(value = "tool", logOnly = true)
  record ToolEnded(@Unmasked String host, int exit) implements RunEvent {}

  /** The roles of a host. Sent once per host, for the table at the end. */
  @Json(value = "host", logOnly = true)
  record HostRoles(@Unmasked String host, @Unmasked List<String> roles) implements RunEvent {}

  /** The totals of the run. Always the last event. */
  @Json("summary")
  record Summary(
      int hosts,
      @Json("same") int unchanged,
      int changed,
      int wouldChange,
      @Json("stuck") int failed,
      @Json("whole") @Unmasked List<String> completeHosts,
      @Json("partial") @Unmasked List<String> partialHosts,
      @Json("untouched") @Unmasked List<String> unchangedHosts,
      @Json("unreachable") @Unmasked List<String> unreachableHosts,
      int warnings,
      @Json("exit") int exitCode,
      long millis)
      implements RunEvent {}
}
