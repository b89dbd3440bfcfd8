package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.HostAnswer.ReplicaEnd;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets the newest surviving replica lead each partition whose in-sync replicas are lost or down.
 * Otherwise the rebuilt broker would lead it with an empty or outdated log, and the survivors would
 * delete theirs. After a shutdown, the broker that stopped last is the only one in sync, although
 * the others usually have every message.
 *
 * @param topics those whose loss was accepted by name
 */
record SurvivorsElected(KafkaMemberRecovery recovery, Facts facts, Set<String> topics)
    implements KafkaStep {
  @Override
  public Brokers brokers() {
    return recovery.others();
  }

  @Override
  public String name() {
    return "newest surviving replicas lead";
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(2);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    try {
      AssignedPartitions state =
          PartitionAssignments.read(brokers(), recovery.ownIds(), nodeChanges);
      List<PartitionReplicas> lost = lost(state, nodeChanges);
      Map<String, ReplicaEnd> own =
          lost.isEmpty()
              ? Map.of()
              : ReplicaComparison.read(recovery.host(), lost, nodeChanges)
                  .orThrow(UnreadableException::new);
      return new SurvivorElection(brokers(), recovery.ownIds(), state).run(lost, own, nodeChanges);
    } catch (UnreadableException e) {
      return new Verdict.NotYet(e.why());
    }
  }

  private List<PartitionReplicas> lost(AssignedPartitions state, NodeQueries nodeQueries)
      throws UnreadableException {
    BrokerData data = new BrokerData(recovery.host(), facts);
    var replicas = new ReplicaComparison(brokers(), recovery.ownIds(), data);
    return state.partitions().stream()
        .filter(each -> topics.contains(each.topic()))
        .filter(replicas.complete(state, nodeQueries).negate())
        .filter(each ->
            each.inSync().stream().allMatch(recovery.ownIds()::contains)
                || (replicas.mayLead(each, state) && !waitsForOthers(each, state)))
        .toList();
  }

  /**
   * Checks whether Kafka 4 keeps the partition for its other eligible replicas, which are down. A
   * broker that returns with an empty directory can lead only as the last leader.
   */
  private boolean waitsForOthers(PartitionReplicas partition, AssignedPartitions state) {
    Integer last = state.lastLeaders().get(partition.toString());
    return !PartitionDirectories.unmarked(recovery.host(), facts).isEmpty()
        && (last == null || !recovery.ownIds().contains(last));
  }
}
