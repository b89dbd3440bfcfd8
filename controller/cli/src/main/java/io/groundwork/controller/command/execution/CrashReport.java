package io.groundwork.controller.command.execution;

import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.UnaryOperator;

/**
 * Reports an internal error: one line for the user, and the details in a file for the developers.
 */
public final class CrashReport {
  private CrashReport() {}

  /** Prints the error on stderr and returns the exit code. */
  public static int report(Throwable failure) {
    Terminal.warn(message(failure, UnaryOperator.identity()));
    return ExitCodes.INTERNAL_ERROR;
  }

  /**
   * Writes the details to a file and returns one line that names the error and the file.
   *
   * @param mask removes secrets from the details, because users are asked to send them in
   */
  static String message(Throwable failure, UnaryOperator<String> mask) {
    return "groundwork: internal error: " + failure + "; " + details(failure, mask);
  }

  private static String details(Throwable failure, UnaryOperator<String> mask) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text, true));
    String masked = SecretWords.mask(mask.apply(text.toString()));
    try {
      Path directory = Files.createDirectories(LocalDirectories.runs());
      Path file =
          Files.createTempFile(
              directory,
              "error-",
              ".txt",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, masked);
      return "details are in " + file;
    } catch (IOException e) {
      return "the details could not be saved (" + e + "): " + masked;
    }
  }
}
