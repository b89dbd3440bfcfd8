package io.groundwork.agent.query;

import org.jspecify.annotations.Nullable;

/**
 * How near the main process of a unit is to its limits, and whether it follows a crash.
 *
 * @param files null without a process, or if the kernel does not show it
 * @param maps null in the same cases
 * @param crash the last one; null if there was none since the boot or the last deliberate stop
 */
public record ProcessHealth(@Nullable Use files, @Nullable Use maps, @Nullable Crash crash)
    implements Answer {

  /** Asks systemd, the kernel and, only after a crash, the journal. */
  public record Query(String unit, int timeoutMillis)
      implements NodeQuery<ProcessHealth>, NodeQuery.ReadOnly<ProcessHealth> {}

  /** The use of something that the kernel limits. */
  public record Use(long used, long limit) {}

  /**
   * An end of the process after which systemd has started it again.
   *
   * @param count of such ends, as far as the journal has them
   * @param log the lines before it; empty if the journal no longer has them
   */
  public record Crash(long epochSecond, int count, String log) {}
}
