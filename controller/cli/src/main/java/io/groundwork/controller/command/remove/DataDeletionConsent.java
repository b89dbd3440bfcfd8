package io.groundwork.controller.command.remove;

import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import java.util.Collection;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Requires the user to enter the name of a host before its data is deleted, so that neither a
 * script nor a typing error deletes the data of another host.
 *
 * @param given the name given as an option, or null to prompt for it
 * @param ask prompts at the terminal and returns what was typed; throws {@link
 *     InvalidInputException} if there is no terminal
 */
public record DataDeletionConsent(@Nullable String given, UnaryOperator<String> ask) {

  /**
   * Checks that a name given as an option is the name of the host.
   *
   * @throws InvalidInputException if it is another name
   */
  void requireHostName(String host) {
    if (given != null && !given.equals(host)) {
      refuse("--delete-data " + given, host);
    }
  }

  /**
   * Prompts for the name if it was not given as an option.
   *
   * @throws InvalidInputException if another name is typed
   */
  void request(RunContext context, String host, Collection<String> places) {
    if (given == null) {
      context.report(new Event.HostActivity(host, ""));
      String typed =
          ask.apply(
              "Everything in "
                  + String.join(", ", places)
                  + " on "
                  + host
                  + " will be deleted. Enter the host's name to continue: ");
      if (!typed.strip().equals(host)) {
        refuse("'" + typed.strip() + "' was entered", host);
      }
    }
  }

  private static void refuse(String what, String host) {
    throw new InvalidInputException(
        what,
        "the host to remove is " + host,
        "Nothing was changed. Give the name of the host whose data you want to delete.");
  }
}
