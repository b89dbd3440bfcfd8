package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.Unmasked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Identifies a run in its log, in the history, and on the nodes that it changes.
 *
 * @param id also the name of its log
 * @param command the subcommand: install, plan ...
 * @param arguments the complete command line, without secrets
 * @param user the user on the controller who started it
 * @param controller host name of the controller
 * @param version the version of Groundwork
 * @param inventory absolute path of the inventory; empty if none was given
 */
public record RunInfo(
    @Json("run") @Unmasked String id,
    @Json("began") Instant startedAt,
    String command,
    List<String> arguments,
    String user,
    String controller,
    long pid,
    @Unmasked String version,
    String inventory) {

  /**
   * Returns the name of this machine, from the environment or the kernel: a DNS query could take
   * long.
   */
  public static String localHostName() {
    String set = System.getenv("HOSTNAME");
    if (set != null && !set.isBlank()) {
      return set;
    }
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns user@controller. */
  public String operator() {
    return controller.isEmpty() ? user : user + "@" + controller;
  }

  /** Returns the command line. */
  public String commandLine() {
    return "groundwork " + String.join(" ", arguments);
  }
}
