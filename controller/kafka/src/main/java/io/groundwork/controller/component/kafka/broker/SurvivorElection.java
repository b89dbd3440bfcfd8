package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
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
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the replicas that serving brokers have of lost partitions, by leader epoch and then by
 * offset, and has the newest elected.
 *
 * @param lostBrokers those whose replicas do not count as survivors
 */
public record SurvivorElection(Brokers brokers, BrokerSet lostBrokers, AssignedPartitions state) {
  private static final int QUERY_MILLIS = 30_000;
  private static final ReplicaEnd ABSENT = new ReplicaEnd(LogEnd.NONE, 0, "");

  /**
   * Takes the next step towards the elections, and passes when none is left.
   *
   * @param remains what a lost broker still has, by partition; a newer one prevents the election
   */
  public Verdict run(
      List<PartitionReplicas> lost, Map<String, ReplicaEnd> remains, NodeChanges nodeChanges)
      throws UnreadableException {
    List<PartitionMove> elections = elections(lost, remains, nodeChanges);
    return elections.isEmpty()
        ? new Verdict.Pass("no serving replica of a lost partition is newer than its leader's")
        : elect(elections, nodeChanges);
  }

  /** Says for each partition which replica would lead, and where it ends. */
  public List<String> describe(List<PartitionReplicas> lost, NodeQueries nodeQueries)
      throws UnreadableException {
    var disks = read(lost, nodeQueries);
    List<String> lines = new ArrayList<>();
    for (PartitionReplicas partition : lost) {
      List<Integer> survivors = survivors(partition);
      List<LogEnd> ends = ends(partition, survivors, disks).stream().map(ReplicaEnd::end).toList();
      LogEnd end = ends.isEmpty() ? null : Collections.max(ends);
      lines.add(
          end == null
              ? partition + ": no serving broker has a replica"
              : "%s: broker %d has the newest replica, and messages from offset %d on are lost"
                  .formatted(partition, survivors.get(ends.indexOf(end)), end.offset()));
    }
    return lines;
  }

  /** Returns the partitions of which a stopped broker has more than every serving one. */
  public List<PartitionReplicas> newerOn(
      Broker stopped, List<PartitionReplicas> lost, NodeQueries nodeQueries)
      throws UnreadableException {
    List<PartitionReplicas> newer = new ArrayList<>();
    if (lost.isEmpty()) {
      return newer;
    }
    Map<String, ReplicaEnd> own =
        ReplicaComparison.read(stopped.host(), lost, nodeQueries).orThrow(UnreadableException::new);
    var held = lost.stream().filter(each -> own.containsKey(each.toString())).toList();
    var disks = read(held, nodeQueries);
    for (PartitionReplicas partition : held) {
      ReplicaEnd here = own.getOrDefault(partition.toString(), ABSENT);
      if (ends(partition, survivors(partition), disks).stream()
          .allMatch(end -> isNewer(here, end))) {
        newer.add(partition);
      }
    }
    return newer;
  }

  private List<Integer> survivors(PartitionReplicas partition) {
    return partition.replicas().stream()
        .filter(id -> state.registeredBrokers().contains(id) && !lostBrokers.contains(id))
        .toList();
  }

  private Map<Integer, QueryResult<Map<String, ReplicaEnd>>> read(
      List<PartitionReplicas> lost, NodeQueries nodeQueries) {
    Map<Integer, QueryResult<Map<String, ReplicaEnd>>> disks = new HashMap<>();
    for (Broker other : brokers.all()) {
      var held = lost.stream().filter(each -> survivors(each).contains(other.id())).toList();
      if (!held.isEmpty()) {
        disks.put(other.id(), ReplicaComparison.read(other.host(), held, nodeQueries));
      }
    }
    return disks;
  }

  /** Returns the order of replicas for each partition that a survivor must lead. */
  private List<PartitionMove> elections(
      List<PartitionReplicas> lost, Map<String, ReplicaEnd> remains, NodeQueries nodeQueries)
      throws UnreadableException {
    var disks = read(lost, nodeQueries);
    List<PartitionMove> elections = new ArrayList<>();
    for (PartitionReplicas partition : lost) {
      ReplicaEnd here = remains.getOrDefault(partition.toString(), ABSENT);
      List<Integer> survivors = survivors(partition);
      if (survivors.isEmpty()) {
        continue;
      }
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
              .orThrow(why ->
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
    Map<String, String> endpoints = brokers.endpoints();
    List<PartitionMove> reordered =
        all.stream().filter(each -> !each.to().equals(each.from())).toList();
    NodeQuery<Answer.Text> next =
        reordered.isEmpty()
            ? new KafkaQuery.ElectSurvivors(endpoints, all, QUERY_MILLIS)
            : new KafkaQuery.Reassign(endpoints, reordered, QUERY_MILLIS);
    List<String> names = all.stream().map(each -> each.topic() + "-" + each.number()).toList();
    return Verdict.of(
        nodeChanges.change(brokers.queryHost(), next),
        done ->
            new Verdict.NotYet("offline: " + LogDirectoryChange.some(names) + "; " + done.text()));
  }
}
