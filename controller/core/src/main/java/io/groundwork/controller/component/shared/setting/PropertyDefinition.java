package io.groundwork.controller.component.shared.setting;

import io.groundwork.inventory.value.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How some releases of a product define a property: one line of {@link PropertyDefinitions}.
 *
 * @param since first release with this definition; null if no older one is known
 * @param until first release without it; null if the newest one has it
 * @param type boolean, short, int, long, double, string, list, class, password, or jvm for what is
 *     no property but an option of Java; string and list are followed by + if they must not be
 *     empty
 * @param initial the default, or {@value #NONE}
 * @param valid valid values: a range such as 1..9, words such as compact|delete, or {@value #NONE}
 */
record PropertyDefinition(
    String name,
    @Nullable Version since,
    @Nullable Version until,
    String type,
    String initial,
    String valid) {
  private static final String NONE = "-";
  private static final int COLUMNS = 6;

  static PropertyDefinition parse(String line) {
    String[] columns = line.split(" ", COLUMNS);
    return new PropertyDefinition(
        columns[0],
        version(columns[1]),
        version(columns[2]),
        columns[3],
        columns[4],
        columns[COLUMNS - 1]);
  }

  private static @Nullable Version version(String column) {
    return column.equals(NONE) ? null : Version.parse(column);
  }

  /** Checks whether a release has this definition. */
  boolean isIn(Version release) {
    return !isLaterThan(release) && (until == null || release.compareTo(until) < 0);
  }

  /** Checks whether the definition was added after a release. */
  boolean isLaterThan(Version release) {
    return since != null && release.compareTo(since) < 0;
  }

  /** Checks whether the property only exists as an option of Java. */
  boolean isJavaOption() {
    return type.equals("jvm");
  }

  /** Checks whether the value is a secret. */
  boolean isSecret() {
    return type.equals("password");
  }

  /** Checks whether the product accepts the value. It ignores blanks at both ends. */
  boolean accepts(String written) {
    String value = written.strip();
    return switch (type) {
      case "boolean" -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
      case "short", "int", "long", "double" -> isInRange(value);
      case "string+", "list+" -> !value.isEmpty() && hasValidWords(value);
      case "string", "list" -> value.isEmpty() || hasValidWords(value);
      default -> true;
    };
  }

  private boolean isInRange(String value) {
    try {
      double number = number(value);
      return (lowest().isEmpty() || number >= Double.parseDouble(lowest()))
          && (highest().isEmpty() || number <= Double.parseDouble(highest()));
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private double number(String value) {
    return switch (type) {
      case "short" -> Short.parseShort(value);
      case "int" -> Integer.parseInt(value);
      case "long" -> Long.parseLong(value);
      default -> Double.parseDouble(value);
    };
  }

  private boolean hasValidWords(String value) {
    if (valid.equals(NONE)) {
      return true;
    }
    List<String> words = words();
    if (!type.startsWith("list")) {
      return words.contains(value);
    }
    for (String item : value.split(",", -1)) {
      if (!words.contains(item.strip())) {
        return false;
      }
    }
    return true;
  }

  /** Describes valid values, as a hint for an invalid one. */
  String expected() {
    String expected =
        switch (type) {
          case "boolean" -> "expected true or false";
          case "double" -> "expected a number" + range();
          case "short", "int", "long" -> "expected a whole number" + range();
          default ->
              valid.equals(NONE)
                  ? "it must not be empty"
                  : (type.startsWith("list") ? "expected a list of: " : "expected one of: ")
                      + String.join(", ", words());
        };
    return initial.equals(NONE) ? expected : expected + "; default: " + initial;
  }

  private List<String> words() {
    return List.of(valid.split("\\|", -1));
  }

  /** Names the upper limit of the type, too, since sizes in bytes often exceed it. */
  private String range() {
    String highest = highest();
    if (highest.isEmpty() && !type.equals("long") && !type.equals("double")) {
      highest = String.valueOf(type.equals("int") ? Integer.MAX_VALUE : Short.MAX_VALUE);
    }
    if (highest.isEmpty()) {
      return lowest().isEmpty() ? "" : " of at least " + lowest();
    }
    return lowest().isEmpty() ? " up to " + highest : " from " + lowest() + " to " + highest;
  }

  private String lowest() {
    return valid.equals(NONE) ? "" : valid.substring(0, valid.indexOf(".."));
  }

  private String highest() {
    return valid.equals(NONE) ? "" : valid.substring(valid.indexOf("..") + 2);
  }
}
