package io.groundwork.controller.lab;

import io.groundwork.controller.fixture.HostsYaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs Groundwork as users do, with its launcher in a separate process. */
public final class Groundwork {
  /** Ends a run that hangs. Switching on encryption, with its rolling restarts, takes longest. */
  private static final Duration TIMEOUT = Duration.ofMinutes(12);

  private Groundwork() {}

  /** Runs a command and waits for its end. */
  public static CommandOutput run(String... arguments) {
    return start(arguments).await(TIMEOUT);
  }

  /** Runs an install with JSON output. */
  public static CommandOutput install(HostsYaml inventory) {
    return run("install", "-i", inventory.write().toString(), "--output", "json");
  }

  /** Starts a command without waiting for its end. */
  public static RunningCommand start(String... arguments) {
    return start(Map.of(), arguments);
  }

  /** Starts a command with additional environment variables. */
  public static RunningCommand start(Map<String, String> environment, String... arguments) {
    Path dist = Lab.sources().resolve("controller/target/dist");
    if (!Files.isDirectory(dist)) {
      throw new IllegalStateException("no " + dist + ": build first");
    }
    // If the tests run in the background, their shell ignores SIGINT, and child processes would
    // inherit that.
    List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT"));
    // Tests the existing build, even if a source file has been edited since.
    command.add("GROUNDWORK_BUILD=no");
    command.add(Lab.sources().resolve("groundwork").toString());
    command.addAll(List.of(arguments));
    return RunningCommand.start(environment, command);
  }
}
