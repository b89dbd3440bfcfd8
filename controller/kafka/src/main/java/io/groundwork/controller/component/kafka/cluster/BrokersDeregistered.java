package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/**
 * Passes when these brokers are no longer registered. A broker that shuts down cleanly removes its
 * registration.
 *
 * @param ids of the brokers that were stopped
 */
public record BrokersDeregistered(Brokers brokers, Set<Integer> ids) implements MetadataGate {

  @Override
  public String name() {
    return "brokers gone";
  }

  /** A session that was not closed expires after 18 s, Kafka's default. */
  @Override
  public Duration timeout() {
    return Duration.ofSeconds(30);
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {

    Set<Integer> left = new TreeSet<>(ids);
    left.retainAll(brokers.registry(nodeQueries).endpoints().keySet());
    return left.isEmpty()
        ? new Verdict.Pass("none of " + new TreeSet<>(ids) + " is registered")
        : new Verdict.NotYet("still registered: " + left);
  }
}
