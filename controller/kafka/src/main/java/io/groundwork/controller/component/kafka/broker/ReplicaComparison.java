package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.HostAnswer.ReplicaEnd;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the replicas on the disks of one broker with those of the others, whether they run or
 * not.
 *
 * @param brokers with or without that broker
 * @param own its id
 */
public record ReplicaComparison(Brokers brokers, BrokerSet own, BrokerData data) {
  private static final int READ_MILLIS = 120_000;

  /** Reads the replicas of these partitions on a host; those that it lacks are left out. */
  static QueryResult<Map<String, ReplicaEnd>> read(
      Host host, Collection<?> partitions, NodeQueries nodeQueries) {
    List<String> names = partitions.stream().map(Object::toString).toList();
    return nodeQueries
        .ask(
            host.name(),
            new NodeQuery.ReplicaEnds(Broker.settings(host).logDirs(), names, READ_MILLIS))
        .map(HostAnswer.ReplicaEnds::byPartition);
  }

  /**
   * Checks whether the broker is in sync or has led last, and no broker that serves is in sync.
   * Kafka 4 elects the last leader, whatever it holds, when all eligible replicas return from a
   * crash.
   */
  public boolean mayLead(PartitionReplicas partition, AssignedPartitions state) {
    Integer last = state.lastLeaders().get(partition.toString());
    return (partition.inSync().stream().anyMatch(own::contains)
            || (last != null && own.contains(last)))
        && partition.inSync().stream()
            .noneMatch(id -> !own.contains(id) && state.registeredBrokers().contains(id));
  }

  /**
   * Returns the partitions that the broker may lead, although another one has committed messages
   * that it lacks. Kafka would delete them. A host that is away or has a dead disk is not compared.
   *
   * @throws UnreadableException also if this broker may have a backup, and another host does not
   *     say what it has
   */
  Set<String> outdated(AssignedPartitions state, NodeQueries nodeQueries)
      throws UnreadableException {
    List<PartitionReplicas> led =
        state.partitions().stream().filter(each -> mayLead(each, state)).toList();
    Map<String, List<ReplicaEnd>> others = new TreeMap<>();
    for (Broker other : brokers.all()) {
      var shared = led.stream().filter(each -> each.replicas().contains(other.id())).toList();
      if (!own.contains(other.id())
          && !shared.isEmpty()
          && !other.process().facts().equals(Facts.NONE)
          && other.settings().logDirs().stream().noneMatch(other.process().facts()::isUnreadable)) {
        var ends = read(other.host(), shared, nodeQueries);
        if (!ends.isAnswered() && mayHaveBackup(shared, nodeQueries)) {
          throw new UnreadableException(
              other.name()
                  + " may have newer messages of "
                  + LogDirectoryChange.some(shared)
                  + ", but its replicas cannot be read: "
                  + ends.why()
                  + "; to give them up, unmount its disk or switch it off");
        }
        ends.orElse(Map.of())
            .forEach(
                (name, end) -> others.computeIfAbsent(name, key -> new ArrayList<>()).add(end));
      }
    }
    Set<String> outdated = new TreeSet<>();
    if (others.isEmpty()) {
      return outdated;
    }
    read(data.host(), others.keySet(), nodeQueries)
        .orThrow(UnreadableException::new)
        .forEach((name, end) -> {
          if (others.getOrDefault(name, List.of()).stream()
              .anyMatch(other -> isAhead(other, end))) {
            outdated.add(name);
          }
        });
    if (!outdated.isEmpty()) {
      // Another in-sync replica may have started meanwhile, and taken new messages.
      AssignedPartitions now = readAgain(state, nodeQueries);
      outdated.retainAll(
          now.partitions().stream()
              .filter(each -> mayLead(each, now))
              .map(Object::toString)
              .collect(Collectors.toSet()));
    }
    return outdated;
  }

  /** Without an answer the former one holds: a failure must not undo what the disks have shown. */
  private AssignedPartitions readAgain(AssignedPartitions former, NodeQueries nodeQueries) {
    try {
      return PartitionAssignments.read(brokers, own, nodeQueries);
    } catch (UnreadableException e) {
      return former;
    }
  }

  /** An untouched broker must start beside a failing one, and an absent replica is lost anyway. */
  private boolean mayHaveBackup(List<PartitionReplicas> partitions, NodeQueries nodeQueries)
      throws UnreadableException {
    return data.state() != BrokerData.State.INTACT
        && partitions.stream().anyMatch(data.query(nodeQueries)::holds);
  }

  /** Returns the test whether the broker has a partition, with all that it is known to need. */
  public Predicate<PartitionReplicas> complete(AssignedPartitions state, NodeQueries nodeQueries)
      throws UnreadableException {
    PartitionDirectories there = data.query(nodeQueries);
    Set<String> outdated = outdated(state, nodeQueries);
    return each -> there.holds(each) && !outdated.contains(each.toString());
  }

  /** A former leader may have a longer log, but not a higher watermark. */
  private boolean isAhead(ReplicaEnd other, ReplicaEnd here) {
    long committed = Math.min(other.highWatermark(), other.end().offset());
    if (!isSameTopic(other, here)) {
      // The topic was created again: after this backup, or while the other broker was down.
      return committed > 0 && data.state() != BrokerData.State.INTACT;
    }
    return committed > here.end().offset() && other.end().compareTo(here.end()) > 0;
  }

  static boolean isSameTopic(ReplicaEnd one, ReplicaEnd other) {
    return one.topicId().isEmpty()
        || other.topicId().isEmpty()
        || one.topicId().equals(other.topicId());
  }
}
