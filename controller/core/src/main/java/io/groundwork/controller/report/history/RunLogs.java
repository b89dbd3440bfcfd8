package io.groundwork.controller.report.history;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunLogWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the logs of past runs on this machine.
 *
 * @param directory the directory with the logs
 */
public record RunLogs(Path directory) {
  private static final int NAMED = 5;

  /** Returns the logs, oldest first: the id of a run begins with the time. */
  public List<Path> logs() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> name(file).endsWith(RunLogWriter.ENDING))
          .sorted(java.util.Comparator.comparing(RunLogs::name))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /**
   * Finds a log.
   *
   * @param reference the id of a run, a unique part of one, the path of a log, or null for the
   *     latest run
   * @throws InvalidInputException if no log or more than one matches
   */
  public Path find(@Nullable String reference) throws IOException {
    List<Path> logs = logs();
    Path file = reference == null ? null : file(reference);
    if (file != null) {
      return file;
    }
    if (logs.isEmpty()) {
      throw new InvalidInputException(
          reference == null ? "no run" : "run " + reference,
          "there are no run logs in " + directory,
          "Run install, plan, check or verify first: each of them writes a log.");
    }
    if (reference == null) {
      return logs.get(logs.size() - 1);
    }
    return named(reference, logs);
  }

  /**
   * Returns the other files of the run of a log, except HTML pages. Their names begin with the same
   * id.
   */
  public List<Path> beside(Path log) throws IOException {
    String id = id(log);
    Path in = log.toAbsolutePath().getParent();
    if (in == null) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(in)) {
      return files
          .filter(file -> name(file).startsWith(id + ".") && !name(file).equals(name(log)))
          .filter(file -> !name(file).endsWith(".html"))
          .sorted()
          .toList();
    }
  }

  private static Path named(String reference, List<Path> logs) {
    List<Path> like = new ArrayList<>();
    for (Path log : logs) {
      if (name(log).equals(reference + RunLogWriter.ENDING)) {
        return log;
      }
      if (name(log).contains(reference)) {
        like.add(log);
      }
    }
    if (like.size() == 1) {
      return like.get(0);
    }
    if (like.isEmpty()) {
      throw new InvalidInputException(
          "run " + reference,
          "no run has this id; the latest run is " + id(logs.get(logs.size() - 1)),
          "Run 'groundwork history' to list the ids.");
    }
    List<String> some =
        like.subList(Math.max(0, like.size() - NAMED), like.size()).stream()
            .map(RunLogs::id)
            .toList();
    throw new InvalidInputException(
        "run " + reference,
        like.size() + " runs match, the latest are: " + String.join(", ", some),
        "Give a longer part of the id.");
  }

  /** Returns the path that the user typed; null if there is no such file. */
  private static @Nullable Path file(String reference) {
    try {
      Path file = Path.of(reference);
      return Files.isRegularFile(file) ? file : null;
    } catch (InvalidPathException e) {
      return null;
    }
  }

  private static String id(Path log) {
    return name(log).endsWith(RunLogWriter.ENDING)
        ? name(log).substring(0, name(log).length() - RunLogWriter.ENDING.length())
        : name(log);
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
