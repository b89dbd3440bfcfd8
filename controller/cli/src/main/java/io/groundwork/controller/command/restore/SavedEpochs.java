package io.groundwork.controller.command.restore;

import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.command.backup.KafkaReader;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds where the leader epochs of a group's saved offsets end. After an unclean leader election, a
 * later epoch can begin before a saved offset, with messages that the group has never read. Kafka's
 * admin client cannot ask for that, so the in-sync replicas' checkpoints are read.
 */
record SavedEpochs(KafkaReader cluster, Group saved) {
  private static final int READ_MILLIS = 60_000;

  /** Returns the ends by partition. Aborts the run if no in-sync replica of one can be read. */
  Map<String, Long> ends(List<String> topics) {
    Map<Integer, Map<String, Long>> byBroker = epochsByInSyncBroker(topics);
    Map<String, Long> ends = new HashMap<>();
    StringBuilder failures = new StringBuilder();
    for (Broker broker : cluster.brokers().reachable()) {
      List<String> directories = new ArrayList<>(broker.settings().logDirs());
      directories.removeIf(broker.process().facts()::isUnreadable);
      var query =
          new RecoveryQuery.EpochEnds(
              directories, byBroker.getOrDefault(broker.id(), Map.of()), READ_MILLIS);
      var read = cluster.context().sessionPool().ask(broker.name(), query);
      if (read.isAnswered()) {
        read.answer().byPartition().forEach((name, end) -> ends.merge(name, end, Math::min));
      } else {
        failures.append("; ").append(broker.name()).append(": ").append(read.why());
      }
    }
    Set<String> unread = new TreeSet<>();
    byBroker.values().forEach(epochs -> unread.addAll(epochs.keySet()));
    unread.removeAll(ends.keySet());
    if (!unread.isEmpty()) {
      throw cluster
          .context()
          .refuse(
              null,
              cluster.refused(),
              "a truncation since the backup cannot be ruled out, because no in-sync replica of "
                  + Format.shortList(List.copyOf(unread))
                  + " can be read"
                  + failures,
              "Nothing was changed. Run the command again when their hosts answer, with an inventory that has their brokers and log_dirs.");
    }
    return ends;
  }

  private Map<Integer, Map<String, Long>> epochsByInSyncBroker(List<String> topics) {
    var query = new TopicQuery.Describe(cluster.brokers().servers(), topics, false, READ_MILLIS);
    Map<Integer, Map<String, Long>> byBroker = new HashMap<>();
    for (var topic : cluster.ask(query).byName().entrySet()) {
      List<TopicState.Partition> partitions = topic.getValue().partitions();
      for (var epoch : saved.leaderEpochs().getOrDefault(topic.getKey(), Map.of()).entrySet()) {
        if (epoch.getKey() < partitions.size()) {
          for (int id : partitions.get(epoch.getKey()).inSync()) {
            byBroker
                .computeIfAbsent(id, key -> new HashMap<>())
                .put(topic.getKey() + "-" + epoch.getKey(), epoch.getValue());
          }
        }
      }
    }
    return byBroker;
  }
}
