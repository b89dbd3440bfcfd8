package io.groundwork.controller.component;

import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Why a member that runs does not do what a gate waits for.
 *
 * @param advice the next step of the reason as a value; null if it is only a text
 */
public record StallCause(Effect effect, Reason reason, @Nullable Advice advice) {
  /** What a cause means for a wait. */
  public enum Effect {
    /** Waiting cannot help. */
    BLOCKS,
    /** It is worth a warning even while there is some progress. */
    DELAYS,
    /** It is the best guess if there is no progress, and nothing else explains that. */
    UNCERTAIN
  }

  /** Creates a cause with a next step that can be followed. */
  public static StallCause of(
      Effect effect, String host, String name, String explanation, Advice advice, String line) {
    return new StallCause(
        effect, new Reason(host, "", name, explanation, advice.text(), line), advice);
  }
}
