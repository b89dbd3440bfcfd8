package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.topics.TopicWords;
import io.groundwork.inventory.ValueFormat;
import io.groundwork.inventory.value.Durations;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/**
 * How long a topic keeps its messages.
 *
 * @param millis -1 for ever, as in Kafka
 */
@ValueFormat("duration, or forever")
public record RetentionTime(long millis) {
  private static final Set<String> FOREVER = Set.of("forever", "unlimited", "infinite", "-1");
  private static final Duration LONGEST = Duration.ofMillis(Long.MAX_VALUE);

  /**
   * Parses a duration. A number alone is refused: a wrong guess of its unit would delete messages.
   */
  public static RetentionTime parse(String text) {
    if (FOREVER.contains(text.toLowerCase(Locale.ROOT))) {
      return new RetentionTime(-1);
    }
    String readings = Durations.bothReadings(text);
    if (readings != null) {
      throw new IllegalArgumentException("'" + text + "' could be minutes or months: " + readings);
    }
    Duration duration = Durations.parse(text);
    if (duration == null || duration.isNegative() || duration.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' is not a valid retention, expected a number with the unit y, w, d, h, m, s or ms, such as 7d, or forever");
    }
    return new RetentionTime(duration.toMillis());
  }

  /** Checks whether messages are kept for less than a minute, which is rarely meant. */
  public boolean isBelowAMinute() {
    return millis >= 0 && millis < Duration.ofMinutes(1).toMillis();
  }

  @Override
  public String toString() {
    return TopicWords.retention(millis);
  }
}
