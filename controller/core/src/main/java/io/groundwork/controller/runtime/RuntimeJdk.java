package io.groundwork.controller.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JDK from which a runtime can be made.
 *
 * @param home its directory
 * @param release the entries of its {@code release} file
 */
record RuntimeJdk(Path home, Map<String, String> release) {
  private static final int LINKS_WITHOUT_JMODS = 24;

  /** Returns the JDK in a directory. */
  static RuntimeJdk at(Path home) throws IOException {
    return new RuntimeJdk(home, read(home.resolve("release")));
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

  boolean hasJmods() {
    return Files.exists(home.resolve("jmods/java.base.jmod"));
  }

  /** Checks whether its jlink has nothing to link. From Java 24 on, it may need no jmods. */
  boolean lacksModules() {
    return !hasJmods() && feature(release) < LINKS_WITHOUT_JMODS;
  }

  /** Returns the full version, which differs between builds. */
  String version() {
    String vendor = release.getOrDefault("IMPLEMENTOR", "");
    String full =
        release.getOrDefault("JAVA_RUNTIME_VERSION", release.getOrDefault("JAVA_VERSION", ""));
    return (vendor + " " + full).strip();
  }

  /** Returns the feature version in a release file, such as 17; 1 for Java 8, 0 if it has none. */
  static int feature(Map<String, String> release) {
    Matcher number =
        Pattern.compile("[0-9]{1,4}").matcher(release.getOrDefault("JAVA_VERSION", ""));
    return number.lookingAt() ? Integer.parseInt(number.group()) : 0;
  }
}
