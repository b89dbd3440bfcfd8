package io.groundwork.agent.logs;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.concurrent.TimeUnit;

/** Reads the times at the start of log lines, which name no time zone. */
final class LogTimes {
  static final long NONE = Long.MIN_VALUE;

  private static final String SHAPE = "0000-00-00 00:00:00,000 ";
  static final int LENGTH = SHAPE.length();

  private static final long ZONE_STEP_MILLIS = TimeUnit.MINUTES.toMillis(15);
  private static final long MOST_ZONE_MILLIS = TimeUnit.HOURS.toMillis(14);
  private static final long WRITE_MILLIS = 10_000;

  private final ZoneId zone;
  private final long writtenMillis;
  private String minute = "none";
  private long minuteMillis;

  private LogTimes(ZoneId zone, long writtenMillis) {
    this.writtenMillis = writtenMillis;
    this.zone = zone;
  }

  /**
   * Finds the zone of a file by comparing its last entry with the time of its last change. A
   * service may run in another zone than its host.
   */
  static LogTimes of(SeekableByteChannel file, long writtenMillis, ZoneId hostZone)
      throws IOException {
    file.position(Math.max(0, file.size() - LineReader.MOST_LINE_BYTES));
    byte[] end = Channels.newInputStream(file).readNBytes(LineReader.MOST_LINE_BYTES);
    LogTimes utc = new LogTimes(ZoneOffset.UTC, writtenMillis);
    long last =
        new String(end, StandardCharsets.ISO_8859_1)
            .lines()
            .mapToLong(utc::millis)
            .reduce(NONE, (before, time) -> time == NONE ? before : time);
    long ahead = last == NONE ? 0 : last - writtenMillis;
    long rounded = Math.round((double) ahead / ZONE_STEP_MILLIS) * ZONE_STEP_MILLIS;
    if (last == NONE
        || Math.abs(ahead - rounded) > WRITE_MILLIS
        || Math.abs(rounded) > MOST_ZONE_MILLIS) {
      return new LogTimes(hostZone, writtenMillis);
    }
    ZoneOffset offset = ZoneOffset.ofTotalSeconds((int) (rounded / 1000));
    // The host's zone also knows when summer time began.
    boolean isOfHost =
        hostZone.getRules().getOffset(Instant.ofEpochMilli(writtenMillis)).equals(offset);
    return new LogTimes(isOfHost ? hostZone : offset, writtenMillis);
  }

  /** Returns the time of a line since the epoch, or {@link #NONE}. */
  long millis(String line) {
    if (!hasShape(line)) {
      return NONE;
    }
    if (!line.startsWith(minute)) {
      String text = line.substring(0, "0000-00-00 00:00".length());
      try {
        ZonedDateTime time = LocalDateTime.parse(text.replace(' ', 'T')).atZone(zone);
        // In the hour that repeats after summer time, --since must not drop the new entries.
        long later = time.withLaterOffsetAtOverlap().toInstant().toEpochMilli();
        minuteMillis = later <= writtenMillis ? later : time.toInstant().toEpochMilli();
      } catch (DateTimeException e) {
        return NONE;
      }
      minute = text;
    }
    int at = minute.length() + 1;
    return minuteMillis
        + Integer.parseInt(line, at, at + 2, 10) * 1000L
        + Integer.parseInt(line, at + 3, at + 6, 10);
  }

  private static boolean hasShape(String line) {
    if (line.length() < LENGTH) {
      return false;
    }
    for (int i = 0; i < LENGTH; i++) {
      char seen = line.charAt(i);
      char wanted = SHAPE.charAt(i);
      if (wanted == '0'
          ? seen < '0' || seen > '9'
          : seen != wanted && !(wanted == ' ' && seen == 'T')) {
        return false;
      }
    }
    return true;
  }
}
