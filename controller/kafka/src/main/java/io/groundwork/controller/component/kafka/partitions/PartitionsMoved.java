package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes when the partitions of some moves have reached a stage. A partition whose topic was
 * deleted meanwhile has reached all of them.
 *
 * @param told receives the layout of their topics after each query
 */
record PartitionsMoved(
    Brokers brokers,
    Stage stage,
    List<PartitionMove> moves,
    Duration timeout,
    Consumer<Answer.Layout> told)
    implements KafkaGate {
  private static final int LAYOUT_MILLIS = 60_000;

  /** How far a move has come. */
  enum Stage {
    /** The replicas that stay are in sync, so the others are not needed for the data. */
    READY("remaining replicas in sync", "partitions ready to move: %d", "lack an in-sync replica"),
    /** The partition is on the intended brokers, and all of them are in sync. */
    MOVED("partitions moved", "partitions moved: %d, all replicas in sync", "still moving");

    private final String gate;
    private final String proof;
    private final String lack;

    Stage(String gate, String proof, String lack) {
      this.gate = gate;
      this.proof = proof;
      this.lack = lack;
    }
  }

  @Override
  public String name() {
    return stage.gate;
  }

  @Override
  public List<StallCause> stallCauses(NodeQueries nodeQueries) {
    return new LaggingReplicas(brokers, nodeQueries).ofMoves(moves);
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    List<String> topics = moves.stream().map(PartitionMove::topic).distinct().sorted().toList();
    KafkaQuery.Layout query = new KafkaQuery.Layout(brokers.endpoints(), topics, LAYOUT_MILLIS);
    return Verdict.of(
        nodeQueries.ask(brokers.queryHost(), query), layout -> evaluate(layout, nodeQueries));
  }

  private Verdict evaluate(Answer.Layout layout, NodeQueries nodeQueries) {
    told.accept(layout);
    Map<String, PartitionLayout> held = new HashMap<>();
    layout.partitions().forEach(each -> held.put(each.toString(), each));
    BiPredicate<PartitionLayout, PartitionMove> isThere =
        stage == Stage.READY ? PartitionsMoved::isReady : PartitionsMoved::isMoved;
    List<PartitionMove> behind =
        moves.stream()
            .filter(move -> held.containsKey(move.toString()))
            .filter(move -> !isThere.test(held.get(move.toString()), move))
            .toList();
    if (behind.isEmpty()) {
      return new Verdict.Pass(stage.proof.formatted(moves.size()));
    }
    String why =
        "%d of %d partitions %s: %s ..."
            .formatted(behind.size(), moves.size(), stage.lack, behind.get(0));
    for (Broker broker : brokers.all()) {
      if (!layout.brokers().contains(broker.id())
          && behind.stream().anyMatch(move -> needs(move, held.get(move.toString()), broker))) {
        return AbsentBroker.verdict(broker, why, nodeQueries);
      }
    }
    return new Verdict.NotYet(why);
  }

  /** Checks whether a broker gets the partition, or may have the only data to copy. */
  private static boolean needs(
      PartitionMove move, @Nullable PartitionLayout partition, Broker broker) {
    return move.to().contains(broker.id())
        || (partition != null && partition.leader() < 0 && move.from().contains(broker.id()));
  }

  private static boolean isReady(PartitionLayout partition, PartitionMove move) {
    return partition.leader() >= 0
        && move.to().stream().filter(move.from()::contains).allMatch(partition.inSync()::contains);
  }

  private static boolean isMoved(PartitionLayout partition, PartitionMove move) {
    return !partition.isMoving()
        && partition.replicas().equals(move.to())
        && partition.inSync().containsAll(move.to());
  }
}
