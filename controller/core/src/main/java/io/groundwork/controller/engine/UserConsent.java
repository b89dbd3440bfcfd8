package io.groundwork.controller.engine;

import io.groundwork.controller.report.Event;

/** Asks the user for consent before important changes. */
@FunctionalInterface
public interface UserConsent {

  /** Consent that was given in advance. */
  UserConsent GIVEN = question -> true;

  /**
   * Asks the question and returns whether the user agrees.
   *
   * @throws InvalidInputException if there is no terminal
   */
  boolean isGiven(String question);

  /**
   * Asks for consent during a run.
   *
   * @throws RunAbortedException if the user does not agree
   */
  static void ask(RunContext context, UserConsent consent, String question) {
    // Clears the progress lines, so that nothing overwrites the question.
    context
        .runInputs()
        .inventory()
        .hosts()
        .keySet()
        .forEach(host -> context.report(new Event.HostActivity(host, "")));
    if (!consent.isGiven(question + " Enter y or yes to continue: ")) {
      throw context.refuse(
          null, "not confirmed", "nothing was changed", "Run the command again to continue.");
    }
  }
}
