package io.groundwork.controller.report.history;

import io.groundwork.agent.history.StoredFormat;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.JsonTree;
import io.groundwork.controller.report.RunInfo;
import io.groundwork.controller.report.RunLogWriter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log of a past run. The log may be incomplete, for example if the controller was killed;
 * everything before that point is read.
 *
 * @param damaged number of lines that could not be read, such as the last one of a killed
 *     controller
 */
public record RunLog(Path file, List<LogEntry> entries, int damaged) {

  private static final String TIME = "yyyyMMdd-HHmmss";

  /**
   * Reads the complete log.
   *
   * @throws InvalidInputException if it has a newer format
   */
  public static RunLog read(Path file) throws IOException {
    RunLog log = read(file, Set.of());
    if (log.format().isNewer()) {
      throw new InvalidInputException(
          file.toString(),
          log.format().refusal(),
          "Open it with Groundwork " + log.first("start").text("version") + " or a later version.");
    }
    return log;
  }

  /**
   * Reads only the events that show who started the run and how it ended. Of a log in a newer
   * format, it reads only the first.
   */
  public static RunLog glance(Path file) throws IOException {
    return read(file, Set.of("start", "inventory", "command", "tool", "summary"));
  }

  private static RunLog read(Path file, Set<String> kinds) throws IOException {
    List<LogEntry> entries = new ArrayList<>();
    int damaged = 0;
    // Replaces invalid UTF-8 instead of refusing the file.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (!line.isBlank() && wanted(line, kinds)) {
          LogEntry entry = parse(line);
          if (entry == null) {
            damaged++;
          } else {
            entries.add(entry);
            if (format(entry).isNewer()) {
              break;
            }
          }
        }
      }
    }
    return new RunLog(file, List.copyOf(entries), damaged);
  }

  /**
   * Returns whether the line must be parsed. Each line begins with its kind, so that others can be
   * skipped.
   */
  private static boolean wanted(String line, Set<String> kinds) {
    return kinds.isEmpty()
        || kinds.stream().anyMatch(kind -> line.startsWith("{\"event\":\"" + kind + "\""));
  }

  private static @Nullable LogEntry parse(String line) {
    try {
      return JsonTree.object(line) instanceof Map<?, ?> fields ? LogEntry.of(fields) : null;
    } catch (IOException e) {
      return null;
    }
  }

  private static StoredFormat format(LogEntry entry) {
    return new StoredFormat(entry.kind().equals("start") ? entry.number("format") : 1);
  }

  /** Returns the format in which the log was written. */
  public StoredFormat format() {
    return format(first("start"));
  }

  /** Returns the id of the run. */
  public String id() {
    String name = String.valueOf(file.getFileName());
    return name.endsWith(RunLogWriter.ENDING)
        ? name.substring(0, name.length() - RunLogWriter.ENDING.length())
        : name;
  }

  /** Returns all events of a kind. */
  public List<LogEntry> of(String kind) {
    return entries.stream().filter(entry -> entry.kind().equals(kind)).toList();
  }

  /** Returns the first event of a kind, or an event without fields if there is none. */
  public LogEntry first(String kind) {
    return entries.stream()
        .filter(entry -> entry.kind().equals(kind))
        .findFirst()
        .orElse(new LogEntry(Map.of()));
  }

  /** Returns whether the run completed. */
  public boolean ended() {
    return first("summary").has("exit");
  }

  /** Returns whether the process of the run still exists on this machine. */
  public boolean atWork() {
    LogEntry start = first("start");
    return !ended()
        && start.text("controller").equals(RunInfo.localHostName())
        && ProcessHandle.of(start.number("pid"))
            .flatMap(process -> process.info().startInstant())
            // The process id may have been reused since.
            .map(since -> !since.isAfter(began().plusSeconds(2)))
            .orElse(false);
  }

  /** Returns whether the exit code is that of a failed tool, and so has no known meaning. */
  private boolean hasFailedTool() {
    return first("tool").has("exit") && exit() != ExitCodes.DONE && exit() != ExitCodes.INTERRUPTED;
  }

  /** Returns the meaning of the exit code in two or three words. */
  public String exitWord() {
    return hasFailedTool() ? "the tool failed" : ExitCodes.word(exit());
  }

  /** Returns the meaning of the exit code as a short phrase. */
  public String exitMeaning() {
    return hasFailedTool() ? exitWord() : ExitCodes.meaning(exit());
  }

  /** Returns the exit code; -1 if the run did not end. */
  public int exit() {
    return ended() ? (int) first("summary").number("exit") : -1;
  }

  /**
   * Returns the number of changed resources. Without a summary, it reads the file again for that.
   */
  public long countChanges() throws IOException {
    return ended() || format().isNewer()
        ? first("summary").number("changed")
        : read(file, Set.of("resource")).entries.stream()
            .filter(each -> each.text("outcome").equals("changed"))
            .count();
  }

  /** Returns the command. Older logs have it only in their names. */
  public String command() {
    String command = first("start").text("command");
    String[] parts = id().split("-", -1);
    return command.isEmpty() && parts.length > 3 ? parts[2] : command;
  }

  /** Returns user@controller; "" if unknown. */
  public String who() {
    LogEntry start = first("start");
    String at = start.text("controller");
    return start.text("user") + (at.isEmpty() ? "" : "@" + at);
  }

  /** Returns the name of the cluster; "" if the inventory was never read. */
  public String cluster() {
    return first("inventory").text("cluster");
  }

  /** Returns the path of the inventory; "" if none was given. */
  public String inventory() {
    return first("start").text("inventory");
  }

  /** Returns the start time; the epoch if unknown. */
  public Instant began() {
    Instant began = first("start").instant("began");
    if (began != null) {
      return began;
    }
    Instant end = first("summary").at();
    if (end != null) {
      return end.minusMillis(first("summary").number("millis"));
    }
    Instant first = entries.isEmpty() ? null : entries.get(0).at();
    return first == null ? named() : first;
  }

  /** Returns the start time according to the id of the run. */
  private Instant named() {
    try {
      String time = id().substring(0, Math.min(id().length(), TIME.length()));
      return LocalDateTime.parse(time, DateTimeFormatter.ofPattern(TIME, Locale.ROOT))
          .toInstant(ZoneOffset.UTC);
    } catch (DateTimeParseException e) {
      return Instant.EPOCH;
    }
  }

  /**
   * Returns the duration in milliseconds. For a run that did not end, this is the time until the
   * last event.
   */
  public long millis() {
    if (ended()) {
      return first("summary").number("millis");
    }
    Instant last = began();
    for (LogEntry entry : entries) {
      Instant at = entry.at();
      last = at != null && at.isAfter(last) ? at : last;
    }
    return last.toEpochMilli() - began().toEpochMilli();
  }
}
