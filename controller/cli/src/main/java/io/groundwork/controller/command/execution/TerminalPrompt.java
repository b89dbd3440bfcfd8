package io.groundwork.controller.command.execution;

import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Terminal;
import java.io.Console;

/** Prompts for answers at the terminal, unless they were given as options. */
public final class TerminalPrompt {
  private TerminalPrompt() {}

  /**
   * Returns a prompt for the user's consent.
   *
   * @param yes whether the user has consented already with --yes
   */
  public static UserConsent consent(boolean yes) {
    return yes ? UserConsent.GIVEN : TerminalPrompt::ask;
  }

  /**
   * Returns a prompt for the user's consent that asks only if there is a terminal.
   *
   * @param yes whether the user has consented already with --yes
   */
  public static UserConsent consentAtTerminal(boolean yes) {
    return consent(yes || !Terminal.isLive());
  }

  private static boolean ask(String question) {
    String typed =
        line(
            question,
            "--yes was not given",
            "Review the plan with --dry-run, then run the command with --yes.");
    return isYes(typed);
  }

  /** Checks whether the answer is y or yes, ignoring case. */
  static boolean isYes(String typed) {
    String answer = typed.strip();
    return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
  }

  /**
   * Prompts for the name of the host whose data will be deleted. The option --yes does not answer
   * this prompt.
   *
   * @throws InvalidInputException if there is no terminal
   */
  public static String hostToDelete(String question) {
    return line(
        question,
        "--delete-data was given without the host's name",
        "Nothing was changed. In a script, give the name: --delete-data NAME.");
  }

  @SuppressWarnings("SystemConsoleNull") // The launcher sets jdk.console, so it can be null.
  private static String line(String question, String missing, String next) {
    Console console = System.console();
    if (console == null) {
      throw new InvalidInputException(
          "confirmation required", "there is no terminal, and " + missing, next);
    }
    String typed = console.readLine("%s", question);
    return typed == null ? "" : typed.strip();
  }
}
