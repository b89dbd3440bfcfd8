package io.groundwork.inventory.value;

import io.groundwork.inventory.ValueFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A version: numbers separated by dots, with an optional suffix: 3.10.0, 3.9.1-rc1, 17.0.9+9.
 * Numbers are compared numerically, missing ones count as 0. A suffix after a hyphen is before the
 * version itself (3.9.1-rc1 is before 3.9.1), one after a plus or an underscore is later.
 */
@ValueFormat("version")
public final class Version implements Comparable<Version> {
  private static final int MOST_DIGITS = 9;

  private final String text;
  private final List<Integer> numbers;
  private final String suffix;

  private Version(String text, List<Integer> numbers, String suffix) {
    this.text = text;
    this.numbers = numbers;
    this.suffix = suffix;
  }

  /**
   * Parses a version.
   *
   * @throws IllegalArgumentException if the text is not a version
   */
  public static Version parse(String written) {
    String text = withoutPrefix(written);
    List<Integer> numbers = new ArrayList<>();
    int at = 0;
    while (true) {
      int end = digits(text, at);
      if (end == at || end - at > MOST_DIGITS) {
        throw notOne(written);
      }
      numbers.add(Integer.parseInt(text.substring(at, end)));
      at = end;
      if (at == text.length() || text.charAt(at) != '.') {
        break;
      }
      at++;
    }
    return new Version(text, List.copyOf(numbers), suffix(text, at));
  }

  /** Parses a version that a host has shown; null if the text is none. */
  public static @Nullable Version tryParse(String text) {
    try {
      return parse(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Returns the major and minor version: 3.9 for 3.9.2, and also for 3.9-IV0. */
  public Version majorMinor() {
    return parse(number(0) + "." + number(1));
  }

  /** Returns a version without the v that tags of releases have before it: v1.34.1. */
  public static String withoutPrefix(String text) {
    boolean hasPrefix = (text.startsWith("v") || text.startsWith("V")) && digits(text, 1) > 1;
    return hasPrefix ? text.substring(1) : text;
  }

  /** Checks whether the version has three numbers, as that of a release has. */
  public boolean isComplete() {
    return numbers.size() >= 3;
  }

  /** Returns the version as written. */
  public String text() {
    return text;
  }

  /** Returns the number at an index; 0 is the major version. Missing numbers are 0. */
  public int number(int index) {
    return index < numbers.size() ? numbers.get(index) : 0;
  }

  /** Checks whether this version is the same as another one, or later. */
  public boolean atLeast(String other) {
    return compareTo(parse(other)) >= 0;
  }

  @Override
  public int compareTo(Version other) {
    for (int i = 0; i < Math.max(numbers.size(), other.numbers.size()); i++) {
      int by = Integer.compare(number(i), other.number(i));
      if (by != 0) {
        return by;
      }
    }
    int byKind = Integer.compare(kind(suffix), kind(other.suffix));
    return byKind != 0 ? byKind : compareSuffix(suffix, other.suffix);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Version version && compareTo(version) == 0;
  }

  @Override
  public int hashCode() {
    int used = numbers.size();
    while (used > 0 && numbers.get(used - 1) == 0) {
      used--;
    }
    return Objects.hash(numbers.subList(0, used), suffix);
  }

  /** Returns the version as written. */
  @Override
  public String toString() {
    return text;
  }

  private static String suffix(String text, int at) {
    String suffix = text.substring(at);
    if (suffix.isEmpty()) {
      return suffix;
    }
    boolean begins = suffix.length() > 1 && "-+_".indexOf(suffix.charAt(0)) >= 0;
    for (int i = 0; i < suffix.length(); i++) {
      char c = suffix.charAt(i);
      begins &= c < 128 && (Character.isLetterOrDigit(c) || "-+._".indexOf(c) >= 0);
    }
    if (!begins) {
      throw notOne(text);
    }
    return suffix;
  }

  private static int kind(String suffix) {
    return suffix.isEmpty() ? 0 : suffix.charAt(0) == '-' ? -1 : 1;
  }

  /** Compares digits as numbers and everything else as text: rc2 is before rc10. */
  private static int compareSuffix(String one, String two) {
    int i = 0;
    int j = 0;
    while (i < one.length() && j < two.length()) {
      int a = digits(one, i);
      int b = digits(two, j);
      int by;
      if (a > i && b > j) {
        by = compareNumbers(one.substring(i, a), two.substring(j, b));
        i = a;
        j = b;
      } else {
        by = Character.compare(one.charAt(i++), two.charAt(j++));
      }
      if (by != 0) {
        return by;
      }
    }
    return Integer.compare(one.length() - i, two.length() - j);
  }

  private static int compareNumbers(String one, String two) {
    int byLength = Integer.compare(one.length(), two.length());
    return byLength != 0 ? byLength : one.compareTo(two);
  }

  private static int digits(String text, int from) {
    int at = from;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    return at;
  }

  private static IllegalArgumentException notOne(String text) {
    return new IllegalArgumentException(
        "'" + text + "' is not a valid version, expected numbers such as 1.2.3");
  }
}
