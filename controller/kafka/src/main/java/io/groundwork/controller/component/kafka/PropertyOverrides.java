package io.groundwork.controller.component.kafka;

import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.Answer.Setting.Source;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the values that a Kafka process uses instead of those of the inventory. */
public final class PropertyOverrides {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final String RETENTION = "log.retention.";

  /** The properties that take precedence over another one with the same meaning, in their order. */
  private static final Map<String, List<String>> SYNONYMS =
      Map.of(
          RETENTION + "hours",
          List.of(RETENTION + "ms", RETENTION + "minutes"),
          RETENTION + "minutes",
          List.of(RETENTION + "ms"),
          "log.roll.hours",
          List.of("log.roll.ms"),
          "log.roll.jitter.hours",
          List.of("log.roll.jitter.ms"),
          "log.message.timestamp.difference.max.ms",
          List.of("log.message.timestamp.before.max.ms", "log.message.timestamp.after.max.ms"));

  private PropertyOverrides() {}

  /**
   * A value that takes precedence over a property of the inventory, or would once those before it
   * are removed.
   *
   * @param isInstalled whether the process was started with the inventory's value
   */
  public record OverridingValue(
      Setting setting, String property, String wanted, boolean isInstalled) {}

  /**
   * Returns the overriding values.
   *
   * @param wanted the properties that the inventory sets
   * @param reported all values of the process
   */
  public static List<OverridingValue> find(Map<String, String> wanted, List<Setting> reported) {
    List<OverridingValue> found = new ArrayList<>();
    new TreeMap<>(wanted)
        .forEach((property, value) -> {
          boolean isInstalled =
              reported.stream()
                  .anyMatch(s ->
                      s.source() == Source.START
                          && s.name().equals(property)
                          && agrees(s, property, value));
          for (String name : namesFor(property, wanted.keySet(), reported)) {
            reported.stream()
                .filter(setting -> setting.name().equals(name))
                .sorted(Comparator.comparing(Setting::source))
                .takeWhile(setting -> !agrees(setting, property, value))
                // Groundwork's own file has values for single listeners.
                .filter(
                    setting -> setting.source() != Source.START || !isForListener(name, property))
                .forEach(setting ->
                    found.add(new OverridingValue(setting, property, value, isInstalled)));
          }
        });
    return found;
  }

  /** Returns the names under which a property can get its value. */
  private static List<String> namesFor(
      String property, Set<String> wanted, List<Setting> reported) {
    List<String> names = new ArrayList<>(SYNONYMS.getOrDefault(property, List.of()));
    if (names.stream().anyMatch(wanted::contains)) {
      return List.of(); // The inventory's own synonym is compared instead.
    }
    names.add(property);
    reported.stream()
        .map(Setting::name)
        .filter(name -> isForListener(name, property) && !wanted.contains(name))
        .distinct()
        .forEach(names::add);
    return names;
  }

  private static boolean isForListener(String name, String property) {
    return !name.equals(property) && KafkaProperties.withoutListener(name).equals(property);
  }

  /**
   * Checks whether a value means the same as the inventory's. One that cannot be compared, because
   * Kafka hides it or fills it in, is trusted only if it comes from the file.
   */
  public static boolean agrees(Setting setting, String property, String wanted) {
    String value = setting.value();
    return (value == null || wanted.contains("${"))
        ? setting.source() == Source.START || wanted.equals(value)
        : normal(setting.name(), value).equals(normal(property, wanted));
  }

  /** Returns a value as Kafka reads it; times in milliseconds. */
  private static String normal(String name, String written) {
    String value = written.strip();
    if (value.matches("[-+]?[0-9]{1,19}(\\.[0-9]{1,19})?")) {
      long unit = name.endsWith(".hours") ? HOUR : name.endsWith(".minutes") ? MINUTE : 1;
      BigDecimal number = new BigDecimal(value).multiply(BigDecimal.valueOf(unit));
      boolean isUnlimited = name.startsWith(RETENTION) && number.signum() < 0;
      return isUnlimited ? "-1" : number.stripTrailingZeros().toPlainString();
    }
    return value.matches("(?i)true|false")
        ? value.toLowerCase(Locale.ROOT)
        : value.replaceAll("\\s*,\\s*", ",");
  }
}
