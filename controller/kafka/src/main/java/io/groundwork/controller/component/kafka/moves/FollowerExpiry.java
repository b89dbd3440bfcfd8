package io.groundwork.controller.component.kafka.moves;

import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Waits until the leaders no longer count a stopped broker as caught up. If it came back empty
 * before that, they would hold their high watermarks for it, and producers with acks=all would
 * wait.
 *
 * @param stoppedNanos a time at which the broker had stopped
 */
record FollowerExpiry(Brokers brokers, LongSupplier nanos, long stoppedNanos) implements KafkaStep {

  /** Kafka's default of replica.lag.time.max.ms. */
  private static final String DEFAULT_LAG_MILLIS = "30000";

  @Override
  public String name() {
    return "stopped follower expired";
  }

  @Override
  public Duration timeout() {
    return lagTime().plusSeconds(30);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return nanos.getAsLong() - stoppedNanos < lagTime().toNanos()
        ? new Verdict.NotYet("the leaders may still count the stopped broker as caught up")
        : new Verdict.Pass("stopped for " + lagTime().toSeconds() + " s");
  }

  /** Returns the longest lag time that a broker was started with. */
  private Duration lagTime() {
    return Duration.ofMillis(
        brokers.reachable().stream()
            .map(each -> each.process().properties().values())
            .map(values -> values.getOrDefault(RunningProcess.LAG_TIME, DEFAULT_LAG_MILLIS).strip())
            .filter(millis -> millis.matches("\\d{1,9}"))
            .mapToLong(Long::parseLong)
            .max()
            .orElse(0));
  }
}
