package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.HostAnswer.ReplicaEnd;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets the newest surviving replica lead each partition whose last in-sync replica is lost.
 * Otherwise the rebuilt broker would lead it with an empty or outdated log, and the survivors would
 * delete theirs. After a shutdown, the broker that stopped last is the only one in sync, although
 * the others usually have every message.
 *
 * @param topics those whose loss was accepted by name
 */
record SurvivorsElected(KafkaMemberRecovery recovery, Facts facts, Set<String> topics)
    implements KafkaStep {
  private static final int QUERY_MILLIS = 30_000;
  private static final ReplicaEnd ABSENT = new ReplicaEnd(LogEnd.NONE, 0, "");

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
      List<PartitionMove> elections = elections(nodeChanges);
      return elections.isEmpty()
          ? new Verdict.Pass("no serving replica of a lost partition is newer than its leader's")
          : elect(elections, nodeChanges);
    } catch (UnreadableException e) {
      return new Verdict.NotYet(e.why());
    }
  }

  /** A partition that another broker has in sync waits for that broker, even if it is down. */
  private List<PartitionReplicas> lost(AssignedPartitions state, NodeQueries nodeQueries)
      throws UnreadableException {
    BrokerData data = new BrokerData(recovery.host(), facts);
    PartitionDirectories there = data.query(nodeQueries);
    Set<String> outdated =
        new ReplicaComparison(brokers(), recovery.ownIds(), data).outdated(state, nodeQueries);
    return state.partitions().stream()
        .filter(each -> topics.contains(each.topic()))
        .filter(each -> !there.holds(each) || outdated.contains(each.toString()))
        .filter(each -> each.inSync().stream().allMatch(recovery.ownIds()::contains))
        .filter(each -> each.replicas().stream().anyMatch(id -> isSurvivor(id, state)))
        .toList();
  }

  private boolean isSurvivor(int id, AssignedPartitions state) {
    return state.registeredBrokers().contains(id) && !recovery.ownIds().contains(id);
  }

  /** Returns the order of replicas for each partition that a survivor must lead. */
  private List<PartitionMove> elections(NodeQueries nodeQueries) throws UnreadableException {
    AssignedPartitions state = PartitionAssignments.read(brokers(), recovery.ownIds(), nodeQueries);
    List<PartitionReplicas> lost = lost(state, nodeQueries);
    if (lost.isEmpty()) {
      return List.of();
    }
    Map<Integer, QueryResult<Map<String, ReplicaEnd>>> disks = new HashMap<>();
    for (Broker other : brokers().all()) {
      var held = lost.stream().filter(each -> each.replicas().contains(other.id())).toList();
      if (isSurvivor(other.id(), state) && !held.isEmpty()) {
        disks.put(other.id(), ReplicaComparison.read(other.host(), held, nodeQueries));
      }
    }
    Map<String, ReplicaEnd> own =
        ReplicaComparison.read(recovery.host(), lost, nodeQueries)
            .orThrow(UnreadableException::new);
    List<PartitionMove> elections = new ArrayList<>();
    for (PartitionReplicas partition : lost) {
      ReplicaEnd here = own.getOrDefault(partition.toString(), ABSENT);
      List<Integer> survivors =
          partition.replicas().stream().filter(id -> isSurvivor(id, state)).toList();
      List<Integer> order = new ArrayList<>(partition.replicas());
      // Without a choice, the election needs no host that cannot be read.
      if (survivors.size() > 1 || !here.end().equals(LogEnd.NONE)) {
        List<ReplicaEnd> ends = ends(partition, survivors, disks);
        // Among equals the first one wins, so that the order changes only once.
        ReplicaEnd newest = Collections.max(ends, Comparator.comparing(ReplicaEnd::end));
        if (isNewer(here, newest)) {
          continue;
        }
        // Kafka elects the first running replica, whatever it holds.
        Collections.swap(
            order,
            order.indexOf(survivors.get(0)),
            order.indexOf(survivors.get(ends.indexOf(newest))));
      }
      elections.add(
          new PartitionMove(partition.topic(), partition.number(), partition.replicas(), order));
    }
    return elections;
  }

  private static List<ReplicaEnd> ends(
      PartitionReplicas partition,
      List<Integer> survivors,
      Map<Integer, QueryResult<Map<String, ReplicaEnd>>> disks)
      throws UnreadableException {
    List<ReplicaEnd> ends = new ArrayList<>();
    for (int id : survivors) {
      ends.add(
          disks
              .getOrDefault(id, QueryResult.unanswered("the inventory lacks it", true))
              .orThrow(
                  why ->
                      new UnreadableException(
                          "broker "
                              + id
                              + " may have the newest replica of "
                              + partition
                              + ", but its disks cannot be read: "
                              + why))
              .getOrDefault(partition.toString(), ABSENT));
    }
    return ends;
  }

  /** A backup may have more than a replica that fell behind long ago. */
  private static boolean isNewer(ReplicaEnd own, ReplicaEnd survivor) {
    return ReplicaComparison.isSameTopic(own, survivor) && own.end().compareTo(survivor.end()) > 0;
  }

  private Verdict elect(List<PartitionMove> all, NodeChanges nodeChanges) {
    Map<String, String> endpoints = brokers().endpoints();
    List<PartitionMove> reordered =
        all.stream().filter(each -> !each.to().equals(each.from())).toList();
    NodeQuery<Answer.Text> next =
        reordered.isEmpty()
            ? new KafkaQuery.ElectSurvivors(endpoints, all, QUERY_MILLIS)
            : new KafkaQuery.Reassign(endpoints, reordered, QUERY_MILLIS);
    List<String> names = all.stream().map(each -> each.topic() + "-" + each.number()).toList();
    return Verdict.of(
        nodeChanges.change(brokers().queryHost(), next),
        done ->
            new Verdict.NotYet("offline: " + LogDirectoryChange.some(names) + "; " + done.text()));
  }
}
