package io.groundwork.controller.runtime;

import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A JDK from which a runtime can be linked.
 *
 * @param home its directory
 * @param release the entries of its {@code release} file
 */
record RuntimeJdk(Path home, Map<String, String> release) {

  /**
   * Returns the JDK in a directory.
   *
   * @throws RuntimeBuildException if there is none, or it cannot link runtimes
   */
  static RuntimeJdk at(Path home) {
    String next =
        "Run Groundwork with a complete JDK (17 or later), or set"
            + " components.agent.runtime_jdk.archive to the tarball of one.";
    if (!Files.isExecutable(home.resolve("bin/jlink"))) {
      throw new RuntimeBuildException(
          "the agent's runtime cannot be linked: " + home + " has no bin/jlink", next);
    }
    try {
      Map<String, String> release = read(home.resolve("release"));
      requireLinux(home, release.getOrDefault("OS_NAME", "Linux"));
      return new RuntimeJdk(home, release);
    } catch (IOException e) {
      throw new RuntimeBuildException(
          "the agent's runtime cannot be linked: " + home + " has no release file", next);
    }
  }

  private static void requireLinux(Path home, String system) {
    if (!system.equals("Linux")) {
      throw new RuntimeBuildException(
          "the agent's runtime cannot be linked: " + home + " is for " + system + ", not for Linux",
          "Run Groundwork from the tar.gz of a release, which contains the agent's runtime.");
    }
  }

  private static Map<String, String> read(Path file) throws IOException {
    Map<String, String> release = new HashMap<>();
    for (String line : Files.readAllLines(file)) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        String value = line.substring(equals + 1).strip();
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        release.put(
            line.substring(0, equals), quoted ? value.substring(1, value.length() - 1) : value);
      }
    }
    return release;
  }

  /** Returns its CPU architecture, as printed by {@code uname -m}. */
  String arch() {
    return normalizeArch(release.getOrDefault("OS_ARCH", ""));
  }

  /** Checks whether the controller can run its programs. */
  boolean runsHere() {
    return System.getProperty("os.name").equals("Linux")
        && arch().equals(normalizeArch(System.getProperty("os.arch")));
  }

  private static String normalizeArch(String arch) {
    return switch (arch) {
      case "amd64", "x64" -> "x86_64";
      case "arm64" -> "aarch64";
      default -> arch;
    };
  }

  /** Returns the full version, which differs between builds. */
  String version() {
    String vendor = release.getOrDefault("IMPLEMENTOR", "");
    String full =
        release.getOrDefault("JAVA_RUNTIME_VERSION", release.getOrDefault("JAVA_VERSION", ""));
    return (vendor + " " + full).strip();
  }

  /** Returns the feature version, for example 17, 21 or 25. */
  int feature() {
    String version = release.getOrDefault("JAVA_VERSION", "0");
    int dot = version.indexOf('.');
    return Integer.parseInt(dot < 0 ? version : version.substring(0, dot));
  }
}
