package io.groundwork.controller.report.console;

import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.StatusLine;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The machines, and the lines of status.
 *
 * @param readAt when the machines were read
 * @param checkedAt when the clusters were asked; null while their first answers, or the first since
 *     a member has gone or come, are missing
 * @param failures why hosts could not be read
 */
public record ClusterPicture(
    Instant readAt,
    @Nullable Instant checkedAt,
    List<StatusLine> lines,
    List<MachineCard> machines,
    List<Event.Failed> failures) {
  public ClusterPicture withLines(List<StatusLine> others) {
    return new ClusterPicture(readAt, checkedAt, others, machines, failures);
  }
}
