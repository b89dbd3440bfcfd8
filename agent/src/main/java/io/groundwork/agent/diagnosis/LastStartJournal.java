package io.groundwork.agent.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the lines of a unit's journal that can explain its present state: those since its latest
 * start, and since the last line in which the service reported success.
 */
final class LastStartJournal {
  private static final String SYSTEMD = "systemd";

  /** The format of {@code journalctl -o short-iso}: time, host, source, message. */
  private static final Pattern LINE =
      Pattern.compile("^(?<time>\\S+) \\S+ (?<who>[^\\s:\\[]+)(?:\\[[0-9]+])?: (?<what>.*)$");

  /** Kafka or the kubelet has started, or a ZooKeeper member serves. */
  private static final Pattern SUCCESS =
      Pattern.compile(
          "INFO .*(?:Kafka Server started|\\[KafkaServer id=\\d+] started|Peer state changed: \\w+ - broadcast|Using checkIntervalMs=)"
              + "|] \"Started kubelet\"");

  private static final Pattern END =
      Pattern.compile(
          "[Mm]ain process exited|Failed with result|Deactivated successfully|: Succeeded\\.");
  private static final String KILL = "code=killed, status=9/KILL";

  /** Kafka lists its settings at each start, in hundreds of lines. */
  private static final Pattern SETTING = Pattern.compile("[a-z][\\w.]*+ =(?: .*)?");

  private static final Pattern LEVEL = Pattern.compile("(?:(?<error>ERROR|FATAL)|WARN|INFO) ");

  /** A service that has run for a while ends this soon after the error that stops it. */
  private static final Duration BEFORE_END = Duration.ofMinutes(2);

  /** Older errors of a running service are over. */
  private static final Duration RECENT_ERROR = Duration.ofSeconds(30);

  /** Warnings about a lasting problem, such as a peer that is down, repeat within this time. */
  private static final Duration RECENT_WARNING = Duration.ofSeconds(10);

  /** Programs that report no success count as started after this time. */
  private static final Duration LONGEST_START = Duration.ofMinutes(10);

  private static final int MOST = 100 * 1024;

  private Start latest = new Start(true);

  /** The start before the latest, if systemd has repeated it by itself. */
  private @Nullable Start previous;

  private boolean opened;
  private boolean repeated;
  private Instant time = Instant.MAX;

  /**
   * A line without its time and source.
   *
   * @param time {@link Instant#MAX} if unknown
   */
  private record Line(Instant time, boolean isSystemd, String text) {}

  /** The lines of one start. */
  private static final class Start {
    final List<Line> lines = new ArrayList<>();
    boolean hasSucceeded;
    boolean hasEnded;

    /**
     * @param hasSucceeded true if the start is older than the journal's first line
     */
    Start(boolean hasSucceeded) {
      this.hasSucceeded = hasSucceeded;
    }

    String failure() {
      if (!hasSucceeded || lines.isEmpty()) {
        return text(lines.stream());
      }
      boolean isKilled =
          lines.stream().anyMatch(line -> line.isSystemd() && line.text().contains(KILL));
      Line last =
          lines.stream()
              .filter(LastStartJournal::isEnd)
              .findFirst()
              .orElse(lines.get(lines.size() - 1));
      Instant from = last.time().minus(BEFORE_END);
      return text(
          lines.stream()
              .filter(line -> line.isSystemd() || (!isKilled && !line.time().isBefore(from))));
    }
  }

  private LastStartJournal(String journal) {
    journal.lines().filter(line -> !line.startsWith("-- ")).forEach(this::take);
  }

  /**
   * Returns the lines of a service that does not serve. While systemd tries again, the latest start
   * may not have reached the error yet, so the lines of the start before it follow.
   */
  static String ofFailure(String journal) {
    LastStartJournal starts = new LastStartJournal(journal);
    Start latest = starts.latest;
    boolean isStarting = !latest.hasEnded && !latest.hasSucceeded;
    return latest.failure()
        + (isStarting && starts.previous != null ? starts.previous.failure() : "");
  }

  /** Returns the lines that are still current for a service that runs with its port open. */
  static String ofRunning(String journal, Instant now) {
    Start latest = new LastStartJournal(journal).latest;
    if (!latest.hasSucceeded && !latest.lines.get(0).time().isBefore(now.minus(LONGEST_START))) {
      return latest.failure(); // A ZooKeeper member opens its port before it has joined.
    }
    List<Line> current = new ArrayList<>();
    Duration age = RECENT_ERROR;
    for (Line line : latest.lines) {
      Matcher level = LEVEL.matcher(line.text());
      if (level.lookingAt()) {
        age = level.group("error") == null ? RECENT_WARNING : RECENT_ERROR;
      }
      if (!line.time().isBefore(now.minus(age))) {
        current.add(line);
      }
    }
    return text(current.stream());
  }

  private static String text(Stream<Line> lines) {
    String text = lines.map(line -> line.text() + "\n").collect(Collectors.joining());
    // The first error is at the beginning, and how the process ended at the end.
    return text.length() <= MOST
        ? text
        : text.substring(0, MOST / 2) + "\n" + text.substring(text.length() - MOST / 2);
  }

  /**
   * Returns whether systemd has stopped the unit and not started it again since. If a process ends
   * by itself, systemd writes another message.
   */
  static boolean endsWithStop(String journal) {
    boolean stopped = false;
    for (String line : journal.lines().toList()) {
      Matcher matcher = LINE.matcher(line);
      if (matcher.matches() && matcher.group("who").equals(SYSTEMD)) {
        String what = matcher.group("what");
        stopped = what.startsWith("Stopped ") || (stopped && !what.startsWith("Start"));
      }
    }
    return stopped;
  }

  private void take(String text) {
    Matcher matcher = LINE.matcher(text);
    boolean headed = matcher.matches() && readTime(matcher.group("time"));
    Line line =
        new Line(
            time,
            headed && matcher.group("who").equals(SYSTEMD),
            (headed ? matcher.group("what") : text).strip());
    if (line.isSystemd()) {
      systemd(line);
    }
    if (SUCCESS.matcher(line.text()).find()) {
      latest = new Start(true);
    } else if (!SETTING.matcher(line.text()).matches()) {
      latest.lines.add(line);
    }
  }

  private boolean readTime(String text) {
    Instant read = time(text);
    time = read == null ? time : read;
    return read != null;
  }

  /** Reads the time of a line. Before version 255, systemd writes the offset without a colon. */
  static @Nullable Instant time(String text) {
    try {
      return OffsetDateTime.parse(text.replaceFirst("([-+]\\d\\d)(\\d\\d)$", "$1:$2")).toInstant();
    } catch (DateTimeParseException e) {
      return null; // a further line of a message, or a line of a log file
    }
  }

  /** Checks whether systemd says that it starts the unit again by itself. */
  static boolean isRestart(String line) {
    return line.contains("Scheduled restart job") || line.contains("scheduling restart");
  }

  private static boolean isEnd(Line line) {
    return line.isSystemd() && END.matcher(line.text()).find();
  }

  private void systemd(Line line) {
    String what = line.text();
    if (what.startsWith("Starting ")) {
      begin();
      opened = true;
    } else if (what.startsWith("Started ")) {
      if (!opened) {
        begin();
      }
      opened = false;
    } else if (isRestart(what)) {
      repeated = true;
    }
    latest.hasEnded |= isEnd(line);
  }

  private void begin() {
    // Before a manual start, something may have been fixed.
    previous = repeated ? latest : null;
    repeated = false;
    latest = new Start(false);
  }
}
