package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.TopicReader.PolicyChange;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the inventory makes brokers keep fewer messages by default. Deleting a property
 * can do that, too: Kafka's default is a week.
 */
public final class Retention {
  private static final long UNLIMITED = RetentionPolicy.UNLIMITED;

  private Retention() {}

  /** Returns the different ways in which the brokers' defaults become stricter. */
  public static List<PolicyChange> stricterDefaults(Brokers brokers) {
    return brokers.reachable().stream()
        .filter(broker -> !broker.process().directories().isEmpty())
        .map(
            broker ->
                new PolicyChange(
                    of(broker.process().properties().values()), of(broker.settings().properties())))
        .filter(change -> !change.wanted().stricterThan(change.former()).isEmpty())
        .distinct()
        .toList();
  }

  /** Warns if the inventory keeps less than the broker was started with. */
  static void checkChange(HostCheck check, Broker broker) {
    if (broker.process().directories().isEmpty()) {
      return;
    }
    RetentionPolicy former = of(broker.process().properties().values());
    RetentionPolicy wanted = of(broker.settings().properties());
    List<String> changes = new ArrayList<>();
    if (wanted.millis() < former.millis()) {
      changes.add(
          "the retention falls from "
              + shown(former.millis(), "ms")
              + " to "
              + shown(wanted.millis(), "ms"));
    }
    if (wanted.bytes() < former.bytes()) {
      changes.add(
          "log.retention.bytes falls from "
              + shown(former.bytes(), "bytes")
              + " to "
              + shown(wanted.bytes(), "bytes"));
    }
    if (Stream.of("delete", "compact")
        .anyMatch(each -> wanted.cleanup().contains(each) && !former.cleanup().contains(each))) {
      changes.add(
          "log.cleanup.policy changes from " + former.cleanup() + " to " + wanted.cleanup());
    }
    if (!changes.isEmpty()) {
      check.warning(
          String.join("; ", changes),
          "after its restart, the broker deletes what this no longer keeps, in all topics without a setting of their own",
          "If these messages are needed, restore kafka.properties, or give their topics a retention of their own in kafka.topics.");
    }
  }

  /** The property with the finest unit counts, as in Kafka. */
  private static RetentionPolicy of(Map<String, String> properties) {
    long millis =
        limit(properties.get("log.retention.ms"), 1)
            .or(() -> limit(properties.get("log.retention.minutes"), 60_000))
            .or(() -> limit(properties.get("log.retention.hours"), 3_600_000))
            .orElse(Duration.ofDays(7).toMillis());
    return new RetentionPolicy(
        millis,
        limit(properties.get("log.retention.bytes"), 1).orElse(UNLIMITED),
        properties.getOrDefault("log.cleanup.policy", "delete"));
  }

  /** A negative number is no limit, and one that is too large to count is none either. */
  private static Optional<Long> limit(@Nullable String text, long unit) {
    if (text == null) {
      return Optional.empty();
    }
    try {
      long value = Long.parseLong(text.strip()); // As Kafka reads it: +1 is 1, and -0 is 0.
      return Optional.of(value >= 0 && value < UNLIMITED / unit ? value * unit : UNLIMITED);
    } catch (NumberFormatException e) {
      return Optional.of(UNLIMITED);
    }
  }

  private static String shown(long limit, String unit) {
    return limit == UNLIMITED ? "unlimited" : limit + " " + unit;
  }
}
