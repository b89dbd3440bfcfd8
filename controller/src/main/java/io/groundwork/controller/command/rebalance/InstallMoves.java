package io.groundwork.controller.command.rebalance;

import io.groundwork.controller.command.rebalance.DroppedDirectories.Way;
import io.groundwork.controller.command.rebalance.PendingMoves.Reach;
import io.groundwork.controller.command.rebalance.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.GateRunner;
import io.groundwork.controller.engine.LiveCheckRunner;
import io.groundwork.controller.engine.PendingStages;
import io.groundwork.controller.engine.PhaseScheduler;
import io.groundwork.controller.engine.PlanEffects;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Moves the replicas that an install needs moved, in this order:
 *
 * <ol>
 *   <li>Starts stopped and new brokers, if they are to get replicas, and waits for the moves of an
 *       interrupted run.
 *   <li>Adds replicas to topics, so that the restarts do not interrupt them.
 *   <li>Empties the log directories that the inventory has dropped.
 *   <li>After the restarts, drops replicas, and makes the changes that a stopped cluster could not.
 * </ol>
 *
 * <p>Each step reads the cluster again. Whatever happens here, the gates before each restart still
 * decide whether a broker may stop.
 */
public final class InstallMoves {
  private final RunContext context;
  private final long bytesPerSecond;
  private final Reach reach;

  /** Null if there is no cluster, or if it did not answer. */
  private final @Nullable PendingMoves planned;

  /** Reads which moves a plan needs. Changes nothing. */
  public InstallMoves(RunContext context, ClusterPlan plan, long bytesPerSecond) {
    this.context = context;
    this.bytesPerSecond = bytesPerSecond;
    this.reach =
        new Reach(
            KafkaStages.changesTopics(plan),
            context.scope().changeableHosts(),
            !new PendingStages(context, plan.planContext()).hasTransitions());
    this.planned = readIfServing(plan.planContext());
  }

  private @Nullable PendingMoves readIfServing(PlanContext planContext) {
    PartitionMoveSteps steps = PartitionMoveSteps.of(planContext).orElse(null);
    if (steps == null
        || !context.scope().selectedComponents().contains(Broker.NAME)
        || steps.brokers().reachable().stream().noneMatch(b -> b.process().isListening())) {
      return null;
    }
    try {
      return PendingMoves.read(planContext, steps, reach, context.sessionPool());
    } catch (UnreadableException e) {
      // Install may repair the cluster. Until it answers, no move excuses a risk of the restarts.
      return null;
    }
  }

  private PendingMoves read(PlanContext planContext) {
    PendingMoves pending;
    try {
      PartitionMoveSteps steps = PartitionMoveSteps.of(planContext).orElseThrow();
      pending = PendingMoves.read(planContext, steps, reach, context.sessionPool());
    } catch (UnreadableException e) {
      throw context.refuse(
          null,
          "the places of the replicas cannot be read",
          e.why(),
          "Check the brokers with 'groundwork status', then run the same command again.");
    }
    require(pending.refusals());
    return pending;
  }

  /** Reports the moves, and returns the reasons against them. */
  public List<Finding> report() {
    if (planned == null) {
      return List.of();
    }
    if (planned.hasOwnThrottles()) {
      note(
          null,
          "an interrupted install has left its throttles; install removes them"
              + (planned.interrupted().isEmpty()
                  ? ""
                  : " when "
                      + Format.count(planned.interrupted().size(), "partition")
                      + " have moved"));
    }
    describe(
        planned.replicaMoves(planned.counts().more()),
        "get more replicas before any broker restarts");
    describe(
        planned.replicaMoves(planned.counts().fewer()), "get fewer replicas after all restarts");
    planned.dropped().forEach(each -> note(each.broker().name(), each.line()));
    return planned.refusals();
  }

  /** Reports it as drift if an interrupted install has left work that no resource shows. */
  public void reportInterrupted() {
    if (planned != null && planned.hasOwnThrottles()) {
      new MoveReport(context, planned.steps()).leftThrottles(Outcome.WOULD_CHANGE);
    }
  }

  private void describe(List<PlannedMove> moves, String what) {
    if (!moves.isEmpty()) {
      List<String> topics = moves.stream().map(m -> m.move().topic()).distinct().sorted().toList();
      long bytes = moves.stream().mapToLong(PlannedMove::copiedBytes).sum();
      note(
          null,
          "partitions of "
              + Format.shortList(topics)
              + " "
              + what
              + ": "
              + moves.size()
              + (bytes == 0 ? "" : ", " + Format.bytes(bytes) + " to copy"));
    }
  }

  /** Checks whether the number of replicas of a topic changes. */
  public boolean changesReplicas() {
    return planned != null && !planned.counts().all().isEmpty();
  }

  /** Returns the members that would lack data, although dropped directories are emptied first. */
  public List<Finding> membersWithoutData(ClusterPlan plan) {
    return new RemainingRisks(plan, context.sessionPool())
        .membersWithoutData(planned == null ? Set.of() : planned.emptiedHosts());
  }

  /** Returns the risks of the restarts that are left once topics have their replicas. */
  public List<Finding> availabilityRisks(ClusterPlan plan) {
    boolean addsFirst = planned != null && (reach.stages() || planned.stoppedHosts().isEmpty());
    return new RemainingRisks(plan, context.sessionPool())
        .availability(planned != null && addsFirst ? planned.counts().withSpare() : Set.of());
  }

  /**
   * Makes the moves that restarts need.
   *
   * @return the plan for the rest
   */
  public ClusterPlan beforeRestarts(ClusterPlan plan) {
    if (planned == null || !isNeededFirst(planned)) {
      return plan;
    }
    KafkaStages stages = new KafkaStages(context);
    PlanContext present = plan.planContext();
    Set<String> stopped = planned.stoppedHosts();
    boolean needsAll = planned.hasOwnThrottles() || !planned.counts().more().isEmpty();
    if (needsAll && reach.stages() && !stopped.isEmpty()) {
      present = stages.start(present, stopped);
    }
    PendingMoves pending = finishInterrupted(read(present), present);
    if (!pending.counts().more().isEmpty() && pending.stoppedHosts().isEmpty()) {
      mover(pending).move(pending.replicaMoves(pending.counts().more()));
      pending = read(present);
    }
    if (!pending.dropped(Way.ADD_THEN_MOVE).isEmpty()) {
      present = stages.restartWithBoth(present, pending.dropped(Way.ADD_THEN_MOVE));
      pending = read(present);
    }
    for (DroppedDirectories each : pending.dropped(Way.MOVE)) {
      mover(pending).move(each.moves());
    }
    ClusterPlan rest =
        new Planner(context).plan(new LiveCheckRunner(context).installPhases(present), present);
    context.stopAtError(
        new PlanEffects(rest, context.sessionPool(), Map.of()).membersWithoutData());
    return rest;
  }

  private static boolean isNeededFirst(PendingMoves pending) {
    return pending.hasOwnThrottles()
        || !pending.counts().more().isEmpty()
        || pending.dropped().stream().anyMatch(each -> each.way() != Way.COPY);
  }

  /** Completes what an interrupted install has left, if nothing else differs. */
  public void finishInterrupted() {
    if (planned != null && planned.hasOwnThrottles()) {
      awaitInterrupted(planned);
    }
  }

  private PendingMoves finishInterrupted(PendingMoves pending, PlanContext present) {
    if (!pending.hasOwnThrottles()) {
      return pending;
    }
    awaitInterrupted(pending);
    return read(present);
  }

  private void awaitInterrupted(PendingMoves pending) {
    PartitionMover mover = mover(pending);
    if (!pending.interrupted().isEmpty()) {
      mover.awaitMoves(pending.interrupted());
    }
    mover.unthrottle();
    new MoveReport(context, pending.steps()).leftThrottles(Outcome.CHANGED);
  }

  /** Applies a plan, with the remaining moves between the restarts and the phase for topics. */
  public void apply(ClusterPlan plan, GateRunner gateRunner) {
    if (changesReplicas() || (planned == null && hasExistingCluster(plan.planContext()))) {
      new KafkaStages(context).applyAroundTopics(plan, gateRunner, this::afterRestarts);
    } else {
      new PhaseScheduler(context, gateRunner).apply(plan);
    }
  }

  private boolean hasExistingCluster(PlanContext planContext) {
    return context.scope().selectedComponents().contains(Broker.NAME)
        && Brokers.of(planContext).filter(brokers -> !brokers.isNew(planContext)).isPresent();
  }

  /**
   * A cluster may deny the questions. If replicas still differ then, the phase for topics fails.
   */
  private void afterRestarts(PlanContext present) {
    PendingMoves first = changesReplicas() ? read(present) : readIfServing(present);
    if (first != null) {
      require(first.refusals());
      PendingMoves pending = finishInterrupted(first, present);
      mover(pending).move(pending.replicaMoves(pending.counts().all()));
    }
  }

  private PartitionMover mover(PendingMoves pending) {
    return new PartitionMover(
        context, pending.steps(), bytesPerSecond, PartitionMover.Scope.PARTITIONS);
  }

  private void require(List<Finding> findings) {
    if (!context.report(findings)) {
      throw new RunAbortedException("replicas cannot be moved");
    }
  }

  private void note(@Nullable String host, String text) {
    context.runInputs().events().add(new Event.Note(host, Broker.NAME, text));
  }
}
