package io.groundwork.agent.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads the environment of a service process. systemd reports a unit of type simple as started
 * immediately after the fork. Until the child executes the program, /proc shows the environment of
 * systemd. In this phase, the process has the name of systemd, or the name of the future program in
 * brackets. For a short time after that, it has the name of the program, but the environment is
 * still empty.
 */
final class ProcessEnvironment {
  private static final int MOST_BYTES = 1 << 20;
  private static final long PATIENCE_NANOS = 5_000_000_000L;
  private static final long PAUSE_MILLIS = 5;
  private final Path process;

  /**
   * @param process the directory of the process in /proc
   */
  ProcessEnvironment(Path process) {
    this.process = process;
  }

  /**
   * Returns the environment as NAME=value. Waits if the process has not executed its program yet.
   *
   * @throws NoSuchFileException if the process has ended
   */
  List<String> read() throws IOException {
    long end = System.nanoTime() + PATIENCE_NANOS;
    String environment = settledEnvironment();
    while (environment.isEmpty() && System.nanoTime() - end < 0) {
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
      environment = settledEnvironment();
    }
    return List.of((environment.isEmpty() ? text("environ") : environment).split("\0"));
  }

  /** Returns the environment; empty while the process begins or ends. */
  private String settledEnvironment() throws IOException {
    try {
      return isBeforeExec() ? "" : text("environ");
    } catch (NoSuchFileException | AccessDeniedException e) {
      throw e;
    } catch (IOException e) {
      // Newer kernels answer ESRCH until a process that ends is reaped. An error that lasts is
      // thrown by the last read.
      return "";
    }
  }

  private boolean isBeforeExec() throws IOException {
    String name = text("comm").strip();
    return name.startsWith("(") || name.equals("systemd");
  }

  private String text(String file) throws IOException {
    try (var in = Files.newInputStream(process.resolve(file))) {
      return new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
    }
  }
}
