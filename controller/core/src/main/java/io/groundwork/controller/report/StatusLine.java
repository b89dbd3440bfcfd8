package io.groundwork.controller.report;

import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import io.groundwork.controller.report.Event.Level;
import org.jspecify.annotations.Nullable;

/**
 * A part of the state of a cluster.
 *
 * @param host null for the whole cluster
 * @param subject what was looked at
 * @param level error if the cluster needs attention
 */
public record StatusLine(
    @Unmasked String component,
    @Unmasked @Nullable String host,
    @Unmasked String subject,
    Level level,
    @NodeOutput String text) {

  /** Sums up the lines of these two levels. */
  public static String verdict(int errors, int warnings) {
    return errors == 0
        ? "Healthy" + (warnings == 0 ? "" : ", " + Format.count(warnings, "warning"))
        : "Needs attention: " + Format.count(errors, "problem");
  }

  /** The subject for a host that answers, but cannot be read because of I/O errors. */
  public static final String DEAD_DISK = "dead disk";
}
