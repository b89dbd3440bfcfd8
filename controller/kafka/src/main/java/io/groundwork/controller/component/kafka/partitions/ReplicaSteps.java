package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ReplicaPlace;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerRegistered;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.OneController;
import io.groundwork.inventory.value.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The gates and steps that concern single replicas, and leave the rest of the cluster alone. */
public record ReplicaSteps(Brokers brokers) {
  private static final int ALTER_MILLIS = 60_000;

  /** Short, because every install asks, also of a cluster that it has yet to repair. */
  private static final int READ_MILLIS = 15_000;

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /**
   * Returns the gates that must pass before these moves: the brokers that they need are registered,
   * and the replicas that stay are in sync.
   *
   * @param within ids of the brokers that move replicas between their directories
   */
  public List<Gate> healthGates(List<PartitionMove> moves, List<Integer> within) {
    List<Gate> gates = new ArrayList<>();
    for (Broker broker : brokers.all()) {
      if (within.contains(broker.id())
          || moves.stream().anyMatch(m -> m.to().contains(broker.id()))) {
        gates.add(new BrokerRegistered(brokers, broker));
      }
    }
    gates.add(new OneController(brokers));
    if (!moves.isEmpty()) {
      gates.add(
          new PartitionsMoved(brokers, PartitionsMoved.Stage.READY, moves, PATIENCE, seen -> {}));
    }
    return gates;
  }

  /** Returns a step that tells brokers where to create the replicas that they are about to get. */
  public Step directoryStep(List<ReplicaPlace> places) {
    return KafkaStep.of(
        brokers,
        "directories chosen",
        PATIENCE,
        new ReplicaQuery.Place(brokers.servers(), places, ALTER_MILLIS));
  }

  /**
   * Returns a step that throttles exactly these moves; without moves, it removes Groundwork's
   * throttles. Those of others stay.
   *
   * @param within ids of the brokers that move replicas between their directories
   */
  public Step throttleStep(long bytesPerSecond, List<PartitionMove> moves, List<Integer> within) {
    boolean keepsWritable =
        brokers.all().stream().allMatch(broker -> capsMinimum(broker.settings().version()));
    return KafkaStep.of(
        brokers,
        moves.isEmpty() && within.isEmpty() ? "throttles taken away" : "moves throttled",
        PATIENCE,
        new ReplicaQuery.SetOwnThrottles(
            brokers.servers(), bytesPerSecond, moves, within, keepsWritable, ALTER_MILLIS));
  }

  /** From 3.7 on, a partition with fewer replicas than its min.insync.replicas accepts messages. */
  private static boolean capsMinimum(Version version) {
    return version.number(0) > 3 || version.number(1) >= 7;
  }

  /** Reads what {@link #throttleStep} has set, also in an earlier run. */
  public QueryResult<Answer.Throttled> ownThrottles(NodeQueries nodeQueries) {
    return nodeQueries.ask(
        brokers.queryHost(), new ReplicaQuery.ReadOwnThrottles(brokers.servers(), READ_MILLIS));
  }
}
