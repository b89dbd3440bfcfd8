package io.groundwork.controller.command.execution;

import java.nio.file.Path;

/** Locates the directories of Groundwork on the controller. */
public final class LocalDirectories {
  private LocalDirectories() {}

  /** Returns the installation directory, with lib, agent and playbooks. */
  static Path home() {
    String home = System.getProperty("groundwork.home");
    if (home == null) {
      throw new IllegalStateException(
          "groundwork.home is not set: start Groundwork with its launcher");
    }
    return Path.of(home);
  }

  /** Returns the cache directory, with runtimes, downloads and digests. */
  static Path cache() {
    return base("XDG_CACHE_HOME", ".cache").resolve("groundwork");
  }

  /** Returns the directory with the logs of runs. */
  public static Path runs() {
    return base("XDG_STATE_HOME", ".local/state").resolve("groundwork").resolve("runs");
  }

  private static Path base(String variable, String otherwise) {
    String set = System.getenv(variable);
    boolean usable = set != null && !set.isBlank() && Path.of(set).isAbsolute();
    return usable ? Path.of(set) : Path.of(System.getProperty("user.home")).resolve(otherwise);
  }
}
