package io.groundwork.controller.report.page;

import io.groundwork.controller.report.Format;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times and sizes for HTML pages. */
public final class PageFormat {
  private static final DateTimeFormatter WHEN =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss zzz", Locale.ROOT);

  private PageFormat() {}

  /** Formats a duration: 12 ms, 1.2 s, 3 min 20 s. */
  public static String time(long millis) {
    return Format.time(millis);
  }

  /** Formats a size in binary units: 12 B, 3.4 MiB. */
  public static String size(long bytes) {
    return Format.size(bytes);
  }

  /** Formats a count with its noun: 1 host, 3 hosts. */
  public static String count(int number, String thing) {
    return Format.count(number, thing);
  }

  /** Formats a time in the local time zone, with the name of the zone. */
  public static String when(Instant moment) {
    return moment.equals(Instant.EPOCH)
        ? "unknown"
        : WHEN.format(moment.atZone(ZoneId.systemDefault()));
  }
}
