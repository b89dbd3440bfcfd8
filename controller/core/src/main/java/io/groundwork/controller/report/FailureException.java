package io.groundwork.controller.report;

import java.util.List;
import java.util.stream.Stream;

/** Ends a command, or the work on a host, with a failure that is reported to the user. */
public class FailureException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // Not serializable; the exception never leaves the program.
  private final Event.Failed failure;

  public FailureException(Event.Failed failure) {
    super(Format.failure(failure));
    this.failure = failure;
  }

  /** Returns the failure as an event. */
  public Event.Failed failure() {
    return failure;
  }

  /** Returns this failure, and those of other hosts that it has suppressed. */
  public List<Event.Failed> allFailures() {
    return Stream.concat(Stream.of(this), Stream.of(getSuppressed()))
        .map(each ->
            each instanceof FailureException known
                ? known.failure
                : new Event.Failed(null, each.toString(), "", "", ExitCodes.INTERNAL_ERROR))
        .toList();
  }

  public String what() {
    return failure.what();
  }

  public String why() {
    return failure.why();
  }

  public String nextStep() {
    return failure.nextStep();
  }
}
