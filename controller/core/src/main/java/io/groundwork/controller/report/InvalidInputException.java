package io.groundwork.controller.report;

/** Thrown if something that the user provided cannot be used: inventory, arguments, archives. */
public class InvalidInputException extends FailureException {
  private static final long serialVersionUID = 1L;

  public InvalidInputException(String what, String why, String nextStep) {
    super(new Event.Failed(null, what, why, nextStep, ExitCodes.BAD_INPUT));
  }
}
