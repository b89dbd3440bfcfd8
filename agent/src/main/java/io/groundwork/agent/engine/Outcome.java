package io.groundwork.agent.engine;

import io.groundwork.agent.resource.drift.Drift;
import org.jspecify.annotations.Nullable;

/**
 * The result of observing or applying one resource.
 *
 * @param drift the drift before any change; empty if it could not be determined
 * @param error what, why and what to do next; null if there was no error
 */
public record Outcome(Drift drift, long millis, @Nullable String error) {

  /** Returns the error; empty if there was none. */
  public String errorText() {
    return error == null ? "" : error;
  }
}
