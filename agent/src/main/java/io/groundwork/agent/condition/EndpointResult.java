package io.groundwork.agent.condition;

import io.groundwork.agent.error.SystemError;
import org.jspecify.annotations.Nullable;

/**
 * The result of listening on a port, or of connecting to it.
 *
 * @param error null if it has worked
 */
public record EndpointResult(@Nullable SystemError error, String why) {
  public static final EndpointResult OPEN = new EndpointResult(null, "");

  public boolean isOpen() {
    return error == null;
  }
}
