package io.groundwork.controller.command.reinstall;

import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the operator's program with the terminal, so that it can ask a person. A run that is stopped
 * does not end it, because an installation must not end half-way.
 */
record InstallerProgram(Path file) implements Installer {
  private static final long POLL_MILLIS = 200;
  private static final long GRACE_SECONDS = 10;
  private static final String NOT_STARTED =
      ": a command in it or its interpreter is missing, or it has Windows line ends";

  /**
   * Finds a program as a shell does.
   *
   * @throws InvalidInputException if there is none
   */
  static InstallerProgram find(String name) {
    Stream<java.io.File> candidates =
        name.contains("/")
            ? Stream.of(new java.io.File(name))
            : Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .map(folder -> new java.io.File(folder, name));
    return candidates
        .filter(each -> each.isFile() && each.canExecute())
        .findFirst()
        .map(each -> new InstallerProgram(each.toPath().toAbsolutePath()))
        .orElseThrow(() ->
            new InvalidInputException(
                "--with " + name,
                "not an executable file",
                "Give its path without arguments, such as ./at-console, and run chmod +x on it."));
  }

  @Override
  public Optional<String> run(
      Map<String, String> environment, Duration timeout, Cancellation cancellation) {
    // Standard output may carry JSON. Java could redirect it only through a pipe that ends with the
    // run.
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", "exec \"$0\" >&2", file.toString()).inheritIO();
    builder.environment().putAll(environment);
    try {
      Process process = builder.start();
      long start = System.nanoTime();
      while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        cancellation.throwIfCancelled();
        if (System.nanoTime() - start > timeout.toNanos()) {
          end(process);
          return Optional.of(
              "it was stopped after " + Format.age(timeout.toSeconds()) + " (--boot-timeout)");
        }
      }
      int code = process.exitValue();
      String hint = code == 126 || code == 127 ? NOT_STARTED : "";
      return code == 0 ? Optional.empty() : Optional.of("it ended with exit code " + code + hint);
    } catch (IOException e) {
      return Optional.of("it cannot be started: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunAbortedException("the run was stopped");
    }
  }

  /** A child that lived on could reinstall the machine after its services have started again. */
  private static void end(Process process) throws InterruptedException {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    all.forEach(ProcessHandle::destroy);
    process.waitFor(GRACE_SECONDS, TimeUnit.SECONDS);
    Stream.concat(all.stream(), all.stream().flatMap(ProcessHandle::descendants))
        .toList()
        .forEach(ProcessHandle::destroyForcibly);
  }
}
