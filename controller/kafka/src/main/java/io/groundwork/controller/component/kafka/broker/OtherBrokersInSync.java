package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.LaggingReplicas;
import io.groundwork.controller.component.kafka.partitions.PartitionStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Passes when all other brokers are registered and all of their replicas are in sync. Ignores
 * partitions that only the recovering broker has in sync, because only it can restore them.
 */
record OtherBrokersInSync(KafkaMemberRecovery recovery) implements MetadataGate {
  @Override
  public Brokers brokers() {
    return recovery.others();
  }

  @Override
  public String name() {
    return "in sync without " + recovery.host().name();
  }

  /** Allows for short delays, not for a repair. */
  @Override
  public Duration timeout() {
    return Duration.ofSeconds(20);
  }

  @Override
  public List<StallCause> stallCauses(NodeQueries nodeQueries) {
    return new LaggingReplicas(brokers(), nodeQueries).causes(recovery.ownIds()::contains);
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    PartitionStatus partitionStatus =
        PartitionStatus.read(brokers(), recovery.ownIds(), nodeQueries);
    for (Broker broker : brokers().all()) {
      if (!partitionStatus.isRegistered(broker.id())) {
        return new Verdict.NotYet(
            "broker " + broker.id() + ", " + broker.name() + ", is not registered");
      }
    }
    Predicate<PartitionHealth> behind =
        partitionHealth ->
            !PartitionStatus.hasNoOtherInSyncReplica(partitionHealth)
                && !partitionHealth.isRemainderInSync();
    int count = partitionStatus.count(behind);
    return count == 0
        ? new Verdict.Pass(
            "other brokers: " + brokers().all().size() + ", all of their replicas in sync")
        : new Verdict.NotYet(
            count
                + " of "
                + partitionStatus.all()
                + " partitions have out-of-sync replicas on other brokers: "
                + partitionStatus.examples(behind));
  }
}
