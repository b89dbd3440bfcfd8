package io.groundwork.inventory.value;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses durations with a unit: 30s, 5 min, 1h30m, 1.5 hours, 7d, PT30S. */
public final class Durations {
  private static final Pattern PART =
      Pattern.compile(
          "(?<number>\\d{1,9}(\\.\\d{1,3})?) ?(?<unit>ms|milliseconds?|s(ec(ond)?s?)?"
              + "|m(in(ute)?s?)?|h(rs?|ours?)?|d(ays?)?)(?![a-z]) ?");

  private Durations() {}

  /** Returns the duration, or null if the text is none. */
  public static @Nullable Duration parse(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (lower.startsWith("p")) {
      try {
        return Duration.parse(text);
      } catch (DateTimeParseException e) {
        return null;
      }
    }
    Matcher part = PART.matcher(lower);
    Duration sum = null;
    for (int at = 0; at < lower.length(); at = part.end()) {
      if (!part.region(at, lower.length()).lookingAt()) {
        return null;
      }
      double number = Double.parseDouble(part.group("number"));
      Duration one = Duration.ofMillis(Math.round(number * unit(part.group("unit")).toMillis()));
      sum = sum == null ? one : sum.plus(one);
    }
    return sum;
  }

  private static Duration unit(String name) {
    if (name.equals("ms") || name.startsWith("milli")) {
      return Duration.ofMillis(1);
    }
    return switch (name.charAt(0)) {
      case 's' -> Duration.ofSeconds(1);
      case 'm' -> Duration.ofMinutes(1);
      case 'h' -> Duration.ofHours(1);
      default -> Duration.ofDays(1);
    };
  }
}
