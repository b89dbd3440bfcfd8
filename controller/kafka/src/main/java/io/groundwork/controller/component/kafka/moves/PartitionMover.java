package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaPlace;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.moves.MoveProgress.Unfinished;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.component.kafka.partitions.ReplicaSteps;
import io.groundwork.controller.component.kafka.partitions.ReplicasPlaced;
import io.groundwork.controller.component.kafka.partitions.SpaceAvailable;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves partitions in batches of about one minute. For each batch it checks the cluster and the
 * free space, sets the throttle, moves replicas between brokers until they are in sync, and then
 * between the directories of a broker. It waits as long as {@link MoveProgress} sees progress.
 *
 * <p>Kafka continues a started move even if this run ends, and Kafka stores the throttle. If a run
 * ends during a batch, that batch continues with its throttle, and the next run waits for it first.
 * If a run ends between batches, nothing is left behind, because the throttle is removed after each
 * batch.
 */
final class PartitionMover {
  private final RunControl context;
  private final PartitionMoveSteps reassignmentGates;
  private final long bytesPerSecond;
  private final Scope scope;
  private final ReplicaSteps replicaSteps;
  private final MoveReport report;

  /** What the moves concern. */
  enum Scope {
    /** All partitions must be in sync before a batch. */
    CLUSTER,
    /** Only the moving partitions must be healthy. */
    PARTITIONS
  }

  PartitionMover(
      RunControl context, PartitionMoveSteps reassignmentGates, long bytesPerSecond, Scope scope) {
    this.context = context;
    this.reassignmentGates = reassignmentGates;
    this.bytesPerSecond = bytesPerSecond;
    this.scope = scope;
    this.replicaSteps = new ReplicaSteps(reassignmentGates.brokers());
    this.report = new MoveReport(context, reassignmentGates);
  }

  /** Returns the current placement of all partitions. */
  Answer.Layout layout() {
    return layout(List.of());
  }

  /** Does the same for some topics; for all if none is named. */
  Answer.Layout layout(List<String> topics) {
    List<Answer.Layout> seen = new ArrayList<>();
    context.requireOpen(List.of(reassignmentGates.locationGate(topics, seen::add)));
    return seen.get(seen.size() - 1);
  }

  /** Returns the moves between brokers in progress, started by an earlier run or by other tools. */
  static List<PlannedMove> movesInProgress(Answer.Layout layout) {
    List<PlannedMove> steps = new ArrayList<>();
    for (PartitionLayout each : layout.partitions()) {
      if (each.isMoving()) {
        List<Integer> from = new ArrayList<>(each.replicas());
        from.removeAll(each.adding());
        PartitionMove move = new PartitionMove(each.topic(), each.number(), from, each.target());
        steps.add(new PlannedMove(move, each.largestReplicaBytes()));
      }
    }
    return steps;
  }

  /** Waits for moves in progress. */
  void awaitMoves(List<PlannedMove> steps) {
    report.note(
        "waiting for partitions that are already moving: "
            + steps.size()
            + " ("
            + Format.bytes(bytes(steps))
            + ")");
    report.begin(bytes(steps));
    batch(steps, 0, false);
    elect(steps);
  }

  /** Moves all partitions and elects their preferred leaders. */
  void move(List<PlannedMove> steps) {
    long after = bytes(steps);
    report.begin(after);
    for (List<PlannedMove> batch : ReassignmentPlan.batches(steps, bytesPerSecond)) {
      context.throwIfCancelled();
      if (scope == Scope.CLUSTER) {
        context.requireOpen(reassignmentGates.healthGates());
      } else {
        context.requireOpen(replicaSteps.healthGates(reassigned(batch), movingWithin(batch)));
      }
      after -= bytes(batch);
      List<PlannedMove> still =
          unchanged(
              batch, layout(batch.stream().map(each -> each.move().topic()).distinct().toList()));
      if (!still.isEmpty()) {
        context.requireOpen(
            List.of(
                new SpaceAvailable(
                    replicaSteps.brokers(),
                    still.stream().flatMap(each -> each.arrivals().stream()).toList())));
        batch(still, after, true);
        unthrottle();
      }
      still.forEach(plannedMove -> report.move(plannedMove, Outcome.CHANGED));
    }
    elect(steps);
  }

  private void elect(List<PlannedMove> steps) {
    if (scope == Scope.CLUSTER && !reassigned(steps).isEmpty()) {
      context.run(reassignmentGates.leaderElectionStep(reassigned(steps)));
    }
  }

  private List<PlannedMove> unchanged(List<PlannedMove> batch, Answer.Layout layout) {
    List<PlannedMove> still = ReassignmentPlan.unchanged(batch, layout);
    List<PlannedMove> others = new ArrayList<>(batch);
    others.removeAll(still);
    if (!others.isEmpty()) {
      report.note(
          "skipped, because their replicas have changed since the plan was made, or they were"
              + " deleted: "
              + Format.shortList(
                  others.stream().map(plannedMove -> plannedMove.move().toString()).toList()));
    }
    return still;
  }

  /**
   * @param after the bytes that later batches copy
   */
  private void batch(List<PlannedMove> batch, long after, boolean begins) {
    List<PartitionMove> moves = reassigned(batch);
    List<ReplicaPlace> places = batch.stream().flatMap(each -> each.places().stream()).toList();
    Brokers brokers = replicaSteps.brokers();
    long within = batch.stream().mapToLong(each -> each.bytes() * each.within().size()).sum();
    try {
      throttle(moves, movingWithin(batch));
      if (!moves.isEmpty()) {
        if (begins) {
          start(batch);
        }
        MoveProgress progress = progress();
        Gate moved =
            reassignmentGates.completionGate(
                moves,
                MoveProgress.UNLIMITED,
                seen -> observe(progress, Unfinished.of(moves, seen), after + within));
        context.requireOpen(List.of(progress.watch(brokers, moved)));
      }
      if (!places.isEmpty()) {
        MoveProgress progress = progress();
        Step placed =
            new ReplicasPlaced(
                brokers,
                places,
                MoveProgress.UNLIMITED,
                (replicas, left, copied) ->
                    observe(progress, new Unfinished(replicas, left, copied), after));
        context.run(progress.watch(brokers, placed));
      }
    } catch (RuntimeException e) {
      report.note(
          "Kafka continues to move up to "
              + batch.size()
              + " partitions, still throttled; run the same command again to wait for them, move"
              + " the rest and remove the throttles");
      throw e;
    }
  }

  private MoveProgress progress() {
    return new MoveProgress(context::nanos, bytesPerSecond, report::note);
  }

  /**
   * @param after the bytes to copy after these moves
   */
  private void observe(MoveProgress progress, Unfinished unfinished, long after) {
    progress.add(unfinished);
    long left = after + unfinished.left();
    report.progress(unfinished.moving(), left, progress.timeFor(left));
  }

  /** Brokers learn the directories first. Otherwise they choose by the number of partitions. */
  private void start(List<PlannedMove> batch) {
    List<ReplicaPlace> added =
        batch.stream()
            .flatMap(each -> each.places().stream().filter(p -> each.added().contains(p.broker())))
            .toList();
    if (!added.isEmpty()) {
      context.run(replicaSteps.directoryStep(added));
    }
    context.run(reassignmentGates.startStep(reassigned(batch)));
  }

  private void throttle(List<PartitionMove> moves, List<Integer> within) {
    context.run(replicaSteps.throttleStep(bytesPerSecond, moves, within));
  }

  /** Removes the throttles. */
  void unthrottle() {
    throttle(List.of(), List.of());
  }

  private static long bytes(List<PlannedMove> steps) {
    return steps.stream().mapToLong(PlannedMove::copiedBytes).sum();
  }

  /** Returns the moves that change the brokers of a partition, or their order. */
  private static List<PartitionMove> reassigned(List<PlannedMove> steps) {
    return steps.stream().map(PlannedMove::move).filter(m -> !m.from().equals(m.to())).toList();
  }

  private static List<Integer> movingWithin(List<PlannedMove> steps) {
    return steps.stream().flatMap(each -> each.within().stream()).distinct().sorted().toList();
  }
}
