package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.TopicSettings;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.moves.DiskSpace.NoRoomException;
import io.groundwork.controller.component.kafka.moves.DroppedDirectories.Way;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.component.kafka.partitions.ReplicaSteps;
import io.groundwork.controller.component.kafka.partitions.SpaceAvailable;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The moves of replicas that the inventory needs now, read from the running cluster. Reading
 * changes nothing.
 */
final class PendingMoves {
  private final Brokers brokers;
  private final PartitionMoveSteps steps;
  private final NodeQueries nodeQueries;
  private final List<Finding> refusals = new ArrayList<>();
  private final List<DroppedDirectories> dropped = new ArrayList<>();
  private ReplicaCounts counts = ReplicaCounts.NONE;
  private List<PlannedMove> replicaMoves = List.of();
  private List<PlannedMove> interrupted = List.of();
  private boolean hasOwnThrottles;
  private Set<String> internal = Set.of();
  private @Nullable String internalObstacle;

  /**
   * What a run may change.
   *
   * @param topics whether it changes the topics
   * @param hosts the hosts whose brokers it may restart
   * @param stages whether it may start or restart some brokers before it applies the rest
   */
  record Reach(boolean topics, Set<String> hosts, boolean stages) {}

  private PendingMoves(PartitionMoveSteps steps, NodeQueries nodeQueries) {
    this.brokers = steps.brokers();
    this.steps = steps;
    this.nodeQueries = nodeQueries;
  }

  /**
   * @throws UnreadableException if the cluster does not answer
   */
  static PendingMoves read(
      PlanContext planContext, PartitionMoveSteps steps, Reach reach, NodeQueries nodeQueries)
      throws UnreadableException {
    PendingMoves pending = new PendingMoves(steps, nodeQueries);
    Map<String, TopicSettings> declared =
        reach.topics() ? TopicSettings.of(planContext.inventory()) : Map.of();
    pending.read(declared, reach);
    boolean hasAllBrokers =
        steps.brokers().unreachable().ids().isEmpty()
            && steps.brokers().all().stream().allMatch(each -> reach.hosts().contains(each.name()));
    return hasAllBrokers && !planContext.isRepair() && pending.refusals.isEmpty()
        ? pending.withInternalTopics(planContext, declared, reach)
        : pending;
  }

  /**
   * The inventory has not asked for these replicas, so what hinders them refuses nothing else. The
   * run fails at its end instead: see {@link #missingReplicas}.
   */
  private PendingMoves withInternalTopics(
      PlanContext planContext, Map<String, TopicSettings> declared, Reach reach) {
    PendingMoves grown = new PendingMoves(steps, nodeQueries);
    try {
      Map<String, TopicSettings> missing =
          InternalReplicas.missing(planContext, brokers, nodeQueries);
      if (missing.isEmpty()) {
        return this;
      }
      Map<String, TopicSettings> all = new TreeMap<>(declared);
      all.putAll(missing);
      grown.read(all, reach);
      grown.internal = missing.keySet();
      if (grown.refusals.isEmpty()) {
        return grown;
      }
      internalObstacle = grown.refusals.getFirst().seen();
    } catch (UnreadableException e) {
      internalObstacle = e.why();
    }
    return this;
  }

  /** Returns the finding about internal topics whose replicas this run cannot add. */
  Optional<Finding> missingReplicas(Level level) {
    return Optional.ofNullable(internalObstacle)
        .map(why ->
            new Finding(
                null,
                TopicChecklist.KAFKA_REPLICAS,
                level,
                "Kafka's internal topics cannot get the replicas that they may lack",
                why,
                "Remove the cause, then run install again. To keep fewer replicas, list them in kafka.topics.",
                false));
  }

  private void read(Map<String, TopicSettings> declared, Reach reach) throws UnreadableException {
    Answer.Throttled own =
        UnreadableException.expect(new ReplicaSteps(brokers).ownThrottles(nodeQueries));
    hasOwnThrottles = !own.brokers().isEmpty() || !own.topics().isEmpty();
    counts = ReplicaCounts.read(brokers, declared, nodeQueries);
    refusals.addAll(counts.refusals());
    List<Broker> dropping =
        brokers.reachable().stream()
            .filter(
                b -> reach.hosts().contains(b.name()) && !b.logDirectories().dropped().isEmpty())
            .toList();
    if (own.topics().isEmpty() && counts.all().isEmpty() && dropping.isEmpty()) {
      return;
    }
    Answer.Layout layout = steps.layout(nodeQueries);
    Map<Boolean, List<PlannedMove>> running =
        PartitionMover.movesInProgress(layout).stream()
            .collect(Collectors.partitioningBy(each -> own.topics().contains(each.move().topic())));
    interrupted = running.getOrDefault(true, List.of());
    try {
      for (Broker broker : dropping) {
        dropped.add(DroppedDirectories.plan(brokers, broker, layout, reach.stages(), nodeQueries));
      }
      replicaMoves = counts.all().isEmpty() ? List.of() : planReplicas(layout);
    } catch (NoRoomException e) {
      refusals.add(noRoom(e));
    }
    dropped.forEach(this::checkUnmovable);
    checkOthers(running.getOrDefault(false, List.of()));
  }

  private List<PlannedMove> planReplicas(Answer.Layout layout)
      throws UnreadableException, NoRoomException {
    List<BrokerDisks> disks = new ArrayList<>();
    for (Broker broker : brokers.reachable()) {
      if (broker.process().isListening() && layout.brokers().contains(broker.id())) {
        disks.add(BrokerDisks.read(brokers, broker, nodeQueries));
      }
    }
    return new ReplicaCountPlan(
            steps.racks(steps.hosts().keySet()), new DiskSpace(disks), this::mayGetReplicas)
        .moves(layout.partitions(), counts.all());
  }

  /** A dropped directory gets none, unless the broker has no other one yet. */
  private boolean mayGetReplicas(DiskSpace.Volume volume) {
    Broker broker = brokers.withId(volume.broker());
    List<String> leaving = broker.logDirectories().dropped();
    return !leaving.contains(volume.path()) || leaving.containsAll(broker.process().directories());
  }

  private Finding noRoom(NoRoomException e) {
    return Finding.error(
        brokers.withId(e.broker()).name(),
        TopicChecklist.KAFKA_SPACE,
        "the log directories have no room for " + e.getMessage(),
        "the disk would overflow, and the broker would stop using it",
        SpaceAvailable.ACTION);
  }

  /** A replica that cannot move must have another one to be copied from. */
  private void checkUnmovable(DroppedDirectories change) {
    int replicas = Math.min(3, brokers.all().size());
    String host = change.broker().name();
    String why = "no other broker has a replica from which it could be copied";
    for (String topic :
        change.unmovable().stream()
            .filter(each -> each.target().size() == 1 && !counts.more().containsKey(each.topic()))
            .map(PartitionLayout::topic)
            .distinct()
            .toList()) {
      String seen = DroppedDirectories.tooLong(topic);
      List<String> keys = List.of("components", Broker.NAME, "topics", topic, "replicas");
      refusals.add(
          replicas == 1
              ? Finding.error(
                  host, TopicChecklist.KAFKA_MOVE, seen, why, LogDirectoryChange.BY_HAND)
              : Finding.error(
                  host,
                  TopicChecklist.KAFKA_MOVE,
                  seen,
                  why,
                  Advice.of(
                      new AdviceStep.EditInventory(keys, String.valueOf(replicas)),
                      AdviceStep.again())));
    }
  }

  private void checkOthers(List<PlannedMove> foreign) {
    boolean movesWithin = dropped.stream().anyMatch(d -> d.way() != Way.COPY && d.replicas() > 0);
    if (!foreign.isEmpty() && (movesWithin || !counts.all().isEmpty())) {
      refusals.add(
          Finding.error(
              null,
              TopicChecklist.KAFKA_REASSIGNMENT,
              "a reassignment that install has not started is running: "
                  + Format.shortList(foreign.stream().map(each -> each.move().toString()).toList()),
              "install has to move replicas, too, and both would compete for the same brokers",
              "Wait until it has ended (kafka-reassign-partitions.sh --list), or cancel it (--cancel). If it is an interrupted 'groundwork rebalance', run that again."));
    }
    if (!counts.all().isEmpty() && !brokers.unreachable().ids().isEmpty()) {
      refusals.add(
          Finding.error(
              null,
              TopicChecklist.KAFKA_REPLICAS,
              "the number of replicas changes, but brokers "
                  + brokers.unreachable().ids()
                  + " are away",
              "the replicas could not be spread over all brokers and racks",
              "Run this command again when all hosts can be reached. If one is gone for good, remove it first: groundwork remove --host NAME --gone"));
    }
  }

  PartitionMoveSteps steps() {
    return steps;
  }

  /** Returns the reasons why the moves must not begin. */
  List<Finding> refusals() {
    return refusals;
  }

  /** Returns Kafka's own topics that get more replicas because of the cluster's size. */
  Set<String> internal() {
    return internal;
  }

  ReplicaCounts counts() {
    return counts;
  }

  /** Returns the moves that change the number of replicas of these topics. */
  List<PlannedMove> replicaMoves(Map<String, Integer> topics) {
    return replicaMoves.stream().filter(each -> topics.containsKey(each.move().topic())).toList();
  }

  /** Returns the brokers whose dropped directories hold replicas. */
  List<DroppedDirectories> dropped() {
    return dropped.stream()
        .filter(each -> each.replicas() > 0 || !each.unmovable().isEmpty())
        .toList();
  }

  List<DroppedDirectories> dropped(Way way) {
    return dropped().stream().filter(each -> each.way() == way).toList();
  }

  /**
   * Returns the brokers that get a cordon. Kafka would prefer a dropped directory that is empty.
   */
  List<Broker> toCordon() {
    return dropped.stream()
        .filter(each -> each.way() == Way.MOVE && steps().cordons().isPresent())
        .map(DroppedDirectories::broker)
        .toList();
  }

  /** Returns the hosts whose dropped directories are emptied, or would be if there were room. */
  Set<String> emptiedHosts() {
    Set<String> hosts = new TreeSet<>();
    dropped().stream()
        .filter(each -> each.way() != Way.COPY)
        .forEach(each -> hosts.add(each.broker().name()));
    refusals.stream().flatMap(refusal -> Stream.ofNullable(refusal.host())).forEach(hosts::add);
    return hosts;
  }

  /** Returns the hosts whose brokers do not serve. */
  Set<String> stoppedHosts() {
    return brokers.reachable().stream()
        .filter(broker -> !broker.process().isListening())
        .map(Broker::name)
        .collect(Collectors.toSet());
  }

  /** Returns the moves that an earlier install has started, and that Kafka still carries out. */
  List<PlannedMove> interrupted() {
    return interrupted;
  }

  /** Checks whether an earlier install has left throttles. */
  boolean hasOwnThrottles() {
    return hasOwnThrottles;
  }
}
