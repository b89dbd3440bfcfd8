package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.data.CheckpointTimes;
import io.groundwork.agent.query.RecoveryAnswer.KafkaState;
import io.groundwork.agent.query.RecoveryAnswer.KnownPartition;
import io.groundwork.agent.query.RecoveryAnswer.StoredReplica;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds what the brokers' disks have that a copy of the metadata does not know. Under such a copy,
 * Kafka would drop topics, truncate acknowledged messages, and take new ones for duplicates.
 *
 * @param proofs show that the copy is older than the brokers' data
 * @param doubts by topic. They may have another cause, such as a directory that was left behind
 * @param withoutInSync the partitions that none of their in-sync replicas has any more
 * @param inSyncOn by partition, the ids of its in-sync replicas that have all committed messages
 */
public record NewerPartitions(
    List<String> proofs,
    Map<String, String> doubts,
    Set<String> withoutInSync,
    Map<String, Set<Integer>> inSyncOn) {
  private static final int READ_MILLIS = 300_000;

  public boolean isEmpty() {
    return proofs.isEmpty() && doubts.isEmpty();
  }

  /** Compares one of the survey's copies with the disks of the brokers that answer. */
  public static NewerPartitions find(
      QuorumSurvey survey, SurvivingCopy chosen, PlanContext hosts, NodeQueries nodeQueries)
      throws UnreadableException {
    NewerPartitions found =
        new NewerPartitions(new ArrayList<>(), new TreeMap<>(), new TreeSet<>(), new HashMap<>());
    MetadataStage stage = MigrationState.wanted(hosts.inventory());
    // While the controllers lead, ZooKeeper may lag behind: they bring it up to date.
    boolean isRetired =
        survey.quorum().name().equals(ZooKeeper.NAME)
            && (!stage.usesZooKeeper()
                || (stage.hasControllers() && chosen.copy().kafka().followsControllers()));
    if (isRetired || hosts.hostsWith(Broker.NAME).isEmpty()) {
      return found;
    }
    List<Broker> brokers =
        Brokers.of(hosts)
            .orElseThrow(() -> new UnreadableException("the inventory lacks the id of a broker"))
            .all()
            .stream()
            .filter(each -> !hosts.isUnreachable(each.host()))
            .toList();
    KafkaState known =
        UnreadableException.expect(
                nodeQueries.ask(chosen.holder().name(), survey.quorum().query(chosen.holder())))
            .kafka();
    // Running brokers go on writing. So all high watermarks are read before any end of a log.
    Map<String, Long> committed = new HashMap<>();
    for (Broker broker : brokers) {
      Set<String> formerTopics = formerTopics(survey, chosen, broker);
      read(broker, nodeQueries)
          .forEach((name, replica) -> {
            KnownPartition partition = known.partitions().get(name);
            if (partition != null && isSame(partition, replica)) {
              committed.merge(name, committed(replica), Math::max);
              found.compare(broker, name, replica, partition, known.nextProducerId());
            } else if (!formerTopics.contains(replica.log().topicId())) {
              found.doubt(name, broker.name() + " has " + name + ", which the copy lacks");
            }
          });
    }
    found.withoutInSync.addAll(known.partitions().keySet());
    found.withoutInSync.removeIf(
        name -> Objects.requireNonNull(known.partitions().get(name)).inSync().isEmpty());
    for (Broker broker : brokers) {
      found.compareInSync(broker, read(broker, nodeQueries), known, committed);
    }
    return found;
  }

  private void compareInSync(
      Broker broker,
      Map<String, StoredReplica> replicas,
      KafkaState known,
      Map<String, Long> committed) {
    Set<String> lacking = BrokerData.of(broker).lackingNames();
    replicas.forEach((name, replica) -> {
      KnownPartition partition = known.partitions().get(name);
      if (partition == null
          || !isSame(partition, replica)
          || !partition.inSync().contains(broker.id())) {
        return;
      }
      boolean isShort = replica.log().end().offset() < committed.getOrDefault(name, 0L);
      if (lacking.contains(name) || (isShort && lacking.contains(CheckpointTimes.CHECKPOINT))) {
        return; // The replica is outdated, not the copy.
      }
      withoutInSync.remove(name);
      if (isShort) {
        doubt(
            name,
            "the copy counts %s as in sync for %s, but it lacks committed messages"
                .formatted(broker.name(), name));
      } else {
        inSyncOn.computeIfAbsent(name, key -> new TreeSet<>()).add(broker.id());
      }
    });
  }

  /** Leaves out dead disks, from which Kafka serves nothing either. */
  private static Map<String, StoredReplica> read(Broker broker, NodeQueries nodeQueries)
      throws UnreadableException {
    List<String> directories = new ArrayList<>(broker.settings().logDirs());
    directories.removeIf(broker.process().facts()::isUnreadable);
    return nodeQueries
        .ask(broker.name(), new RecoveryQuery.Replicas(directories, READ_MILLIS))
        .orThrow(why -> new UnreadableException("the disks of " + broker.name() + ": " + why))
        .byPartition();
  }

  /** A topic that only a broker's own, older copy has was deleted while that broker was down. */
  private static Set<String> formerTopics(
      QuorumSurvey survey, SurvivingCopy chosen, Broker broker) {
    return survey.copies().stream()
        .filter(each -> each.holder().unit().equals(Broker.UNIT))
        .filter(each -> each.holder().id() == broker.id() && each.end().compareTo(chosen.end()) < 0)
        .flatMap(each -> each.topicIds().stream())
        .filter(id -> !chosen.topicIds().contains(id))
        .collect(Collectors.toSet());
  }

  private static boolean isSame(KnownPartition partition, StoredReplica replica) {
    String id = replica.log().topicId();
    return id.isEmpty() || partition.topicId().isEmpty() || id.equals(partition.topicId());
  }

  private static long committed(StoredReplica replica) {
    return Math.min(replica.log().highWatermark(), replica.log().end().offset());
  }

  private void compare(
      Broker broker, String name, StoredReplica replica, KnownPartition known, long nextProducer) {
    String has = broker.name() + " has " + name;
    if (replica.leaderEpoch() > known.leaderEpoch()) {
      proofs.add(
          "%s in leader epoch %d, the copy in %d"
              .formatted(has, replica.leaderEpoch(), known.leaderEpoch()));
    } else if (replica.producerId() >= nextProducer) {
      proofs.add(
          "%s with the producer id %d, which the copy would issue again"
              .formatted(has, replica.producerId()));
    }
  }

  private void doubt(String partition, String text) {
    doubts.putIfAbsent(partition.substring(0, partition.lastIndexOf('-')), text);
  }
}
