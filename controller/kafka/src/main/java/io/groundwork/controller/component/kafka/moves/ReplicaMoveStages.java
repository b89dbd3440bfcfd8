package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.moves.DroppedDirectories.Way;
import io.groundwork.controller.component.kafka.moves.PendingMoves.Reach;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.StatusKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stages in which install moves replicas, in the order of {@link Progress}. The cluster is read
 * again after each. Whatever happens here, the gates before each restart still decide whether a
 * broker may stop.
 */
public final class ReplicaMoveStages implements LiveStages {
  /** The last stage that has begun. None runs twice, or after a later one. */
  private enum Progress {
    NONE,
    /** Stopped and new brokers start, if they are to get replicas. */
    STARTED,
    /** The moves of an interrupted run end. */
    AWAITED,
    /** Topics get more replicas, so that the restarts do not interrupt them. */
    ADDED,
    /** Brokers restart with their former and their new log directories. */
    RESTARTED,
    /** The log directories that the inventory has dropped are emptied. */
    EMPTIED,
    /** After the restarts: the moves of an interrupted run end, if the cluster was stopped. */
    AWAITED_LATE,
    /** Topics get fewer replicas, and those that a stopped cluster could not add. */
    ADJUSTED
  }

  private final RunControl run;
  private long bytesPerSecond;
  private Reach reach = new Reach(false, Set.of(), false);
  private boolean hasDrift;
  private boolean mayNeedMovesLater;
  private Progress progress = Progress.NONE;

  /** Null if there is no cluster, or if it did not answer. */
  private @Nullable PendingMoves planned;

  public ReplicaMoveStages(RunControl run) {
    this.run = run;
  }

  @Override
  public List<Stage> expect(PlanContext target, Collection<Resource> drifted, long bytesPerSecond) {
    if (!run.selectedComponents().contains(Broker.NAME)) {
      return List.of();
    }
    this.bytesPerSecond = bytesPerSecond;
    hasDrift = !drifted.isEmpty();
    reach =
        new Reach(
            drifted.stream().anyMatch(KafkaTopics.class::isInstance),
            run.changeableHosts(),
            !run.hasTransitions(target));
    // While ZooKeeper is down, the query for the throttles would wait until its timeout.
    boolean isSilent = Brokers.of(target).filter(each -> each.awaitsZooKeeper(target)).isPresent();
    planned = isSilent ? null : readIfServing(target);
    if (planned == null) {
      mayNeedMovesLater = Brokers.of(target).filter(each -> !each.isNew(target)).isPresent();
      return List.of();
    }
    hasDrift |= !planned.internal().isEmpty();
    ReplicaCounts counts = planned.counts();
    mayNeedMovesLater = !counts.all().isEmpty();
    List<Stage> stages = preparations(planned, target);
    stages.addAll(adjustment(planned, addsFirst(planned) ? counts.fewer() : counts.all()));
    if (mayNeedMovesLater) {
      stages.replaceAll(each -> each.irreversible("Topics will get another number of replicas."));
    }
    return stages;
  }

  private boolean addsFirst(PendingMoves pending) {
    return reach.stages() || pending.stoppedHosts().isEmpty();
  }

  @Override
  public List<Finding> review() {
    if (planned == null) {
      return List.of();
    }
    planned.dropped().forEach(each -> run.note(each.broker().name(), Broker.NAME, each.line()));
    return Stream.concat(
            planned.refusals().stream(), planned.missingReplicas(Level.WARNING).stream())
        .toList();
  }

  @Override
  public void reportUnfinished() {
    if (planned != null && planned.hasOwnThrottles()) {
      new MoveReport(run, planned.steps()).leftThrottles(Outcome.WOULD_CHANGE);
    }
    if (planned != null) {
      for (String topic : planned.internal()) {
        new MoveReport(run, planned.steps())
            .moreReplicas(topic, planned.counts().more().getOrDefault(topic, 0));
      }
    }
  }

  @Override
  public boolean restoresData(Finding member) {
    return planned != null
        && member.kind() == StatusKind.DROPPED_DIRECTORY
        && planned.emptiedHosts().contains(member.host());
  }

  @Override
  public NodeQueries afterPreparations(NodeQueries now) {
    return planned != null && addsFirst(planned) ? planned.counts().withSpareReplicas(now) : now;
  }

  @Override
  public OptionalInt pauseBefore(List<Phase> phases) {
    return mayNeedMovesLater
        ? OptionalInt.of(
            (int) phases.stream().takeWhile(each -> !TopicPhases.followsRestarts(each)).count())
        : OptionalInt.empty();
  }

  @Override
  public List<Stage> due(Timing timing, PlanContext present) {
    if (timing == Timing.PREPARATION && planned != null && isLeft(Progress.EMPTIED)) {
      boolean isNeeded = progress != Progress.NONE || !preparations(planned, present).isEmpty();
      return isNeeded ? preparations(read(present), present) : List.of();
    }
    if (timing == Timing.FOLLOW_UP
        && planned != null
        && planned.missingReplicas(Level.ERROR).isPresent()) {
      Objects.requireNonNullElse(readIfServing(present), planned)
          .missingReplicas(Level.ERROR)
          .ifPresent(run::report);
      planned = null;
    }
    if (timing != Timing.AFTER_RESTARTS || !mayNeedMovesLater || !isLeft(Progress.ADJUSTED)) {
      return List.of();
    }
    // A cluster may deny the questions. If replicas still differ then, the phase for topics fails.
    boolean hasAnswered = planned != null || progress != Progress.NONE;
    PendingMoves pending = hasAnswered ? read(present) : readIfServing(present);
    if (pending == null) {
      return List.of();
    }
    run.stopAtError(pending.refusals());
    List<Stage> stages = new ArrayList<>(interrupted(Progress.AWAITED_LATE, pending));
    stages.addAll(adjustment(pending, pending.counts().all()));
    return stages;
  }

  private List<Stage> preparations(PendingMoves pending, PlanContext present) {
    List<Stage> stages = new ArrayList<>(interrupted(Progress.AWAITED, pending));
    if (!hasDrift) {
      return stages;
    }
    BrokerStarts brokers = new BrokerStarts(run, present);
    Set<String> stopped = pending.stoppedHosts();
    List<PlannedMove> more = pending.replicaMoves(pending.counts().more());
    boolean needsAll = pending.hasOwnThrottles() || !pending.counts().more().isEmpty();
    boolean starts = isLeft(Progress.STARTED) && needsAll && reach.stages() && !stopped.isEmpty();
    if (starts) {
      String text = "the brokers on " + names(stopped) + " start, so that replicas can move";
      stages.add(0, stage(Progress.STARTED, text, stopped, () -> brokers.start(stopped)));
    }
    if (isLeft(Progress.ADDED) && (starts || stopped.isEmpty())) {
      stages.addAll(
          counts(Progress.ADDED, pending, more, "more replicas before any broker restarts"));
    }
    List<DroppedDirectories> adding =
        isLeft(Progress.RESTARTED) ? pending.dropped(Way.ADD_THEN_MOVE) : List.of();
    if (!adding.isEmpty()) {
      Set<String> hosts = DroppedDirectories.hosts(adding);
      String text = "the brokers on " + names(hosts) + " restart with former and new log_dirs";
      stages.add(stage(Progress.RESTARTED, text, hosts, () -> brokers.restartWithBoth(adding)));
    }
    List<DroppedDirectories> moving = pending.dropped(Way.MOVE);
    Set<String> emptied =
        new HashSet<>(
            DroppedDirectories.hosts(Stream.concat(adding.stream(), moving.stream()).toList()));
    pending.toCordon().forEach(broker -> emptied.add(broker.name()));
    if (!emptied.isEmpty()) {
      String text = "the brokers on " + names(emptied) + " empty their dropped log directories";
      Runnable empty = () -> empty(pending, moving);
      stages.add(stage(Progress.EMPTIED, text, Set.of(), empty));
    }
    return stages;
  }

  /** All are cordoned before the first move, and each stays so until its broker restarts. */
  private void empty(PendingMoves pending, List<DroppedDirectories> dropped) {
    for (Broker broker : pending.toCordon()) {
      run.run(pending.steps().cordons().orElseThrow().ofDroppedDirectories(broker));
    }
    dropped.forEach(each -> mover(pending).move(each.moves()));
  }

  private List<Stage> interrupted(Progress step, PendingMoves pending) {
    if (!isLeft(step) || !pending.hasOwnThrottles()) {
      return List.of();
    }
    List<PlannedMove> moves = pending.interrupted();
    String text =
        "an interrupted run has left its throttles; install removes them"
            + (moves.isEmpty()
                ? ""
                : " when " + Format.count(moves.size(), "partition") + " have moved");
    Runnable await =
        () -> {
          if (!moves.isEmpty()) {
            mover(pending).awaitMoves(moves);
          }
          ThrottledCopies.begin(run, pending.steps(), reach.hosts()).ifPresent(run::run);
          mover(pending).unthrottle();
          new MoveReport(run, pending.steps()).leftThrottles(Outcome.CHANGED);
        };
    return List.of(stage(step, text, Set.of(), await));
  }

  private List<Stage> adjustment(PendingMoves pending, Map<String, Integer> topics) {
    String what = topics.equals(pending.counts().fewer()) ? "fewer" : "their number of";
    return counts(
        Progress.ADJUSTED,
        pending,
        pending.replicaMoves(topics),
        what + " replicas after all restarts");
  }

  private List<Stage> counts(
      Progress step, PendingMoves pending, List<PlannedMove> moves, String what) {
    if (moves.isEmpty()) {
      return List.of();
    }
    List<String> topics = moves.stream().map(each -> each.move().topic()).toList();
    long bytes = moves.stream().mapToLong(PlannedMove::copiedBytes).sum();
    String text =
        "partitions of %s get %s: %d%s"
            .formatted(
                names(topics),
                what,
                moves.size(),
                bytes == 0 ? "" : ", " + Format.bytes(bytes) + " to copy");
    return List.of(stage(step, text, Set.of(), () -> mover(pending).move(moves)));
  }

  private Stage stage(Progress step, String text, Set<String> hosts, Runnable steps) {
    return Stage.live(
        step.compareTo(Progress.EMPTIED) > 0 ? Timing.AFTER_RESTARTS : Timing.PREPARATION,
        text,
        hosts,
        () -> {
          progress = step;
          steps.run();
        });
  }

  private boolean isLeft(Progress step) {
    return step.compareTo(progress) > 0;
  }

  private static String names(Collection<String> names) {
    return Format.shortList(names.stream().distinct().sorted().toList());
  }

  private @Nullable PendingMoves readIfServing(PlanContext present) {
    PartitionMoveSteps steps = PartitionMoveSteps.of(present).orElse(null);
    if (steps == null
        || steps.brokers().reachable().stream().noneMatch(b -> b.process().isListening())) {
      return null;
    }
    try {
      return PendingMoves.read(present, steps, reach, run.nodeQueries());
    } catch (UnreadableException e) {
      // Install may repair the cluster. Until it answers, no move excuses a risk of the restarts.
      return null;
    }
  }

  private PendingMoves read(PlanContext present) {
    try {
      PartitionMoveSteps steps = PartitionMoveSteps.of(present).orElseThrow();
      PendingMoves pending = PendingMoves.read(present, steps, reach, run.nodeQueries());
      run.stopAtError(pending.refusals());
      return pending;
    } catch (UnreadableException e) {
      throw run.refuse(
          null,
          "the places of the replicas cannot be read",
          e.why(),
          "Check the brokers with 'groundwork status', then run the same command again.");
    }
  }

  private PartitionMover mover(PendingMoves pending) {
    return new PartitionMover(
        run, pending.steps(), bytesPerSecond, PartitionMover.Scope.PARTITIONS);
  }
}
