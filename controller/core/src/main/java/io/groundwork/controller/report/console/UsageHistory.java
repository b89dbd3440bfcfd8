package io.groundwork.controller.report.console;

import io.groundwork.agent.query.KafkaUsage;
import io.groundwork.agent.query.KafkaUsage.GroupUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The latest reading of Kafka's topics and groups, and as much of the earlier ones as rates and
 * trends need.
 *
 * @param baseline the reading that rates are computed against, 10 to 20 s before the latest
 * @param nextBaseline the reading that takes its place
 * @param lags the total lag of each group over the last minutes, the oldest first
 * @param failure why the last attempt has failed; null if it has not
 */
public record UsageHistory(
    @Nullable UsageReading latest,
    @Nullable UsageReading baseline,
    @Nullable UsageReading nextBaseline,
    Map<String, List<LagSample>> lags,
    @Nullable String failure) {
  public static final UsageHistory EMPTY = new UsageHistory(null, null, null, Map.of(), null);

  private static final Duration RATE_WINDOW = Duration.ofSeconds(10);
  private static final Duration TREND_WINDOW = Duration.ofSeconds(30);
  private static final int SAMPLES = 60;

  /** An answer with its time. */
  public record UsageReading(KafkaUsage usage, Instant at) {}

  /** The total lag of a group at one time. */
  public record LagSample(Instant at, long lag) {}

  /** Where the lag of a group is heading. */
  public enum LagTrend {
    GROWS,
    STEADY,
    SHRINKS,
    UNKNOWN
  }

  /** Adds a reading. An incomplete lag is no sample: it would look like a group that catches up. */
  public UsageHistory with(KafkaUsage usage, Instant at) {
    UsageReading reading = new UsageReading(usage, at);
    Map<String, List<LagSample>> longer = new HashMap<>();
    for (GroupUsage group : usage.groups()) {
      List<LagSample> samples = new ArrayList<>(samples(group.name()));
      if (group.isComplete()) {
        samples.add(new LagSample(at, group.lag()));
      }
      int from = Math.max(0, samples.size() - SAMPLES);
      longer.put(group.name(), List.copyOf(samples.subList(from, samples.size())));
    }
    if (nextBaseline == null || !at.isBefore(nextBaseline.at().plus(RATE_WINDOW))) {
      return new UsageHistory(reading, nextBaseline, reading, longer, null);
    }
    return new UsageHistory(
        reading, baseline == null ? nextBaseline : baseline, nextBaseline, longer, null);
  }

  /** Keeps the readings, whose age the page shows. */
  public UsageHistory failed(String why) {
    return new UsageHistory(latest, baseline, nextBaseline, lags, why);
  }

  List<LagSample> samples(String group) {
    return lags.getOrDefault(group, List.of());
  }

  /**
   * Compares the last two samples with the older half of the last 30 s. A lag rises between two
   * commits even while its group keeps up, so it grows only when it has left its former range.
   */
  LagTrend trend(String group) {
    List<LagSample> all = samples(group);
    if (all.size() < 2) {
      return LagTrend.UNKNOWN;
    }
    Instant since = all.get(all.size() - 1).at().minus(TREND_WINDOW);
    int count = Math.max(2, (int) all.stream().filter(each -> each.at().isAfter(since)).count());
    List<LagSample> window = all.subList(all.size() - count, all.size());
    var before = window.stream().limit(count / 2).mapToLong(LagSample::lag).summaryStatistics();
    var now =
        window.stream()
            .skip(count - Math.min(2, count / 2))
            .mapToLong(LagSample::lag)
            .summaryStatistics();
    if (now.getMin() > before.getMax()) {
      return LagTrend.GROWS;
    }
    return now.getMax() < before.getMin() ? LagTrend.SHRINKS : LagTrend.STEADY;
  }
}
