package io.groundwork.controller.report.page;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs Debian's chromium in headless mode. As a test condition it skips tests with a one-line
 * reason if chromium is not installed; if GROUNDWORK_NO_SKIP is set, they fail.
 */
public final class HeadlessBrowser implements ExecutionCondition {
  private static final long TIMEOUT_SECONDS = 120;

  /**
   * Holds a page as the browser shows it.
   *
   * @param dom the DOM after the page's script has run
   * @param console messages on the console: errors and blocked resources
   */
  public record RenderedPage(String dom, List<String> console) {}

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (program() != null) {
      return ConditionEvaluationResult.enabled("there is chromium");
    }
    String missing = "there is no chromium (Debian: apt install chromium)";
    if (System.getenv("GROUNDWORK_NO_SKIP") != null) {
      throw new IllegalStateException(
          "GROUNDWORK_NO_SKIP is set and pages cannot be tested: " + missing);
    }
    if (context.getTestMethod().isEmpty()) {
      System.out.println("skipped " + context.getDisplayName() + ": " + missing);
    }
    return ConditionEvaluationResult.disabled(missing);
  }

  private static Path program() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(directory -> Path.of(directory, "chromium"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElse(null);
  }

  /** Returns the command that starts the browser with a new profile, and these arguments. */
  static List<String> command(Path work, String... arguments) throws IOException {
    Path profile = Files.createTempDirectory(work, "profile");
    List<String> command = new ArrayList<>(List.of(program().toString()));
    command.addAll(
        List.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage",
            "--user-data-dir=" + profile,
            "--enable-logging=stderr"));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Opens a page, runs its script, and returns the result. */
  public static RenderedPage open(Path page, Path work) throws IOException, InterruptedException {
    Path dom = work.resolve("dom.html");
    Path err = work.resolve("chromium.err");
    List<String> command = command(work, "--dump-dom", page.toUri().toString());
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(dom.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new AssertionError("chromium did not end\n" + Files.readString(err));
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    List<String> console =
        Files.readString(err).lines().filter(line -> line.contains(":CONSOLE")).toList();
    String text = Files.readString(dom);
    if (text.isBlank()) {
      throw new AssertionError("chromium showed nothing\n" + Files.readString(err));
    }
    return new RenderedPage(text, console);
  }
}
