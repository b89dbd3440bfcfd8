package io.groundwork.controller.diagnosis;

import io.groundwork.controller.diagnosis.KnownCauses.RecognizedCause;
import java.util.Optional;
import java.util.Set;

/** Decides which message in a log is the cause of a failure. */
public final class FailureCause {
  /** What ends a process whatever it has logged before; see the top of causes.yaml. */
  private static final Set<String> DECISIVE =
      Set.of(
          "unit-stopped",
          "file-system-full",
          "killed-for-memory",
          "threads-exhausted",
          "heap-exhausted");

  private FailureCause() {}

  /**
   * Returns the cause. The first error of the log decides; known messages before or after it count
   * only if they say more about the same failure.
   *
   * @param message what Groundwork itself has seen; may be empty
   * @return a cause without a name if the error is not a known one
   */
  public static Optional<RecognizedCause> of(String message, String log) {
    KnownCauses known = KnownCauses.builtIn();
    Optional<LogError> first = LogError.first(log);
    if (first.isEmpty() || !first.get().isCertain()) {
      return known.find(message + "\n" + log).or(() -> first.map(FailureCause::unknown));
    }
    LogError error = first.get();
    return known
        .only(DECISIVE)
        .find(log)
        .or(
            () ->
                known.find(
                    message + "\n" + (known.find(error.entry()).isPresent() ? error.upToIt() : "")))
        .or(() -> error.repetition().flatMap(again -> known.find(again.entry())))
        .or(() -> Optional.of(unknown(error)));
  }

  private static RecognizedCause unknown(LogError error) {
    return new RecognizedCause(
        "", "first error in the log: " + error.text(), "See the diagnosis.", error.line(), false);
  }
}
