package io.groundwork.controller.diagnosis;

import io.groundwork.agent.diagnosis.Sign;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which message in a log is the cause of a failure. */
public final class FailureCause {
  /** What ends a process whatever it has logged before; see the top of causes.yaml. */
  private static final Set<String> DECISIVE =
      Set.of(
          "unit-stopped",
          "data-guard-closed",
          "file-system-full",
          "killed-for-memory",
          "threads-exhausted",
          "heap-exhausted");

  /** What Groundwork sees itself, and what explains the errors of the log. */
  private static final Set<String> SEEN = Set.of("former-process");

  /** What an error leaves behind until the next start, also when its cause is gone. */
  private static final Set<String> LASTING = Set.of("log-directory-offline");

  /** What a service outlives by starting again: an old session, a late peer, name or disk. */
  static final Set<String> PASSING =
      Set.of(
          "broker-id-registered",
          "broker-id-registered-with-controllers",
          "broker-refused",
          "zookeeper-unreachable",
          "no-active-controller",
          "connect-without-kafka",
          "zookeeper-name-unknown",
          "broker-address-missing",
          "address-in-use",
          "log-directory-in-use",
          "data-guard-closed",
          "unit-command-before-start",
          "unit-timeout",
          "killed");

  private FailureCause() {}

  /** Returns why a process has ended, unless its log shows something that may pass by itself. */
  public static Optional<RecognizedCause> lasting(String log, List<Sign> signs) {
    return of("", log, PresentState.unasked(signs))
        .filter(cause ->
            cause.isPermanent() || KnownCauses.builtIn().only(PASSING).find(log).isEmpty());
  }

  /** Checks whether the cause is a full disk, which also damages files, and must be freed first. */
  public static boolean isFullDisk(RecognizedCause cause) {
    return cause.name().equals("file-system-full");
  }

  /** Returns the cause in a log whose host cannot be asked. */
  public static Optional<RecognizedCause> of(String message, String log) {
    return of(message, log, PresentState.unasked(List.of()));
  }

  /**
   * Returns the cause. The first error of the log decides; known messages before or after it count
   * only if they say more about the same failure. A cause from the log counts only if the present
   * state does not contradict it.
   *
   * @param message what Groundwork itself has seen; may be empty
   * @return a cause without a name if the error is not a known one, or if its cause is gone
   */
  public static Optional<RecognizedCause> of(String message, String log, PresentState state) {
    return holding(
        KnownCauses.builtIn().with(state.signs()),
        message,
        LogError.withoutRefusedRequests(log),
        state);
  }

  private static Optional<RecognizedCause> holding(
      KnownCauses known, String message, String log, PresentState state) {
    RecognizedCause cause = find(known, message, log).orElse(null);
    if (cause == null) {
      return Optional.empty();
    }
    KnownCauses row = known.only(Set.of(cause.name()));
    String now = row.find(message).isPresent() ? null : state.contradiction(cause).orElse(null);
    if (now == null) {
      return Optional.of(cause);
    }
    boolean isFirstError =
        LogError.first(log).flatMap(error -> row.find(error.entry())).isPresent();
    return known
        .only(LASTING)
        .find(log)
        .or(() ->
            isFirstError
                ? Optional.empty()
                : holding(known.without(cause.name()), message, log, state))
        .or(() -> Optional.of(gone(cause, now)));
  }

  private static Optional<RecognizedCause> find(KnownCauses known, String message, String log) {
    Optional<LogError> first = LogError.first(log);
    if (first.isEmpty() || !first.get().isCertain()) {
      return known.find(message + "\n" + log).or(() -> first.map(FailureCause::unknown));
    }
    LogError error = first.get();
    return known
        .only(SEEN)
        .find(message)
        .or(() -> known.only(DECISIVE).find(log))
        .or(() ->
            known.find(
                message + "\n" + (known.find(error.entry()).isPresent() ? error.upToIt() : "")))
        .or(() -> error.repetition().flatMap(again -> known.find(again.entry())))
        .or(() -> Optional.of(unknown(error)));
  }

  private static RecognizedCause gone(RecognizedCause cause, String now) {
    return RecognizedCause.withoutRow(
        "the log has an earlier error, but " + now,
        "See the diagnosis. If the service has not recovered by itself, restart it, then run Groundwork again.",
        cause.line());
  }

  private static RecognizedCause unknown(LogError error) {
    return RecognizedCause.withoutRow(
        "first error in the log: " + error.text(), "See the diagnosis.", error.line());
  }
}
