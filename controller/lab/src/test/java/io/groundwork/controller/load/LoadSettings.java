package io.groundwork.controller.load;

import java.time.Duration;

/**
 * Describes what a {@link KafkaLoad} sends. Limits keep it from overloading the test machine.
 *
 * @param topic created for the load, with three replicas and min.insync.replicas=2
 * @param perSecond messages per second over all partitions, at most 500
 * @param bytes size of a message, from 8 to 10,000
 * @param maxDuration maximum duration, at most 15 minutes
 */
public record LoadSettings(
    String topic, int partitions, int perSecond, int bytes, Duration maxDuration) {
  private static final int MAX_PER_SECOND = 500;
  private static final int MAX_BYTES = 10_000;
  private static final Duration MAX_DURATION = Duration.ofMinutes(15);

  public LoadSettings {
    if (partitions < 1
        || perSecond < 1
        || perSecond > MAX_PER_SECOND
        || bytes < Long.BYTES
        || bytes > MAX_BYTES
        || maxDuration.compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException("beyond the bounds of a load in a test");
    }
  }

  /** Returns a load of 200 small messages per second to six partitions, for at most ten minutes. */
  public static LoadSettings of(String topic) {
    return new LoadSettings(topic, 6, 200, 100, Duration.ofMinutes(10));
  }
}
