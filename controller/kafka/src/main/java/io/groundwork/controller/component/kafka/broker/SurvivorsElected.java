package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lets the largest surviving replica lead each partition whose last in-sync replica is lost.
 * Otherwise the rebuilt broker would lead it with an empty log, and the survivors would delete
 * theirs. After a shutdown, the broker that stopped last is the only one in sync, although the
 * others usually have every message.
 *
 * @param topics those whose loss was accepted by name
 */
record SurvivorsElected(KafkaMemberRecovery recovery, Facts facts, Set<String> topics)
    implements KafkaStep {
  private static final int QUERY_MILLIS = 30_000;

  @Override
  public Brokers brokers() {
    return recovery.others();
  }

  @Override
  public String name() {
    return "largest surviving replicas lead";
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(2);
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    try {
      Set<String> lost = lostWithSurvivor(nodeChanges);
      return lost.isEmpty()
          ? new Verdict.Pass("every lost partition with a serving replica has another leader")
          : elect(lost, nodeChanges);
    } catch (UnreadableException e) {
      return new Verdict.NotYet(e.why());
    }
  }

  /** A partition that another broker has in sync waits for that broker, even if it is down. */
  private Set<String> lostWithSurvivor(NodeQueries nodeQueries) throws UnreadableException {
    Answer.AssignedPartitions state =
        PartitionAssignments.read(brokers(), recovery.ownIds(), nodeQueries);
    PartitionDirectories there = new BrokerData(recovery.host(), facts).query(nodeQueries);
    return state.partitions().stream()
        .filter(each -> topics.contains(each.topic()) && !there.holds(each))
        .filter(each -> each.inSync().stream().allMatch(recovery.ownIds()::contains))
        .filter(
            each ->
                each.replicas().stream().anyMatch(id -> isSurvivor(id, state.registeredBrokers())))
        .map(Object::toString)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean isSurvivor(int id, List<Integer> registered) {
    return registered.contains(id) && !recovery.ownIds().contains(id);
  }

  private Verdict elect(Set<String> lost, NodeChanges nodeChanges) throws UnreadableException {
    String host = brokers().queryHost();
    Map<String, String> endpoints = brokers().endpoints();
    Answer.Layout layout =
        UnreadableException.expect(
            nodeChanges.ask(
                host,
                new KafkaQuery.Layout(
                    endpoints,
                    List.copyOf(topics),
                    KafkaQuery.Layout.Selection.UNHEALTHY,
                    QUERY_MILLIS)));
    List<PartitionMove> all =
        layout.partitions().stream()
            .filter(each -> lost.contains(each.toString()))
            .map(each -> largestFirst(each, layout.brokers()))
            .toList();
    List<PartitionMove> reordered =
        all.stream().filter(each -> !each.to().equals(each.from())).toList();
    NodeQuery<Answer.Text> next =
        reordered.isEmpty()
            ? new KafkaQuery.ElectSurvivors(endpoints, all, QUERY_MILLIS)
            : new KafkaQuery.Reassign(endpoints, reordered, QUERY_MILLIS);
    return Verdict.of(
        nodeChanges.change(host, next),
        done ->
            new Verdict.NotYet("offline: " + LogDirectoryChange.some(lost) + "; " + done.text()));
  }

  /** Kafka elects the first running replica, whatever it holds. */
  private PartitionMove largestFirst(PartitionLayout partition, List<Integer> registered) {
    List<Integer> replicas = partition.replicas();
    List<Integer> order = new ArrayList<>(replicas);
    List<Integer> places =
        IntStream.range(0, replicas.size())
            .filter(at -> isSurvivor(replicas.get(at), registered))
            .boxed()
            .toList();
    places.stream()
        .max(
            Comparator.<Integer, Long>comparing(partition.bytes()::get)
                .thenComparing(Comparator.reverseOrder()))
        .ifPresent(largest -> Collections.swap(order, places.get(0), largest));
    return new PartitionMove(partition.topic(), partition.number(), replicas, order);
  }
}
