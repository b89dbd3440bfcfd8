package io.groundwork.controller.command.backup;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Secret;
import java.io.Console;

/** Gets the passphrase of a backup from the environment, or at the terminal. */
public final class Passphrase {
  public static final String VARIABLE = "GROUNDWORK_BACKUP_PASSPHRASE";

  private Passphrase() {}

  /** Returns the passphrase of an existing backup. */
  public static Secret read() {
    String set = System.getenv(VARIABLE);
    return set == null ? typed("Passphrase of the backup: ") : checked(set, VARIABLE + " is empty");
  }

  /**
   * Returns that for a new backup. A typed one is asked for twice, because nothing opens the backup
   * after a typing error.
   */
  static Secret choose() {
    Secret first = read();
    if (System.getenv(VARIABLE) == null && !typed("Repeat it: ").reveal().equals(first.reveal())) {
      throw new InvalidInputException(
          "passphrase", "the two entries differ", "Run the command again.");
    }
    return first;
  }

  @SuppressWarnings("SystemConsoleNull") // The launcher sets jdk.console, so it can be null.
  private static Secret typed(String prompt) {
    Console console = System.console();
    if (console == null) {
      return checked("", "there is no terminal, and " + VARIABLE + " is not set");
    }
    char[] typed = console.readPassword("%s", prompt);
    return checked(typed == null ? "" : new String(typed), "none was entered");
  }

  static Secret checked(String passphrase, String ifEmpty) {
    if (passphrase.isEmpty()) {
      throw new InvalidInputException(
          "no passphrase",
          ifEmpty,
          "Export the passphrase as " + VARIABLE + ", or unset that and enter it at a terminal.");
    }
    // Java replaces what it cannot decode. The real passphrase would not open such a backup.
    if (passphrase.indexOf('\uFFFD') >= 0) {
      throw new InvalidInputException(
          "passphrase",
          "it has characters that this locale cannot read",
          "Set LC_ALL to a locale with UTF-8 that 'locale -a' lists, then run the command again.");
    }
    return new Secret(passphrase);
  }
}
