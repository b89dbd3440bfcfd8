package io.groundwork.controller.component;

import java.util.List;
import java.util.regex.Pattern;

/** Finds the log line that best describes a failure without a known cause. */
public final class LastLogError {
  private static final int MOST = 200;

  /** Words in the name of a property do not count, because Kafka logs all its settings. */
  private static final Pattern ERROR =
      Pattern.compile(
          "\\b(?:ERROR|FATAL|Error|Exception)\\b|E[0-9]{4} "
              + "|(?<!\\w\\.)\\b(?:error|failed|fatal|cannot)\\b(?!\\.\\w)");

  /**
   * Lines without information: those that end the log of every failed JVM, those that systemd
   * writes for every failed unit, and what programs of Kubernetes log below the level of errors.
   */
  private static final Pattern EMPTY =
      Pattern.compile(
          "^\\s*(?:at |\\.\\.\\. [0-9]+ more)|Exiting (?:Kafka|JVM)|Main process"
              + " exited|Failed with"
              + " result|Halting Kafka|\\b[IW][0-9]{4} [0-9]{2}:[0-9]{2}:");

  private LastLogError() {}

  /** Returns the last line that looks like an error, or an empty string if there is none. */
  public static String of(String words) {
    List<String> lines = words.lines().toList();
    for (int i = lines.size() - 1; i >= 0; i--) {
      String line = lines.get(i).strip();
      if (ERROR.matcher(line).find() && !EMPTY.matcher(line).find()) {
        return line.length() <= MOST ? line : line.substring(0, MOST) + "...";
      }
    }
    return "";
  }
}
