package io.groundwork.inventory.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A unit that is part of a name, as in log.retention.hours, snapSizeLimitInKb or heap_mb. */
public enum NamedUnit {
  MILLISECONDS("ms", 1, "ms|msecs?|millis|millisec(ond)?s?"),
  SECONDS("s", 1000, "s|sec(ond)?s?"),
  MINUTES("min", 60_000, "min(ute)?s?"),
  HOURS("h", 3_600_000, "h|hrs?|hours?"),
  DAYS("d", 86_400_000, "d|days?"),
  WEEKS("w", 7 * 86_400_000L, "w|wks?|weeks?"),
  YEARS("y", 365 * 86_400_000L, "y|yrs?|years?"),
  BYTES("B", 1, "bytes?"),
  KILOBYTES("KB", 1L << 10, "ki?b|k(ilo)?bytes?"),
  MEGABYTES("MB", 1L << 20, "mi?b|m(ega)?bytes?"),
  GIGABYTES("GB", 1L << 30, "gi?b|g(iga)?bytes?"),
  TERABYTES("TB", 1L << 40, "ti?b|t(era)?bytes?");

  /** ZooKeeper's fsync.warningthresholdms has no mark before its unit. */
  private static final Pattern BETWEEN_WORDS =
      Pattern.compile("[._-]|(?<=[a-z])(?<![KMGT]i)(?=[A-Z])|(?<=threshold)(?=[a-z])");

  private final String symbol;
  private final long factor;
  private final Pattern spellings;

  NamedUnit(String symbol, long factor, String spellings) {
    this.symbol = symbol;
    this.factor = factor;
    this.spellings = Pattern.compile(spellings);
  }

  /** Returns what stands after a number in this unit. */
  public String symbol() {
    return symbol;
  }

  /** Returns the unit in milliseconds or bytes. */
  public long factor() {
    return factor;
  }

  /** Checks whether this is a unit of time, and not of size. */
  public boolean isTime() {
    return compareTo(BYTES) < 0;
  }

  /** Returns the unit in a name, or null. */
  public static @Nullable NamedUnit in(String name) {
    List<String> words = words(name);
    int at = position(words);
    return at < 0 ? null : of(words.get(at));
  }

  /** Returns a name without its unit, in lower case and with dots between the words. */
  public static String stem(String name) {
    List<String> words = words(name);
    int at = position(words);
    if (at >= 0) {
      words.subList(at > 0 && words.get(at - 1).equals("in") ? at - 1 : at, at + 1).clear();
    }
    return String.join(".", words);
  }

  /** Returns the unit that a word in lower case stands for, or null. */
  static @Nullable NamedUnit of(String word) {
    for (NamedUnit unit : values()) {
      if (unit.spellings.matcher(word).matches()) {
        return unit;
      }
    }
    return null;
  }

  /** A time ends the name; a size may stand before more words, as in max.bytes.per.second. */
  private static int position(List<String> words) {
    for (int at = words.size() - 1; at > 0; at--) {
      NamedUnit unit = words.get(at - 1).equals("per") ? null : of(words.get(at));
      if (unit != null && (!unit.isTime() || at == words.size() - 1)) {
        return at;
      }
    }
    return -1;
  }

  private static List<String> words(String name) {
    List<String> words = new ArrayList<>();
    for (String word : BETWEEN_WORDS.split(name, -1)) {
      words.add(word.toLowerCase(Locale.ROOT));
    }
    return words;
  }
}
