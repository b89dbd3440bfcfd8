package io.groundwork.controller.command.lab;

import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the script that creates labs, {@code vagrant/nspawn/lab} in the source tree of this program.
 */
public final class LabScript {
  private static final Path PLACE = Path.of("vagrant", "nspawn", "lab");

  private final Path script;

  private LabScript(Path script) {
    this.script = script;
  }

  /** Returns whether this installation can create labs, which only a checkout can. */
  public static boolean exists() {
    return Files.isRegularFile(path());
  }

  private static Path path() {
    return Path.of(System.getProperty("groundwork.checkout", ".")).resolve(PLACE);
  }

  /**
   * Finds the script in the checkout that the launcher named.
   *
   * @throws FailureException if there is none
   */
  static LabScript find() {
    Path script = path();
    if (!exists()) {
      throw unavailable(
          "labs are not available",
          "file not found: " + script.toAbsolutePath().normalize(),
          "Labs require a source checkout. Run ./groundwork from one.");
    }
    return new LabScript(script);
  }

  static FailureException unavailable(String what, String why, String nextStep) {
    return new FailureException(new Event.Failed(null, what, why, nextStep, ExitCodes.FAILED));
  }

  /** Returns the directory where the script keeps its labs, one directory per lab. */
  public static Path labs() {
    return Path.of(System.getenv().getOrDefault("GROUNDWORK_LABS", "/var/lib/groundwork-lab"));
  }

  /** Runs the script on this terminal and returns its exit code. */
  int run(List<String> arguments) throws IOException, InterruptedException {
    return start(arguments, true).waitFor();
  }

  /** Runs the script, copies its output to the stream as it arrives, and returns the exit code. */
  int run(List<String> arguments, PrintStream to) throws IOException, InterruptedException {
    Process process = start(arguments, false);
    try (var said = process.inputReader(StandardCharsets.UTF_8)) {
      said.lines().forEach(to::println);
    }
    return process.waitFor();
  }

  private Process start(List<String> arguments, boolean inheritOutput) throws IOException {
    List<String> command = new ArrayList<>(List.of(script.toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    if (!inheritOutput) {
      builder.redirectOutput(ProcessBuilder.Redirect.PIPE);
    }
    return builder.start();
  }
}
