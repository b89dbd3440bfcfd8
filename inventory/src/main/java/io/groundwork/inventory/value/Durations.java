package io.groundwork.inventory.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses durations with a unit: 30s, 5 min, 1h30m, 1.5 hours, 7d, 2w, 1y (365 days), PT30S. */
public final class Durations {
  private static final String NUMBER = "\\d{1,19}(?:\\.\\d{1,3})?";
  private static final Pattern PART =
      Pattern.compile("(?<number>" + NUMBER + ") ?(?<unit>[a-z]+) ?");
  private static final Pattern LONE_M =
      Pattern.compile("(?<![\\d.])(?<number>" + NUMBER + ") ?(?<unit>[mM])(?![a-zA-Z])");
  private static final int DAYS_OF_MONTH = 30;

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
    BigDecimal millis = BigDecimal.ZERO;
    for (int at = 0; at < lower.length(); at = part.end()) {
      if (!part.region(at, lower.length()).lookingAt()) {
        return null;
      }
      NamedUnit unit = NamedUnit.of(part.group("unit").equals("m") ? "min" : part.group("unit"));
      if (unit == null || !unit.isTime()) {
        return null;
      }
      BigDecimal number = new BigDecimal(part.group("number"));
      millis = millis.add(number.multiply(BigDecimal.valueOf(unit.factor())));
    }
    millis = millis.setScale(0, RoundingMode.HALF_UP);
    return lower.isEmpty() || millis.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0
        ? null
        : Duration.ofMillis(millis.longValue());
  }

  /**
   * Returns how to write both readings of a duration whose m could be minutes or months, as in 6M,
   * 1m15d and 1y6m; null for any other text, such as 90m and 1H30M.
   */
  public static @Nullable String bothReadings(String text) {
    Matcher m = LONE_M.matcher(text);
    if (parse(text) == null || text.matches("[pP].*") || !m.find()) {
      return null;
    }
    String before = text.substring(0, m.start());
    String after = text.substring(m.end());
    boolean isInPlaceOfMonths =
        before.matches("(?i).*\\d ?y[a-z]* ?") || after.matches("(?i).*\\d ?[dwy].*");
    boolean isCapital =
        m.group("unit").equals("M") && before.isEmpty() && !after.matches("(?i) ?[\\d.]+ ?m?s.*");
    if (!isInPlaceOfMonths && !isCapital) {
      return null;
    }
    BigDecimal days = new BigDecimal(m.group("number")).multiply(BigDecimal.valueOf(DAYS_OF_MONTH));
    String months = before + days.stripTrailingZeros().toPlainString() + "d" + after;
    Duration sum = parse(months);
    return "write %s for minutes, or %s for months of %d days"
        .formatted(
            before + m.group("number") + "min" + after,
            sum != null && sum.equals(Duration.ofDays(sum.toDays())) ? sum.toDays() + "d" : months,
            DAYS_OF_MONTH);
  }
}
