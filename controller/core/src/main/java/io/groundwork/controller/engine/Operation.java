package io.groundwork.controller.engine;

/** The work of a command, from the first connection to the last check. */
public interface Operation {

  /**
   * Runs the operation.
   *
   * @throws RunAbortedException if it ends early; the reason has been reported
   */
  void run(RunContext context);
}
