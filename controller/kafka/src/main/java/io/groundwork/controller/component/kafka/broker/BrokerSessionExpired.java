package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionStatus;
import java.time.Duration;
import java.util.List;

/**
 * Passes when the cluster has registered that a broker is gone. Its registration ends with its
 * ZooKeeper session, some seconds after the machine stopped. Until then the broker cannot rejoin,
 * and partitions may count it as in sync although its disk is empty.
 */
record BrokerSessionExpired(KafkaMemberRecovery recovery) implements MetadataGate {

  @Override
  public Brokers brokers() {
    return recovery.others();
  }

  @Override
  public String name() {
    return "the old broker is gone";
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    return evaluate(PartitionStatus.read(brokers(), recovery.ownIds(), nodeQueries));
  }

  /** A session expires after 18 s, unless the properties set a longer timeout. */
  @Override
  public Duration timeout() {
    return Duration.ofSeconds(90);
  }

  /**
   * A broker that runs with ZooKeeper and is led by controllers lists all brokers that these have
   * ever known. Only the ISRs then show that one is gone.
   */
  private boolean listsDeadBrokers() {
    return brokers().metadataStore().needsBroker()
        && brokers().all().stream()
            .anyMatch(broker -> broker.process().stage() == MetadataStage.BRIDGED);
  }

  private Verdict evaluate(PartitionStatus partitionStatus) {
    List<Integer> registered =
        partitionStatus.counted().registeredBrokers().stream()
            .filter(recovery.ownIds()::contains)
            .toList();
    if (!registered.isEmpty() && !listsDeadBrokers()) {
      return new Verdict.NotYet(
          "broker "
              + registered
              + " is still registered: it is running, or its session has not expired");
    }
    int counted =
        partitionStatus.count(partitionHealth ->
            !PartitionStatus.hasNoOtherInSyncReplica(partitionHealth)
                && partitionHealth.remainingInSync() < partitionHealth.inSync());
    return counted == 0
        ? new Verdict.Pass(
            (registered.isEmpty() ? "not registered, and " : "") + "in no ISR with other brokers")
        : new Verdict.NotYet("partitions that still have it in their ISR: " + counted);
  }
}
