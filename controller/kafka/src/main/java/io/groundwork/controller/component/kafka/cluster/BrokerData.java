package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.data.CheckpointTimes;
import io.groundwork.agent.data.StoredReplicas;
import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What a broker's host alone shows about its partitions, according to the facts. */
public record BrokerData(Host host, Facts facts) {
  /** How far the data can be trusted without asking the cluster. */
  public enum State {
    /** Nothing has happened to it. */
    INTACT,
    /** It was missing, has moved, or has got a new system; it agrees with its own checkpoints. */
    RESTORED,
    /** It lacks a checkpoint, something that one lists, or what it had at its last stop. */
    INCOMPLETE,
    /** A directory has no meta.properties. */
    BARE
  }

  public static BrokerData of(Broker broker) {
    return new BrokerData(broker.host(), broker.process().facts());
  }

  public State state() {
    LogDirectoryChange change = LogDirectoryChange.of(host, facts);
    if (change.lacksData()) {
      return State.BARE;
    }
    if (!lacking().isEmpty()) {
      return State.INCOMPLETE;
    }
    return isGuardClosed() || change.process().launch() == null ? State.RESTORED : State.INTACT;
  }

  public boolean isOutdated() {
    return state() == State.INCOMPLETE;
  }

  public boolean isGuardClosed() {
    return HostData.of(facts).isGuardClosed(Broker.UNIT);
  }

  /** Returns the partitions and checkpoints that are absent or cut short, by log directory. */
  public Map<String, List<String>> incomplete() {
    Map<String, List<String>> lacking = new TreeMap<>();
    if (RunningProcess.ofBroker(facts).isListening()) {
      return lacking;
    }
    Set<String> moved = new HashSet<>();
    for (String directory : Broker.settings(host).logDirs()) {
      StoredReplicas stored =
          facts
              .find(new FactRequest.ReplicasOnDisk(directory))
              .map(Fact.Replicas::stored)
              .orElse(null);
      if (stored != null) {
        stored.unlisted().stream().filter(LogDirectoryChange::isPartition).forEach(moved::add);
        lacking.put(directory, new ArrayList<>(stored.incomplete()));
      }
    }
    HostData recorded = HostData.of(facts);
    lacking.forEach((directory, names) -> {
      names.removeAll(moved);
      // Kafka creates the checkpoint at its first start with a directory.
      if (!recorded.hasBeenFilled(directory)) {
        names.remove(StoredReplicas.CHECKPOINT);
      }
    });
    lacking.values().removeIf(List::isEmpty);
    return lacking;
  }

  /** Adds the partitions that are shorter than at the broker's last stop, as in an old backup. */
  public Map<String, List<String>> lacking() {
    Map<String, List<String>> lacking = incomplete();
    if (RunningProcess.ofBroker(facts).isListening()) {
      return lacking;
    }
    for (String directory : Broker.settings(host).logDirs()) {
      List<String> names =
          facts
              .find(new FactRequest.OutdatedReplicas(directory))
              .map(Fact.Names::names)
              .orElse(List.of());
      if (!names.isEmpty()) {
        lacking.computeIfAbsent(directory, key -> new ArrayList<>()).addAll(names);
      }
    }
    return lacking;
  }

  /** Warns of the log directories that are older than a crash. What they lack is not known. */
  public List<Finding> olderThanCrash() {
    return lacking().entrySet().stream()
        .filter(each -> each.getValue().contains(CheckpointTimes.CHECKPOINT))
        .map(each ->
            Finding.warning(
                host.name(),
                KafkaChecklist.DATA_OUTDATED,
                each.getKey() + " was last written long before its machine crashed",
                "if it is a backup, it lacks the later messages, and only those that another broker has come back",
                "If you have a newer copy, restore that before the broker starts."))
        .toList();
  }

  public Set<String> lackingNames() {
    return lacking().values().stream()
        .flatMap(List::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Reads the log directories now. A partition that is cut short or outdated counts as absent. */
  public PartitionDirectories query(NodeQueries nodeQueries) throws UnreadableException {
    PartitionDirectories there = PartitionDirectories.query(host, nodeQueries);
    Set<String> whole = new HashSet<>(there.names());
    whole.removeAll(lackingNames());
    return new PartitionDirectories(there.unmarked(), whole);
  }
}
