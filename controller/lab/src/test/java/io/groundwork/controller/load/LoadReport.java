package io.groundwork.controller.load;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reports the outcome of a load's messages.
 *
 * @param refused messages that the producer finally reported as failed; some may be in the log
 *     nevertheless
 * @param lost acknowledged messages that are not in the log: must be 0
 * @param notConsumed acknowledged messages that the running consumer never received: must be 0
 * @param duplicates additional copies of messages in the log
 * @param unavailable for each partition the longest time between two acknowledgements while
 *     messages were pending, including the time from the last one to the end
 * @param refusal error of the first refused message; empty if there was none
 */
public record LoadReport(
    int sent,
    int acknowledged,
    int refused,
    int lost,
    int notConsumed,
    int duplicates,
    Map<Integer, Duration> unavailable,
    String refusal) {

  /** Returns the longest time during which any partition accepted no message. */
  public Duration longestUnavailable() {
    return unavailable.values().stream().max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /** Returns the report in one line, for the output of a test. */
  @Override
  public String toString() {
    String each =
        unavailable.entrySet().stream()
            .map(p -> p.getKey() + ": " + p.getValue().toMillis() + " ms")
            .collect(Collectors.joining(", "));
    return "load: %d sent, %d acknowledged, %d refused%s; acknowledged messages lost %d, not consumed %d, duplicates %d; longest time a partition took no message %d ms (%s)"
        .formatted(
            sent,
            acknowledged,
            refused,
            refusal.isEmpty() ? "" : " (first: " + refusal + ")",
            lost,
            notConsumed,
            duplicates,
            longestUnavailable().toMillis(),
            each);
  }
}
