package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Passes when the partitions of a recovering broker have a serving in-sync replica, or no stopped
 * broker could give them one. Whether the rest are on its own disks, or must be given up by name,
 * is decided afterwards.
 */
record SurvivorsServe(KafkaMemberRecovery recovery) implements MetadataGate {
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
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    Answer.AssignedPartitions state =
        PartitionAssignments.read(brokers(), recovery.ownIds(), nodeQueries);
    List<Integer> serving =
        state.registeredBrokers().stream().filter(id -> !recovery.ownIds().contains(id)).toList();
    var offline =
        state.partitions().stream()
            .filter(each -> Collections.disjoint(each.inSync(), serving))
            .toList();
    for (Broker other : brokers().reachable()) {
      var held = offline.stream().filter(each -> each.replicas().contains(other.id())).toList();
      boolean mayBeElected =
          held.stream()
              .anyMatch(each -> each.inSync().stream().allMatch(recovery.ownIds()::contains));
      boolean isNeeded = (!held.isEmpty() && canStart(other)) || (mayBeElected && lacksDisk(other));
      if (isNeeded && !serving.contains(other.id())) {
        return new Verdict.NotYet(
            "broker "
                + other.id()
                + ", "
                + other.name()
                + ", is not registered, and may have the newest messages of "
                + LogDirectoryChange.some(held));
      }
    }
    return new Verdict.Pass(
        (state.partitions().size() - offline.size())
            + " of its "
            + state.partitions().size()
            + " partitions have an in-sync replica on a serving broker");
  }

  /** Two brokers that both need a rebuild must not wait for each other. */
  private static boolean canStart(Broker broker) {
    return broker.process().launch() != null && StoppedBrokers.isWhole(broker);
  }

  /** A disk that is only not mounted may have the best surviving replica. */
  private static boolean lacksDisk(Broker broker) {
    HostData data = HostData.of(broker.process().facts());
    return broker.settings().logDirs().stream()
        .flatMap(path -> data.entry(path).stream())
        .filter(RecordedDirectory::isOnSeparateDisk)
        .anyMatch(entry ->
            data.state(entry.path()).stream()
                .anyMatch(
                    now -> !now.fileSystem().mountPoint().equals(entry.fileSystem().mountPoint())));
  }
}
