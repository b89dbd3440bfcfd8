package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.RiskyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The properties of a broker that say which messages its topics keep by default. */
public record RetentionLines(Map<String, String> values) {

  private static final String RETENTION_MS = "log.retention.ms";
  private static final String MINUTES = "log.retention.minutes";
  private static final String HOURS = "log.retention.hours";
  private static final String BYTES = "log.retention.bytes";
  private static final String CLEANUP = "log.cleanup.policy";
  private static final List<String> NAMES = List.of(RETENTION_MS, MINUTES, HOURS, BYTES, CLEANUP);
  private static final Map<String, Long> UNITS = Map.of(MINUTES, 60_000L, HOURS, 3_600_000L);
  private static final Map<String, String> DEFAULTS =
      Map.of(HOURS, "168", BYTES, "-1", CLEANUP, "delete");

  /** One property with its value. */
  record RetentionLine(String name, String value) {

    /** Returns it as a properties file has it. */
    @Override
    public String toString() {
      return name + "=" + value;
    }

    String inYaml() {
      return name + ": " + value;
    }
  }

  /** Picks the lines from all properties of a broker. */
  public static RetentionLines of(Map<String, String> properties) {
    Map<String, String> values = new TreeMap<>(properties);
    values.keySet().retainAll(NAMES);
    values.replaceAll((name, value) -> value.strip());
    return new RetentionLines(values);
  }

  public RetentionPolicy policy() {
    return new RetentionPolicy(
        limit(inForce(RiskyValue.RETENTION)),
        limit(inForce(RiskyValue.RETENTION_BYTES)),
        inForce(RiskyValue.CLEANUP).value());
  }

  /**
   * Returns the settings that keep less than those of other lines. Each counts by itself, because a
   * topic may have its own cleanup and inherit its retention.
   */
  public List<RiskyValue> lowerThan(RetentionLines former) {
    RetentionPolicy now = policy();
    RetentionPolicy then = former.policy();
    List<RiskyValue> lower = new ArrayList<>();
    if (now.millis() < then.millis()) {
      lower.add(RiskyValue.RETENTION);
    }
    if (now.bytes() < then.bytes()) {
      lower.add(RiskyValue.RETENTION_BYTES);
    }
    if (Stream.of("delete", "compact")
        .anyMatch(each -> now.cleanup().contains(each) && !then.cleanup().contains(each))) {
      lower.add(RiskyValue.CLEANUP);
    }
    return lower;
  }

  /** Returns the line that counts for a setting, or Kafka's default. The finest unit counts. */
  RetentionLine inForce(RiskyValue setting) {
    List<String> names = names(setting);
    String name =
        names.stream().filter(values::containsKey).findFirst().orElse(names.get(names.size() - 1));
    return new RetentionLine(
        name, Objects.requireNonNull(values.getOrDefault(name, DEFAULTS.get(name))));
  }

  /** Checks whether there is a line for a setting. */
  boolean has(RiskyValue setting) {
    return names(setting).stream().anyMatch(values::containsKey);
  }

  /** Returns the same lines, but those of another broker for one setting. */
  RetentionLines with(RiskyValue setting, RetentionLines other) {
    Map<String, String> mixed = new TreeMap<>(other.values);
    mixed.keySet().retainAll(names(setting));
    values.forEach((name, value) -> {
      if (!names(setting).contains(name)) {
        mixed.put(name, value);
      }
    });
    return new RetentionLines(mixed);
  }

  /** Returns the retention time in the unit of another line, which must not be coarser. */
  RetentionLine timeAs(RetentionLine other) {
    return new RetentionLine(other.name(), Long.toString(policy().millis() / unit(other)));
  }

  /** Returns all properties of a broker, with these lines in place of its own. */
  Map<String, String> replacingThoseOf(Map<String, String> properties) {
    Map<String, String> all = new TreeMap<>(properties);
    NAMES.forEach(all::remove);
    all.putAll(values);
    return all;
  }

  private static List<String> names(RiskyValue setting) {
    return switch (setting) {
      case RETENTION -> List.of(RETENTION_MS, MINUTES, HOURS);
      case RETENTION_BYTES -> List.of(BYTES);
      case CLEANUP -> List.of(CLEANUP);
      default -> throw new IllegalArgumentException(setting + " is no part of the retention");
    };
  }

  /** A negative number is no limit, and one that is too large to count is none either. */
  private static long limit(RetentionLine line) {
    try {
      long number = Long.parseLong(line.value());
      return number < 0 ? RetentionPolicy.UNLIMITED : Math.multiplyExact(number, unit(line));
    } catch (NumberFormatException | ArithmeticException e) {
      return RetentionPolicy.UNLIMITED;
    }
  }

  private static long unit(RetentionLine line) {
    return UNITS.getOrDefault(line.name(), 1L);
  }
}
