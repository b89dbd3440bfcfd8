package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.broker.ReplicaComparison;
import io.groundwork.controller.component.kafka.broker.SurvivorElection;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The partitions whose in-sync replicas are all lost: each is on a machine that is gone, or absent
 * or outdated on the disks of its stopped broker. A partition that a stopped broker still has in
 * full waits for it.
 *
 * @param brokers those that do not run count as unreachable
 */
public record LostPartitions(
    PlanContext hosts, Brokers brokers, AssignedPartitions state, List<PartitionReplicas> all) {

  public static LostPartitions read(PlanContext hosts, Brokers brokers, NodeQueries nodeQueries)
      throws UnreadableException {
    AssignedPartitions state =
        PartitionAssignments.read(brokers, brokers.unreachable(), nodeQueries);
    List<PartitionReplicas> lost = new ArrayList<>(state.partitions());
    lost.removeIf(each ->
        each.inSync().isEmpty()
            || !each.inSync().stream().allMatch(brokers.unreachable()::contains));
    for (int id : brokers.unreachable().ids()) {
      Host host = brokers.withId(id).host();
      if (!hosts.isUnreachable(host) && lost.stream().anyMatch(p -> p.inSync().contains(id))) {
        lost.removeIf(
            replicas(brokers, id)
                .complete(state, nodeQueries)
                .and(each -> each.inSync().contains(id)));
      }
    }
    return new LostPartitions(hosts, brokers, state, lost);
  }

  private static ReplicaComparison replicas(Brokers brokers, int id) {
    return new ReplicaComparison(
        brokers, new BrokerSet(List.of(id), false), BrokerData.of(brokers.withId(id)));
  }

  public Set<String> topics() {
    return topics(all);
  }

  private static Set<String> topics(List<PartitionReplicas> partitions) {
    return partitions.stream()
        .map(PartitionReplicas::topic)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns those partitions for which a serving broker is among the given ones. */
  public LostPartitions servedBy(Map<String, Set<Integer>> brokersByPartition) {
    return new LostPartitions(
        hosts,
        brokers,
        state,
        all.stream()
            .filter(
                each -> isAnyServing(brokersByPartition.getOrDefault(each.toString(), Set.of())))
            .toList());
  }

  private boolean isAnyServing(Collection<Integer> ids) {
    return ids.stream()
        .anyMatch(
            id -> state.registeredBrokers().contains(id) && !brokers.unreachable().contains(id));
  }

  /** Returns the topics that a stopped broker could lead without their data if it started now. */
  public Set<String> endangeredBy(Host host, NodeQueries nodeQueries) throws UnreadableException {
    ReplicaComparison replicas = replicas(brokers, brokers.brokerOn(host.name()).id());
    return topics(
        state.partitions().stream()
            .filter(each -> replicas.mayLead(each, state))
            .filter(replicas.complete(state, nodeQueries).negate())
            .toList());
  }

  private SurvivorElection election() {
    return new SurvivorElection(brokers, brokers.unreachable(), state);
  }

  /** Returns the topics with a partition of which every replica is on a machine that is gone. */
  public Set<String> topicsWithoutReplica() {
    return topics(
        all.stream()
            .filter(each ->
                each.replicas().stream()
                    .allMatch(id ->
                        brokers.unreachable().contains(id)
                            && hosts.isUnreachable(brokers.withId(id).host())))
            .toList());
  }

  /** Returns a host whose stopped broker has a newer replica, and can start without leading it. */
  public Optional<String> stoppedSurvivor(NodeQueries nodeQueries) throws UnreadableException {
    for (Broker broker : stopped()) {
      var behind =
          all.stream()
              .filter(each ->
                  each.replicas().contains(broker.id()) && !each.inSync().contains(broker.id()))
              .toList();
      if (!election().newerOn(broker, behind, nodeQueries).isEmpty()) {
        return Optional.of(broker.name());
      }
    }
    return Optional.empty();
  }

  private List<Broker> stopped() {
    return brokers.unreachable().ids().stream()
        .map(brokers::withId)
        .filter(each -> !hosts.isUnreachable(each.host()))
        .toList();
  }

  /** Says for each partition what is left of it. */
  public List<String> describe(NodeQueries nodeQueries) throws UnreadableException {
    return election().describe(all, nodeQueries);
  }

  /** Returns the step that lets the newest surviving replica of each of these partitions lead. */
  public Step electionStep() {
    return new Election(this);
  }

  private record Election(LostPartitions accepted) implements KafkaStep {
    @Override
    public Brokers brokers() {
      return accepted.brokers();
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
        LostPartitions now = read(accepted.hosts(), brokers(), nodeChanges);
        Set<String> names =
            accepted.all().stream().map(String::valueOf).collect(Collectors.toSet());
        List<PartitionReplicas> left = new ArrayList<>(now.all());
        left.removeIf(each -> !names.contains(each.toString()));
        for (Broker broker : now.stopped()) {
          // An outdated in-sync replica that is still the newest leads when its broker starts.
          var own = left.stream().filter(each -> each.inSync().contains(broker.id())).toList();
          left.removeAll(Set.copyOf(now.election().newerOn(broker, own, nodeChanges)));
        }
        return now.election().run(left, Map.of(), nodeChanges);
      } catch (UnreadableException e) {
        return new Verdict.NotYet(e.why());
      }
    }
  }
}
