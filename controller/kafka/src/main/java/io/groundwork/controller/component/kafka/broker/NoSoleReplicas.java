package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionStatus;
import io.groundwork.controller.component.kafka.partitions.TopicList;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import java.time.Duration;
import java.util.List;

/**
 * Passes when every partition has an in-sync replica on a broker other than the one to remove.
 * Partitions without one are lost with it.
 */
record NoSoleReplicas(KafkaMemberRecovery recovery) implements MetadataGate {
  private static final int SHOWN = 20;

  @Override
  public Brokers brokers() {
    return recovery.others();
  }

  @Override
  public String name() {
    return "nothing lost with " + recovery.host().name();
  }

  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }

  /** Empty, because a diagnosis of other brokers does not help. */
  @Override
  public List<Suspect> suspects() {
    return List.of();
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    PartitionStatus partitionStatus =
        PartitionStatus.read(brokers(), recovery.ownIds(), nodeQueries);
    TopicList topics = partitionStatus.topics(PartitionStatus::hasNoOtherInSyncReplica);
    if (topics.isEmpty()) {
      return new Verdict.Pass("every partition has an in-sync replica on another broker");
    }
    String host = recovery.host().name();
    return Verdict.Never.advising(
        "no other broker has all data of "
            + topics.examples(SHOWN)
            + (topics.isCut(SHOWN) ? " (" + topics.count() + " topics)" : "")
            + ": "
            + partitionStatus.examples(PartitionStatus::hasNoOtherInSyncReplica)
            + ". This data is lost with the disk. Recover the disk if you can; only rebuild gives topics up, with --lose",
        Advice.when(
            Premise.LOSS_ACCEPTED,
            HostTask.REPLACE_MACHINE.on(host),
            AdviceStep.run("rebuild", "--host", host),
            AdviceStep.run("remove", "--host", host)));
  }
}
