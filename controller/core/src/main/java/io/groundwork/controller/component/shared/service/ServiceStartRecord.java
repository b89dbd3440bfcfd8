package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.inventory.value.Version;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The unit file that was in use when a service last started. The unit copies it at each start, so
 * it shows what is running even if the file was changed since.
 */
public record ServiceStartRecord(String unitFile) {
  public static final String FOLDER = RecordStore.STARTED;

  /** Returns the path of the copied unit file on the node. */
  public static String path(String unit) {
    return copyPath(unit, ServiceUnit.path(unit));
  }

  public static WholeFile request(String unit) {
    return new WholeFile(path(unit));
  }

  public static WholeFile request(String unit, String file) {
    return new WholeFile(copyPath(unit, file));
  }

  /** Returns a file as it was at the unit's last start, for the plan of that same service. */
  static Optional<String> text(Facts facts, String unit, String file) {
    return facts.answer(request(unit, file)).optionalText();
  }

  /** Returns the path of the copy that was made of a file at the service's last start. */
  public static String copyPath(String unit, String file) {
    return ServiceUnit.record(unit) + file;
  }

  /**
   * Returns the version of the directory below /opt that the service was started from; null if the
   * unit has none.
   */
  public @Nullable Version version(String product) {
    String directory = directory(product);
    return directory == null
        ? null
        : Version.tryParse(directory.substring(directory.lastIndexOf('/') + 1));
  }

  /** Returns the directory below /opt that the service was started from; null if it has none. */
  public @Nullable String directory(String product) {
    Matcher path =
        Pattern.compile("(/opt/(?:groundwork-)?" + Pattern.quote(product) + "/[0-9][^/\\s]*)/")
            .matcher(unitFile);
    return path.find() ? path.group(1) : null;
  }

  /** Returns the directory of the service's Java; empty if it is no Java program. */
  public String javaHome() {
    Matcher line = Pattern.compile("(?m)^Environment=JAVA_HOME=(\\S+)").matcher(unitFile);
    return line.find() ? line.group(1) : "";
  }

  /** Returns a system property of the JVM; null if it was not set. */
  public @Nullable String property(String name) {
    if (!unitFile.contains(name)) {
      return null; // The usual case, and the pattern is slow on a whole unit.
    }
    Matcher option = Pattern.compile("\\s-D" + Pattern.quote(name) + "=(\\S+)").matcher(unitFile);
    return option.find() ? option.group(1) : null;
  }
}
