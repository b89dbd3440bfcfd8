package io.groundwork.controller.command.execution;

import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.RunInfo;
import io.groundwork.controller.report.RunLogWriter;
import io.groundwork.controller.runtime.BuildVersion;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes the current run: user, machine, command and arguments. */
public final class CurrentRun {
  /**
   * Matches options that may carry a secret. Groundwork has no such option, but users may type one
   * by mistake.
   */
  private static final Pattern SECRET =
      Pattern.compile(
          "(?<option>--?[\\w-]*(password|passphrase|secret|token)[\\w-]*)=.+",
          Pattern.CASE_INSENSITIVE);

  private CurrentRun() {}

  /**
   * @param inventory the path as typed
   */
  static RunInfo of(CommandKind commandKind, @Nullable String inventory) {
    String command = command(commandKind);
    List<String> typed = ProcessStart.arguments();
    // What follows exec or kafka may hold the inventory's secrets, which cannot be masked yet.
    boolean passesOn = commandKind == CommandKind.EXEC || commandKind == CommandKind.KAFKA;
    int kept = passesOn ? typed.indexOf(command) + 1 : typed.size();
    return new RunInfo(
        RunLogWriter.id(command),
        Instant.now().minusNanos(System.nanoTime() - ProcessStart.nanos()),
        command,
        words(typed.subList(0, kept)),
        System.getProperty("user.name", ""),
        RunInfo.localHostName(),
        ProcessHandle.current().pid(),
        version(),
        inventory == null ? "" : absolute(inventory));
  }

  /** Returns the version of Groundwork, without its name. */
  public static String version() {
    return BuildVersion.number();
  }

  /** Returns the command that was typed. The demo command counts as an install. */
  private static String command(CommandKind commandKind) {
    String typed = CommandNames.command(ProcessStart.arguments());
    return typed == null || typed.equals("demo")
        ? commandKind.name().toLowerCase(Locale.ROOT)
        : typed;
  }

  /** Masks secrets that were typed by mistake, such as a password given as an option. */
  private static List<String> words(List<String> arguments) {
    List<String> words = new ArrayList<>();
    for (String argument : arguments) {
      words.add(SECRET.matcher(argument).replaceFirst("${option}=********"));
    }
    return words;
  }

  /** Returns the absolute path of a file, or the text as typed if it is not a valid path. */
  public static String absolute(String file) {
    try {
      return Path.of(file).toAbsolutePath().normalize().toString();
    } catch (InvalidPathException e) {
      return file;
    }
  }

  /**
   * Holds the start time and the arguments of the process, so that the duration of a run includes
   * startup.
   */
  public static final class ProcessStart {
    private static volatile long nanos = System.nanoTime();
    private static volatile List<String> arguments = List.of();

    private ProcessStart() {}

    public static void at(long started, String... typed) {
      nanos = started;
      arguments = List.of(typed);
    }

    /** Measures from now on, for a command that does its work repeatedly. */
    public static void restart() {
      nanos = System.nanoTime();
    }

    public static List<String> arguments() {
      return arguments;
    }

    static long nanos() {
      return nanos;
    }
  }
}
