package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionCount;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Summarizes the health of the cluster's partitions. The node that queries the cluster counts them,
 * grouped by the properties that gates need, because a cluster may have 100,000 partitions.
 *
 * @param hasController whether there is an active controller to move leaders
 */
public record PartitionStatus(Answer.Partitions counted, boolean hasController) {
  /**
   * A node reads 50,000 partitions per second; it may be busy, and ZooKeeper before 3.6 takes
   * longer.
   */
  private static final int METADATA_MILLIS = 30_000;

  private static final int SHOWN = 3;

  /** Maximum number of topics named per group. */
  private static final int NAMES = 100;

  /**
   * Counts the partitions.
   *
   * @param apart the brokers that are counted separately
   */
  public static PartitionStatus read(Brokers brokers, BrokerSet apart, NodeQueries nodeQueries)
      throws UnreadableException {
    return read(brokers, apart, false, nodeQueries);
  }

  /** Does the same, and reads the topics' own min.insync.replicas, too. */
  public static PartitionStatus readWithMinimums(
      Brokers brokers, BrokerSet apart, NodeQueries nodeQueries) throws UnreadableException {
    return read(brokers, apart, true, nodeQueries);
  }

  private static PartitionStatus read(
      Brokers brokers, BrokerSet apart, boolean minimums, NodeQueries nodeQueries)
      throws UnreadableException {
    MetadataStore store = brokers.metadataStore();
    if (store.needsBroker() && brokers.reachable().isEmpty()) {
      throw new UnreadableException(
          new Verdict.Never("there is no other broker that knows the partitions"));
    }
    List<String> named = List.copyOf(brokers.unprotected());
    KafkaQuery.Partitions query =
        new KafkaQuery.Partitions(brokers.source(), apart, named, minimums, NAMES, METADATA_MILLIS);
    Answer.Partitions counted =
        UnreadableException.expect(nodeQueries.ask(brokers.queryHost(), query));
    return new PartitionStatus(
        counted,
        store.isActive(
            store.controller(counted.controller(), nodeQueries), counted.registeredBrokers()));
  }

  /** Checks whether no other broker has an in-sync replica. */
  public static boolean hasNoOtherInSyncReplica(PartitionHealth partitionHealth) {
    return partitionHealth.hasExcludedReplica() && partitionHealth.remainingInSync() == 0;
  }

  public boolean isRegistered(int id) {
    return counted.registeredBrokers().contains(id);
  }

  public int all() {
    return count(partitionHealth -> true);
  }

  public int count(Predicate<PartitionHealth> which) {
    return of(which).mapToInt(PartitionCount::partitionCount).sum();
  }

  public Stream<PartitionCount> of(Predicate<PartitionHealth> which) {
    return counted.counts().stream()
        .filter(partitionCount -> which.test(partitionCount.partitionHealth()));
  }

  /** Returns the topics that have matching partitions. */
  public TopicList topics(Predicate<PartitionHealth> which) {
    return TopicList.of(of(which).toList());
  }

  /** Describes the first matching partitions: t-0 has [1] of [1, 2]. */
  public String examples(Predicate<PartitionHealth> which) {
    return examples(which, p -> p + " has " + p.inSync() + " of " + p.replicas());
  }

  /** Describes the first matching partitions, and adds an ellipsis if there are more. */
  public String examples(
      Predicate<PartitionHealth> which, Function<PartitionReplicas, String> words) {
    List<String> first =
        of(which)
            .flatMap(partitionCount -> partitionCount.examples().stream())
            .sorted(
                Comparator.comparing(PartitionReplicas::topic)
                    .thenComparingInt(PartitionReplicas::number))
            .limit(SHOWN)
            .map(words)
            .toList();
    return String.join(", ", first) + (count(which) > first.size() ? " ..." : "");
  }
}
