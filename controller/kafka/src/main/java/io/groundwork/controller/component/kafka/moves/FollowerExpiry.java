package io.groundwork.controller.component.kafka.moves;

import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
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
  private static final Duration LAG_TIME = Duration.ofSeconds(30);

  @Override
  public String name() {
    return "stopped follower expired";
  }

  @Override
  public Duration timeout() {
    return LAG_TIME.multipliedBy(2);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return nanos.getAsLong() - stoppedNanos < LAG_TIME.toNanos()
        ? new Verdict.NotYet("the leaders may still count the stopped broker as caught up")
        : new Verdict.Pass("stopped for " + LAG_TIME.toSeconds() + " s");
  }
}
