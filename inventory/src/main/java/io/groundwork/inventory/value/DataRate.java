package io.groundwork.inventory.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A data rate, such as 50MB/s, 1.5GB or 64MiB/s. The unit is required; MB is 1000 kB. */
public record DataRate(long bytesPerSecond) {
  private static final Pattern TEXT =
      Pattern.compile("(?i)(\\d{1,18}(?:\\.\\d{1,3})?) ?((?:[kmg]i?)?b)(?:/s)?");
  private static final Map<String, Long> UNITS =
      Map.ofEntries(
          Map.entry("kb", 1000L),
          Map.entry("mb", 1_000_000L),
          Map.entry("gb", 1_000_000_000L),
          Map.entry("kib", 1L << 10),
          Map.entry("mib", 1L << 20),
          Map.entry("gib", 1L << 30));

  /**
   * Parses a rate.
   *
   * @throws IllegalArgumentException if the text is none, or could mean bits
   */
  public static DataRate parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw invalid(text);
    }
    BigDecimal number = new BigDecimal(matcher.group(1));
    String unit = matcher.group(2);
    // Networks are measured in Mb/s. With mb/s, the writer does not distinguish capitals.
    if (unit.matches("([KMG][iI]?)?b")) {
      String inBytes = unit.replace('b', 'B') + "/s";
      BigDecimal eighth = number.divide(BigDecimal.valueOf(Byte.SIZE), 3, RoundingMode.HALF_UP);
      throw new IllegalArgumentException(
          "'%s' could be bytes or bits: write %s for bytes, or %s for bits"
              .formatted(
                  text,
                  matcher.group(1) + inBytes,
                  eighth.stripTrailingZeros().toPlainString() + inBytes));
    }
    BigDecimal bytes =
        number.multiply(BigDecimal.valueOf(UNITS.getOrDefault(unit.toLowerCase(Locale.ROOT), 1L)));
    if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw invalid(text);
    }
    return new DataRate(bytes.longValue());
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException(
        "'"
            + text
            + "' is not a valid rate: expected a number with a unit, such as 50MB/s or 1.5GB/s");
  }
}
