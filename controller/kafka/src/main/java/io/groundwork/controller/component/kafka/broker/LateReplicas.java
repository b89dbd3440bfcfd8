package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StopCheck;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the partitions that Kafka has created in a dropped log directory after the last gate. It
 * prefers the directory with the fewest partitions, which is the emptied one, until the broker has
 * stopped.
 *
 * @param known the entries of the dropped directories before {@link BrokerDataPresent} was checked
 */
record LateReplicas(Brokers brokers, Broker broker, Set<String> known) implements StopCheck {
  /** Reads the dropped directories. Empty if there is none, or if their disks are dead. */
  static Optional<StopCheck> begin(Brokers brokers, Broker broker, NodeQueries nodeQueries) {
    List<String> dropped = broker.logDirectories().dropped();
    if (dropped.isEmpty()) {
      return Optional.empty();
    }
    try {
      PartitionDirectories there = PartitionDirectories.query(broker.host(), dropped, nodeQueries);
      return there.unmarked().containsAll(dropped)
          ? Optional.empty()
          : Optional.of(new LateReplicas(brokers, broker, there.names()));
    } catch (UnreadableException e) {
      // Kafka cannot create partitions on a disk that cannot be read.
      return Optional.empty();
    }
  }

  @Override
  public String unit() {
    return Broker.UNIT;
  }

  @Override
  public Optional<Finding> refusal(NodeQueries nodeQueries) {
    List<String> dropped = broker.logDirectories().dropped();
    Set<String> late = new TreeSet<>();
    try {
      late.addAll(PartitionDirectories.query(broker.host(), dropped, nodeQueries).names());
    } catch (UnreadableException e) {
      return Optional.of(finding("and " + e.why()));
    }
    late.removeIf(name -> known.contains(name) || !LogDirectoryChange.isPartition(name));
    if (!late.isEmpty()) {
      late.removeAll(inSyncElsewhere(nodeQueries));
    }
    return late.isEmpty()
        ? Optional.empty()
        : Optional.of(
            finding("but Kafka has just created " + LogDirectoryChange.some(late) + " there"));
  }

  /** Returns none if the cluster does not answer, as when this is its only broker. */
  private Set<String> inSyncElsewhere(NodeQueries nodeQueries) {
    try {
      AssignedPartitions state =
          PartitionAssignments.read(
              brokers, new BrokerSet(List.of(broker.id()), false), nodeQueries);
      return state.partitions().stream()
          .filter(each ->
              each.inSync().stream()
                  .anyMatch(id -> id != broker.id() && state.registeredBrokers().contains(id)))
          .map(Object::toString)
          .collect(Collectors.toSet());
    } catch (UnreadableException e) {
      return Set.of();
    }
  }

  private Finding finding(String content) {
    return broker
        .logDirectories()
        .droppedData(
            content,
            "a partition that no other broker has would start empty",
            "Nothing is lost. Run install again, which moves new partitions, too.");
  }
}
