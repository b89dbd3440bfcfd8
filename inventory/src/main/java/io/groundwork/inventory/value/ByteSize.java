package io.groundwork.inventory.value;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of memory or disk space, as Java, Kubernetes or a data sheet spell it: 512m, 1GB, 10Gi,
 * 1.5 GiB. All units are powers of 1024.
 *
 * @param number of units; a fraction is rounded down to MiB
 * @param unit k, m, g or t
 */
public record ByteSize(long number, char unit) {
  private static final String UNITS = "kmgt";
  private static final Pattern FORMAT =
      Pattern.compile("(?<number>\\d{1,9}(\\.\\d{1,3})?) ?(?<unit>[kmgt])i?b?");
  private static final long LARGEST = 1L << 60;

  /**
   * Parses a size.
   *
   * @param what the name of the size in a message
   * @throws IllegalArgumentException if the text is not a size
   */
  public static ByteSize parse(String text, String what) {
    Matcher parts = FORMAT.matcher(text.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'%s' is not a valid %s, expected a number with a unit, such as 512m, 2GB or 10Gi"
              .formatted(text, what));
    }
    char unit = parts.group("unit").charAt(0);
    BigDecimal number = new BigDecimal(parts.group("number"));
    if (number.longValue() > LARGEST >> shift(unit)) {
      throw new IllegalArgumentException("'" + text + "' is too large for a " + what);
    }
    if (number.stripTrailingZeros().scale() <= 0) {
      return new ByteSize(number.longValue(), unit);
    }
    long bytes = number.multiply(BigDecimal.valueOf(1L << shift(unit))).longValue();
    return new ByteSize(bytes >> shift('m'), 'm');
  }

  private static int shift(char unit) {
    return 10 * (UNITS.indexOf(unit) + 1);
  }

  /** Returns the size in bytes. */
  public long bytes() {
    return number << shift(unit);
  }

  /** Returns the size in another unit, rounded down. */
  public ByteSize in(char other) {
    return new ByteSize(bytes() >> shift(other), other);
  }
}
