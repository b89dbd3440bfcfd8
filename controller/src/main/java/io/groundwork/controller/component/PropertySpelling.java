package io.groundwork.controller.component;

import io.groundwork.inventory.value.ByteSize;
import io.groundwork.inventory.value.Durations;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Translates the spellings of settings, and the names of container images, into what a properties
 * file needs. Properties are passed on unchanged, so the result is only a hint.
 */
final class PropertySpelling {
  private static final Map<String, Duration> UNITS =
      Map.of(
          "ms", Duration.ofMillis(1),
          "seconds", Duration.ofSeconds(1),
          "minutes", Duration.ofMinutes(1),
          "hours", Duration.ofHours(1));

  private PropertySpelling() {}

  /** Returns the name that an environment variable such as KAFKA_NUM_PARTITIONS stands for. */
  static String name(String variable) {
    return variable.replaceFirst("^KAFKA_(CFG_)?", "").replace('_', '.').toLowerCase(Locale.ROOT);
  }

  /** Returns the value for a size or a duration, in the property's unit; or null. */
  static @Nullable String value(String name, String written) {
    String value = written.strip();
    if (name.contains("bytes")) {
      try {
        return Long.toString(ByteSize.parse(value, "size").bytes());
      } catch (IllegalArgumentException e) {
        return null;
      }
    }
    Duration unit = UNITS.get(name.substring(name.lastIndexOf('.') + 1));
    Duration duration = Durations.parse(value);
    if (unit == null || duration == null || duration.toMillis() % unit.toMillis() != 0) {
      return null;
    }
    return Long.toString(duration.dividedBy(unit));
  }
}
