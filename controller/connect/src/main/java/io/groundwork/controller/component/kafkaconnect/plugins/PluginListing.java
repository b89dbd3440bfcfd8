package io.groundwork.controller.component.kafkaconnect.plugins;

import io.groundwork.agent.query.HostAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The result of a scan.
 *
 * <p>Kafka lists a class as loadable even if asking for its version fails, as it does for a plug-in
 * that needs a class which this release has moved. A worker asks for the version at each start of a
 * connector, so such a class counts as broken.
 *
 * @param errors what the scan has logged, each with its exception
 */
record PluginListing(List<Row> rows, List<String> builtIn, List<LoggedError> errors) {
  private static final Pattern ERROR = Pattern.compile("\\bERROR (Failed to .*)");
  private static final Pattern EXCEPTION =
      Pattern.compile("(?:Caused by: )?((?:\\w+\\.)+\\w*(?:Error|Exception)\\b.*)");
  private static final Pattern CLASS_VERSION =
      Pattern.compile("class file version ([0-9]{2,3})\\.");
  private static final String NO_VERSION = "Failed to get plugin version for ";
  private static final int COLUMNS = 8;

  /** Class files of Java N have the version N + 44. */
  private static final int JAVA_OFFSET = 44;

  /** A class in a plug-in's directory. */
  record Row(String className, boolean isLoadable, boolean hasManifest, String directory) {}

  /**
   * @param exception the innermost one; empty if none was logged
   */
  record LoggedError(String message, String exception) {
    boolean names(String word) {
      return Pattern.compile(" " + Pattern.quote(word) + "([ :]|$)").matcher(message).find();
    }
  }

  static PluginListing parse(HostAnswer.Plugins answer) {
    List<Row> rows = new ArrayList<>();
    List<LoggedError> errors = new ArrayList<>();
    boolean followsError = false;
    for (String line : answer.listing().lines().toList()) {
      String[] cells = line.split("\t", -1);
      Matcher error = ERROR.matcher(line);
      Matcher exception = EXCEPTION.matcher(line);
      if (cells.length == COLUMNS && cells[5].matches("true|false")) {
        rows.add(new Row(cells[0], cells[5].equals("true"), cells[6].equals("true"), cells[7]));
      } else if (error.find()) {
        errors.add(new LoggedError(error.group(1), ""));
        followsError = true;
      } else if (followsError && exception.matches()) {
        int last = errors.size() - 1;
        errors.set(last, new LoggedError(errors.get(last).message(), exception.group(1)));
      } else if (line.startsWith("[")) {
        followsError = false;
      }
    }
    return new PluginListing(rows, answer.builtIn(), errors);
  }

  /** Returns the classes in a directory that a worker can use. */
  List<Row> usableIn(String directory) {
    return rows.stream().filter(row -> row.directory().equals(directory) && isUsable(row)).toList();
  }

  boolean isUsable(Row row) {
    return row.isLoadable() && versionError(row.className()).isEmpty();
  }

  private Optional<LoggedError> versionError(String className) {
    return errors.stream()
        .filter(each -> each.message().startsWith(NO_VERSION) && each.names(className))
        .filter(each ->
            each.exception().matches(".*(ClassNotFound|NoClassDef|NoSuchMethod|NoSuchField).*"))
        .findFirst();
  }

  /** Returns the exception that keeps a class from being used, if the log has one. */
  Optional<String> cause(Row row) {
    return versionError(row.className())
        .map(LoggedError::exception)
        .or(() -> exceptionsIn(row.directory()).findFirst());
  }

  /** Returns the first exception of any class in a directory. */
  Optional<String> cause(String directory) {
    return rows.stream()
        .filter(row -> row.directory().equals(directory))
        .flatMap(row -> cause(row).stream())
        .findFirst()
        .or(() -> exceptionsIn(directory).findFirst());
  }

  /** Returns the Java that classes in a directory need, if the scan's was too old for them. */
  OptionalInt neededJava(String directory) {
    return exceptionsIn(directory)
        .flatMap(exception -> CLASS_VERSION.matcher(exception).results().limit(1))
        .mapToInt(version -> Integer.parseInt(version.group(1)) - JAVA_OFFSET)
        .max();
  }

  private Stream<String> exceptionsIn(String directory) {
    return errors.stream()
        .filter(each -> each.names(directory) && !each.exception().isEmpty())
        .map(LoggedError::exception);
  }
}
