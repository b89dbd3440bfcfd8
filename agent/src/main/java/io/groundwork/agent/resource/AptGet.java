package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.resource.system.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Runs apt-get without prompts, with a timeout for mirrors that do not answer, and waits for its
 * locks.
 */
final class AptGet {
  static final Duration QUERY = Duration.ofMinutes(1);
  static final Duration REFRESH = Duration.ofMinutes(10);

  /** Longer than any installation takes, since killing dpkg can leave packages half-installed. */
  static final Duration CHANGE = Duration.ofMinutes(45);

  /**
   * Attempts while another process holds the locks, such as unattended upgrades. Together they last
   * two minutes.
   */
  private static final int TRIES = 60;

  private static final long PAUSE_MILLIS = 2000;
  private static final int SHOWN = 2000;

  private static final Pattern FAILURE =
      Pattern.compile("Failed to fetch|GPG error|OpenPGP signature verification failed");

  /** Otherwise needrestart restarts services after the transaction, on all hosts at once. */
  private static final String NO_RESTARTS = "NEEDRESTART_SUSPEND=1";

  private static final List<String> QUIET =
      List.of(
          "env",
          "DEBIAN_FRONTEND=noninteractive",
          NO_RESTARTS,
          "apt-get",
          "-q",
          "-o",
          "Acquire::http::Timeout=15",
          "-o",
          "Acquire::https::Timeout=15",
          "-o",
          "Acquire::Retries=1");

  private AptGet() {}

  static CommandResult run(CommandRunner node, Duration limit, List<String> arguments)
      throws IOException {
    List<String> argv = new ArrayList<>(QUIET);
    argv.addAll(arguments);
    return runWithRetries(node, limit, argv);
  }

  /** Downloads a key with apt's own proxies and certificate authorities. */
  static void downloadKey(CommandRunner commands, String url, String file) throws IOException {
    List<String> argv = new ArrayList<>(List.of("/usr/lib/apt/apt-helper"));
    argv.addAll(QUIET.subList(QUIET.indexOf("-q"), QUIET.size()));
    argv.addAll(List.of("-o", "Acquire::Source-Symlinks=false", "download-file", url, file));
    check(commands.run(REFRESH, argv), "the download of its key");
  }

  /** Configures the packages that an interrupted run left unpacked. */
  static CommandResult configure(Node node) throws IOException {
    return runWithRetries(
        node,
        CHANGE,
        List.of(
            "env",
            "DEBIAN_FRONTEND=noninteractive",
            NO_RESTARTS,
            "dpkg",
            "--force-confdef",
            "--force-confold",
            "--configure",
            "-a"));
  }

  private static CommandResult runWithRetries(CommandRunner node, Duration limit, List<String> argv)
      throws IOException {
    CommandResult commandResult = node.run(limit, argv);
    for (int i = 1; i < TRIES && isLocked(commandResult); i++) {
      Polling.pause(PAUSE_MILLIS, "interrupted while another process held apt's lock");
      commandResult = node.run(limit, argv);
    }
    return commandResult;
  }

  private static boolean isLocked(CommandResult commandResult) {
    return !commandResult.ok()
        && (commandResult.output().contains("Could not get lock")
            || commandResult.output().contains("is locked by another process"));
  }

  static void check(CommandResult commandResult, String what) throws IOException {
    if (!commandResult.ok()) {
      String failures = failures(commandResult.output());
      throw new IOException(
          what + " failed" + (failures.isEmpty() ? ": " + end(commandResult.output()) : failures));
    }
  }

  /**
   * Returns apt's messages about repositories that did not answer or have no valid signature; may
   * be empty.
   */
  static String failures(String text) {
    Set<String> failures = new LinkedHashSet<>();
    for (String line : text.split("\n", -1)) {
      boolean isMessage = line.startsWith("E: ") || line.startsWith("W: ");
      if ((isMessage && FAILURE.matcher(line).find()) || line.startsWith("E: The repository")) {
        failures.add(line.substring(3).strip());
      }
    }
    return failures.isEmpty()
        ? ""
        : "; these repositories failed: " + String.join("; ", failures) + AptKeys.advice(text);
  }

  /** Returns the packages that apt-get lists below a title before a transaction. */
  static Set<String> packagesListedUnder(String text, String title) {
    Set<String> names = new LinkedHashSet<>();
    boolean inside = false;
    for (String line : text.split("\n", -1)) {
      if (inside && line.startsWith("  ")) {
        for (String word : line.strip().split("\\s+", -1)) {
          names.add(word.replaceFirst("\\*$", ""));
        }
      } else {
        inside = line.equals(title);
      }
    }
    return names;
  }

  private static String end(String text) {
    String stripped = text.strip();
    return stripped.substring(Math.max(0, stripped.length() - SHOWN));
  }
}
