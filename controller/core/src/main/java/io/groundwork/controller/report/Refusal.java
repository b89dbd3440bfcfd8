package io.groundwork.controller.report;

import org.jspecify.annotations.Nullable;

/** What is refused, why, and what to do next. */
public record Refusal(String what, String why, String next) {
  /**
   * Returns the event that reports it.
   *
   * @param host null if no single host is concerned
   */
  public Event.Failed failure(@Nullable String host) {
    return new Event.Failed(host, what, why, next, ExitCodes.FAILED);
  }
}
