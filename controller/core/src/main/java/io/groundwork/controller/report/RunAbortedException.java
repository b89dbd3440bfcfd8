package io.groundwork.controller.report;

/** Ends the run. The reason has been reported as an event before. */
public class RunAbortedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RunAbortedException(String why) {
    super(why);
  }
}
