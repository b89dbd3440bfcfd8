package io.groundwork.inventory.value;

import io.groundwork.inventory.tree.InputLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A text with numbers in brackets, which stands for several texts: {@code k[01-03,07]} means k01,
 * k02, k03 and k07. Numbers alone, and the last one of an IPv4 address, need no brackets: {@code
 * 10.0.0.11-13} or {@code 10.0.0.11-10.0.0.13}. Ansible's {@code k[01:03]} and {@code k[1:9:2]} and
 * the shell's <code>k{01..03}</code> are ranges, too.
 *
 * @param numbers as written, with leading zeros
 */
public record NumberRange(String prefix, List<String> numbers, String suffix) {
  private static final int MOST = InputLimit.HOSTS.most();
  private static final int LONGEST_NUMBER = 9;
  private static final Pattern BRACES = Pattern.compile("\\{(\\d++\\.\\.[\\d.]++)}");
  private static final Pattern TWO_ADDRESSES =
      Pattern.compile("^((?:\\d++\\.){3})(\\d++) ?- ?\\1(\\d++)$");

  /**
   * Returns the range in a text, or null if it has none.
   *
   * @throws IllegalArgumentException if the range is not valid; the message is for the user
   */
  public static @Nullable NumberRange parse(String written) {
    String text =
        TWO_ADDRESSES.matcher(BRACES.matcher(written).replaceAll("[$1]")).replaceAll("$1$2-$3");
    int open = text.indexOf('[');
    if (open < 0) {
      int dot = text.lastIndexOf('.');
      boolean addresses = text.indexOf('-') > dot && AddressSyntax.looksNumeric(text, '-');
      return addresses && (dot < 0 || AddressSyntax.bytes(text.substring(0, dot + 1) + 1) != null)
          ? new NumberRange(text.substring(0, dot + 1), numbers(text.substring(dot + 1)), "")
          : null;
    }
    int close = text.indexOf(']', open);
    if (close < 0 || text.indexOf('[', open + 1) >= 0) {
      throw new IllegalArgumentException("expected one range in brackets, such as k[01-30]");
    }
    return new NumberRange(
        text.substring(0, open),
        numbers(text.substring(open + 1, close)),
        text.substring(close + 1));
  }

  /** Returns all texts, in the order of the range. */
  public List<String> texts() {
    return numbers.stream().map(number -> prefix + number + suffix).toList();
  }

  private static List<String> numbers(String written) {
    List<String> numbers = new ArrayList<>();
    for (String part : written.split(",", -1)) {
      String[] ends = part.strip().split(" ?(-|:|\\.\\.) ?", -1);
      String first = ends[0];
      String last = ends[Math.min(1, ends.length - 1)];
      String step = ends.length == 3 && !part.contains("-") ? ends[2] : ends.length < 3 ? "1" : "";
      if (!isNumber(first) || !isNumber(last) || !isNumber(step) || Integer.parseInt(step) == 0) {
        throw new IllegalArgumentException(
            "[" + written + "] is not a range of numbers: expected [01-30] or [1-6,8]");
      }
      int from = Integer.parseInt(first);
      int to = Integer.parseInt(last);
      if (to < from) {
        throw new IllegalArgumentException("the range " + part + " must begin with the lower end");
      }
      int by = Integer.parseInt(step);
      if ((to - from) / by >= MOST - numbers.size()) {
        throw new IllegalArgumentException(
            "a range can have at most " + MOST + " numbers, the limit for hosts");
      }
      for (int number = from; number <= to; number += by) {
        String digits = Integer.toString(number);
        numbers.add("0".repeat(Math.max(0, first.length() - digits.length())) + digits);
      }
    }
    return numbers;
  }

  private static boolean isNumber(String text) {
    return !text.isEmpty()
        && text.length() <= LONGEST_NUMBER
        && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }
}
