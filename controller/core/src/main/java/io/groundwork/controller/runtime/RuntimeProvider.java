package io.groundwork.controller.runtime;

import io.groundwork.agent.platform.Platform;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import org.jspecify.annotations.Nullable;

/** Provides a runtime that can run on a host. */
public interface RuntimeProvider {

  /**
   * Returns the host's first choice if it is built already; null otherwise. A host that has this
   * runtime starts it at once, without describing itself.
   */
  @Nullable AgentRuntime firstChoice(Host host);

  /**
   * Returns the first runtime that can run on the host, and builds it if it is not in the cache.
   *
   * @throws SessionException if there is none
   * @throws RuntimeBuildException if it cannot be built; contains the reason and the next step
   */
  AgentRuntime of(Host host, Platform platform);

  /** Thrown if the agent's runtime cannot be built. */
  class RuntimeBuildException extends FailureException {
    private static final long serialVersionUID = 1L;

    public RuntimeBuildException(String why, String nextStep) {
      this(why, nextStep, ExitCodes.INTERNAL_ERROR);
    }

    RuntimeBuildException(String why, String nextStep, int exitCode) {
      super(new Event.Failed(null, "agent runtime", why, nextStep, exitCode));
    }
  }
}
