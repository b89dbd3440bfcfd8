package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import java.time.Duration;
import java.util.List;

/**
 * Asks for elections until the partitions of brokers that return without their data have a leader
 * again.
 *
 * @param ids of the brokers that lacked data when the run began
 */
public record LostPartitionsLed(Brokers brokers, List<Integer> ids) implements KafkaStep {
  /** Returns the step; empty unless a broker of a cluster with data returns without its own. */
  public static List<Step> of(Brokers brokers, PlanContext planContext) {
    if (brokers.stage().hasZooKeeperBrokers()
        || brokers.isNew(planContext)
        || (!planContext.unreachable().isEmpty() && !planContext.isRepair())) {
      return List.of();
    }
    List<Integer> ids =
        brokers.reachable().stream()
            .filter(broker ->
                broker.logDirectories().lacksData()
                    || (!broker.process().isListening()
                        && BrokerData.of(broker).state() != BrokerData.State.INTACT))
            .map(Broker::id)
            .toList();
    return ids.isEmpty() ? List.of() : List.of(new LostPartitionsLed(brokers, ids));
  }

  @Override
  public String name() {
    return "lost partitions have a leader";
  }

  /** {@link PartitionsInSync} stays closed while these partitions are offline. */
  @Override
  public boolean opensGates() {
    return true;
  }

  /** As long as {@link PartitionsInSync} would wait for the same partitions. */
  @Override
  public Duration timeout() {
    return Duration.ofMinutes(10);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return new OfflinePartitions(
            brokers.queryHost(),
            brokers.endpoints(),
            partition ->
                partition.replicas().stream().anyMatch(ids::contains)
                    && partition.replicas().stream().noneMatch(brokers.unreachable()::contains),
            "no partition of the brokers " + ids + " is offline")
        .elect(nodeChanges);
  }
}
