package io.groundwork.controller.component.shared.setting;

import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.value.ByteSize;
import io.groundwork.inventory.value.DataRate;
import io.groundwork.inventory.value.Durations;
import io.groundwork.inventory.value.NamedUnit;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates other spellings of names and values into what a properties file needs. Properties are
 * passed on unchanged, so the result is only a hint. A hint never changes the unit and keeps the
 * number: log.retention.ms: 30 in place of log.retention.days: 30 would delete all messages.
 *
 * @param known the properties of the release
 * @param prefix what stands before every name, such as a listener
 */
record PropertySpelling(List<PropertyDefinition> known, String prefix) {
  /** Returns the name that an environment variable such as KAFKA_NUM_PARTITIONS stands for. */
  static String name(String variable) {
    return variable.replaceFirst("^KAFKA_(CFG_)?", "").replace('_', '.').toLowerCase(Locale.ROOT);
  }

  /** Returns the hint for an invalid value that is a size or a duration; null for other values. */
  @Nullable String forValue(String name, String written) {
    NamedUnit unit = NamedUnit.in(name);
    String value = written.strip();
    if (unit == null) {
      return null;
    }
    if (unit.isTime() && Durations.bothReadings(value) != null) {
      return "it could be minutes or months: write a number of "
          + unit.name().toLowerCase(Locale.ROOT);
    }
    String line = line(withStem(NamedUnit.stem(name)), unit, amount(name, value, unit.isTime()));
    return line == null ? null : "write " + line.replace(prefix + name + ": ", "");
  }

  /**
   * Returns the hint for an unknown name, or null.
   *
   * @param similar the known name with the fewest differences, if there is one
   */
  @Nullable String forName(String name, String written, @Nullable String similar) {
    NamedUnit unit = NamedUnit.in(name);
    if (similar != null && (unit == NamedUnit.in(similar) || isUnitMistyped(name, similar))) {
      return prefix + similar;
    }
    List<PropertyDefinition> meant = withStem(NamedUnit.stem(name));
    if (meant.isEmpty() && similar != null) {
      meant = withStem(NamedUnit.stem(similar));
    }
    if (meant.isEmpty()) {
      return similar == null
          ? null
          : prefix + similar + " is similar; convert the value to the unit that it has";
    }
    String line = converted(name, written.strip(), meant);
    return line != null
        ? "write " + line
        : "convert the value to the unit of "
            + String.join(" or ", meant.stream().map(each -> prefix + each.name()).toList());
  }

  /** Checks for one typing error in a long unit, such as huors. Short ones resemble each other. */
  private static boolean isUnitMistyped(String name, String similar) {
    String unit = similar.substring(similar.lastIndexOf('.') + 1);
    String written = name.substring(name.lastIndexOf('.') + 1);
    return NamedUnit.in(name) == null
        && unit.length() > 4
        && DidYouMean.suggest(written, List.of(unit), 1) != null;
  }

  /** Returns the properties for one quantity. Kafka's topics omit the "log." of its brokers. */
  private List<PropertyDefinition> withStem(String stem) {
    Map<String, List<PropertyDefinition>> byStem =
        known.stream()
            .filter(each -> NamedUnit.in(each.name()) != null)
            .collect(
                Collectors.groupingBy(
                    each -> NamedUnit.stem(each.name()), TreeMap::new, Collectors.toList()));
    String meant =
        Stream.of(stem, "log." + stem, stem.replaceFirst("^log\\.", ""))
            .filter(byStem::containsKey)
            .findFirst()
            .orElseGet(() -> DidYouMean.suggest(stem, byStem.keySet(), 1));
    return meant == null ? List.of() : byStem.getOrDefault(meant, List.of());
  }

  /** Takes the unit from the value, or else from the name. 1.000 could be one or a thousand. */
  private @Nullable String converted(String name, String value, List<PropertyDefinition> meant) {
    NamedUnit unit = NamedUnit.in(name);
    if (unit == null) {
      String time = line(meant, NamedUnit.HOURS, amount(name, value, true));
      String size = line(meant, NamedUnit.BYTES, amount(name, value, false));
      return time == null ? size : size == null ? time : null;
    }
    if (value.matches("[+-]?\\d{1,19}(\\.\\d{1,2})?")) {
      BigDecimal number = new BigDecimal(value);
      return line(
          meant,
          unit,
          number.signum() < 0 ? number : number.multiply(BigDecimal.valueOf(unit.factor())));
    }
    return line(meant, unit, amount(name, value, unit.isTime()));
  }

  /** Returns a value that has a unit, in milliseconds or bytes; null if it is none, or unclear. */
  private static @Nullable BigDecimal amount(String name, String value, boolean isTime) {
    if (isTime) {
      Duration time = Durations.bothReadings(value) == null ? Durations.parse(value) : null;
      return time == null || time.isNegative()
          ? null
          : BigDecimal.valueOf(time.toSeconds())
              .movePointRight(3)
              .add(BigDecimal.valueOf(time.toMillisPart()));
    }
    try {
      return BigDecimal.valueOf(
          name.endsWith(".per.second")
              ? DataRate.parse(value).bytesPerSecond()
              : ByteSize.parse(value, "size").bytes());
    } catch (IllegalArgumentException e) {
      return null; // No size, so the caller describes the valid values instead.
    }
  }

  /**
   * Returns the line that sets an amount exactly, in the written unit or else in the largest one.
   *
   * @param amount in milliseconds or bytes; a negative one means 'no limit' in every unit
   */
  private @Nullable String line(
      List<PropertyDefinition> meant, NamedUnit written, @Nullable BigDecimal amount) {
    if (amount == null) {
      return null;
    }
    Comparator<PropertyDefinition> order =
        Comparator.comparing((PropertyDefinition each) -> unit(each) != written)
            .thenComparingLong(each -> -unit(each).factor());
    for (PropertyDefinition each : meant.stream().sorted(order).toList()) {
      BigDecimal[] parts =
          amount.divideAndRemainder(
              BigDecimal.valueOf(amount.signum() < 0 ? 1 : unit(each).factor()));
      String number = parts[0].toBigInteger().toString();
      if (unit(each).isTime() == written.isTime()
          && parts[1].signum() == 0
          && each.accepts(number)) {
        return prefix + each.name() + ": " + number;
      }
    }
    return null;
  }

  private static NamedUnit unit(PropertyDefinition definition) {
    return Objects.requireNonNull(NamedUnit.in(definition.name()));
  }
}
