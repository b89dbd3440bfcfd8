package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerRegistered;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces a broker's copy of one partition while the broker runs: another replica takes the lead,
 * all others catch up, Kafka deletes the copy, and the broker fetches a new one. A run that ends
 * after the deletion leaves the partition with a replica too few, which the next run adds.
 */
public final class ReplicaReplacement {
  private final RunControl run;
  private final PartitionMoveSteps steps;
  private final PartitionMover mover;
  private final Broker broker;
  private final PartitionLayout partition;

  /**
   * Reads the partition, and refuses if the copy cannot be replaced.
   *
   * @param name of the partition, such as orders-2
   */
  public ReplicaReplacement(
      RunControl run, PartitionMoveSteps steps, String host, String name, long bytesPerSecond) {
    this.run = run;
    this.steps = steps;
    this.mover = new PartitionMover(run, steps, bytesPerSecond, PartitionMover.Scope.PARTITIONS);
    this.broker = steps.brokers().brokerOn(host);
    List<PartitionLayout> topic =
        mover.layout(List.of(name.substring(0, name.lastIndexOf('-')))).partitions();
    this.partition =
        topic.stream()
            .filter(each -> each.toString().equals(name))
            .findFirst()
            .orElseThrow(() ->
                run.refuse(
                    host,
                    "not replaced",
                    "the cluster has no partition " + name,
                    "Give the topic and the number, such as orders-2."));
    boolean lacksOne =
        topic.stream()
            .allMatch(
                each -> each.equals(partition) || each.target().size() > partition.target().size());
    if (!partition.replicas().contains(broker.id()) && !lacksOne) {
      throw run.refuse(
          host,
          "not replaced",
          "it has no replica of " + name,
          "Name one of these hosts: " + hosts(partition.replicas()) + ".");
    }
    if (sources().isEmpty()) {
      throw run.refuse(
          host,
          "not replaced",
          "no other broker has " + name + " in sync",
          "If another replica is down, bring it back first. Otherwise this is the only copy: kafka-delete-records.sh gives up its messages up to the damage.");
    }
  }

  /** Returns the sentence to which the user must agree. */
  public String question() {
    String copying =
        "copies "
            + partition
            + " ("
            + Format.bytes(partition.largestReplicaBytes())
            + ") from "
            + hosts(sources().subList(0, 1));
    return partition.replicas().contains(broker.id())
        ? broker.name() + " deletes its copy, and " + copying + "."
        : broker.name() + " gets a replica, and " + copying + ".";
  }

  /** Reports the change of a dry run. */
  public void reportPlan() {
    run.note(broker.name(), Broker.NAME, question());
    new MoveReport(run, steps).move(move(others(), wanted()), Outcome.WOULD_CHANGE);
  }

  /** Replaces the copy. Nothing is deleted before all replicas that stay are in sync. */
  public void run() {
    run.requireOpen(List.of(new BrokerRegistered(steps.brokers(), broker)));
    List<Integer> present = partition.target();
    if (partition.leader() == broker.id()) {
      List<Integer> led = Stream.concat(others().stream(), present.stream()).distinct().toList();
      PlannedMove handOver = move(present, led);
      run.run(steps.startStep(List.of(handOver.move())));
      run.run(steps.leaderElectionStep(List.of(handOver.move())));
      mover.awaitMoves(List.of(handOver));
      present = led;
    }
    if (present.contains(broker.id())) {
      mover.move(List.of(move(present, others())));
    }
    run.requireOpen(List.of(new ReplicaDeleted(steps.brokers(), broker, partition.toString())));
    PlannedMove back = move(others(), wanted());
    mover.move(List.of(back));
    run.requireOpen(
        List.of(steps.completionGate(List.of(back.move()), Duration.ofMinutes(1), layout -> {})));
    mover.unthrottle();
    run.run(steps.leaderElectionStep(List.of(back.move())));
  }

  /** Returns the other brokers that are in sync, the leader first. */
  private List<Integer> sources() {
    return partition.leader() < 0
        ? List.of()
        : Stream.concat(Stream.of(partition.leader()), partition.inSync().stream())
            .filter(id -> id != broker.id())
            .distinct()
            .toList();
  }

  /** Returns the replicas without the broker, the source of the new copy first. */
  private List<Integer> others() {
    return Stream.concat(sources().stream().limit(1), partition.target().stream())
        .filter(id -> id != broker.id())
        .distinct()
        .toList();
  }

  /** A move that was taking the replica away from the broker stays in force. */
  private List<Integer> wanted() {
    return partition.replicas().contains(broker.id())
        ? partition.target()
        : Stream.concat(partition.target().stream(), Stream.of(broker.id())).toList();
  }

  private PlannedMove move(List<Integer> from, List<Integer> to) {
    return new PlannedMove(
        new PartitionMove(partition.topic(), partition.number(), from, to),
        partition.largestReplicaBytes());
  }

  private String hosts(List<Integer> ids) {
    return ids.stream()
        .map(id -> steps.names().getOrDefault(id, "broker " + id))
        .collect(Collectors.joining(", "));
  }

  /**
   * Passes when the broker has dropped its copy. If it learned of the removal and the return at
   * once, it would keep it.
   */
  private record ReplicaDeleted(Brokers brokers, Broker broker, String partition)
      implements KafkaGate {
    private static final int QUERY_MILLIS = 15_000;

    @Override
    public String name() {
      return "replica deleted";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      var query = new ReplicaQuery.Directories(brokers.servers(), broker.id(), QUERY_MILLIS);
      return Verdict.of(
          nodeQueries.ask(brokers.queryHost(), query),
          directories ->
              directories.all().stream()
                      .flatMap(directory -> directory.replicas().stream())
                      .anyMatch(replica -> replica.partition().equals(partition))
                  ? new Verdict.NotYet(broker.name() + " still has " + partition)
                  : new Verdict.Pass(broker.name() + " has deleted " + partition));
    }
  }
}
