package io.groundwork.controller.command.execution;

import io.groundwork.controller.report.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of the commands that a viewer can run. */
public final class ViewerOption {
  @Option(
      names = "--viewer",
      paramLabel = "KEYFILE",
      description =
          "Log in with this private key of components.viewers, which can only look. Needs no secret.")
  @Nullable Path key;

  public boolean isGiven() {
    return key != null;
  }

  static String readable(Path key) {
    if (!Files.isRegularFile(key) || !Files.isReadable(key)) {
      throw new InvalidInputException(
          "--viewer " + key,
          "not a readable file",
          "Give the private key whose public key is in components.viewers.keys.");
    }
    return key.toAbsolutePath().toString();
  }
}
