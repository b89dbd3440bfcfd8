package io.groundwork.controller.command.logs;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.value.Durations;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/** Reads the value of {@code --since}. */
final class SinceOption {
  private SinceOption() {}

  /**
   * Returns the moment that a duration before now, or a date or time, stands for.
   *
   * @throws InvalidInputException if it is none of these, or lies in the future
   */
  static Instant parse(String text, Clock clock) {
    Duration ago = Durations.parse(text);
    Instant moment;
    try {
      moment =
          ago == null ? moment(text.strip().replace(' ', 'T'), clock) : clock.instant().minus(ago);
    } catch (DateTimeException e) {
      throw new InvalidInputException(
          "--since " + text,
          "it is neither a duration nor a time",
          "Write it like 30m, 2d, 14:30, 2026-05-04 or '2026-05-04 14:30:00'.");
    }
    if (moment.isAfter(clock.instant())) {
      throw new InvalidInputException(
          "--since " + text,
          "it lies in the future, in this machine's zone " + clock.getZone(),
          "Give an earlier time, or a duration such as 30m.");
    }
    return moment.isBefore(Instant.EPOCH) ? Instant.EPOCH : moment;
  }

  /** A time without a date is the last one that has passed. */
  private static Instant moment(String text, Clock clock) {
    ZonedDateTime now = ZonedDateTime.now(clock);
    if (text.matches("\\d\\d?:.*")) {
      ZonedDateTime today = now.with(LocalTime.parse(text.replaceFirst("^(?=\\d:)", "0")));
      return (today.isAfter(now) ? today.minusDays(1) : today).toInstant();
    }
    String full = text.contains("T") ? text.replace(',', '.') : text + "T00:00";
    var parsed =
        DateTimeFormatter.ISO_DATE_TIME.parseBest(full, ZonedDateTime::from, LocalDateTime::from);
    return parsed instanceof LocalDateTime local
        ? local.atZone(clock.getZone()).toInstant()
        : Instant.from(parsed);
  }
}
