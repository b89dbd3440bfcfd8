package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.data.DataEvidence;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.data.StoredReplicas;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.NodeQueries;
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
    /** It lacks something that its own checkpoints list, or a checkpoint. */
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
    if (!incomplete().isEmpty()) {
      return State.INCOMPLETE;
    }
    return isGuardClosed() || change.process().launch() == null ? State.RESTORED : State.INTACT;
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
      FileFact stored = facts.files().get(DataEvidence.replicas(directory));
      if (stored != null) {
        stored.entries().stream().filter(LogDirectoryChange::isPartition).forEach(moved::add);
        lacking.put(directory, new ArrayList<>(stored.content().lines().toList()));
      }
    }
    DataRecord record = HostData.of(facts).record();
    lacking.forEach(
        (directory, names) -> {
          names.removeAll(moved);
          // Kafka creates the checkpoint at its first start with a directory.
          if (record
              .entry(directory)
              .filter(each -> each.isInUse() && !each.awaitsFiles())
              .isEmpty()) {
            names.remove(StoredReplicas.CHECKPOINT);
          }
        });
    lacking.values().removeIf(List::isEmpty);
    return lacking;
  }

  public Set<String> incompleteNames() {
    return incomplete().values().stream()
        .flatMap(List::stream)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Reads the log directories now. A partition that is cut short counts as absent. */
  public PartitionDirectories query(NodeQueries nodeQueries) throws UnreadableException {
    PartitionDirectories there = PartitionDirectories.query(host, nodeQueries);
    Set<String> whole = new HashSet<>(there.names());
    whole.removeAll(incompleteNames());
    return new PartitionDirectories(there.unmarked(), whole);
  }
}
