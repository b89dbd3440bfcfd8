package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import io.groundwork.controller.report.Event.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Passes when a broker has the partitions that the cluster assigns to it. Checked right before its
 * start if a log directory had no meta.properties when facts were gathered, or if the inventory has
 * dropped one.
 *
 * <p>Kafka does not check this: it starts, and creates every missing partition empty. If such a
 * broker is the only one in sync, the others follow it and truncate their replicas; if all were
 * down, it may be elected before them. So a broker that is about to start must have all of its
 * partitions, even those that others could replicate to it: they would be copied onto whatever is
 * below an unmounted disk. A serving broker hands its partitions over before it restarts, so it
 * only needs those that no other broker has in sync.
 *
 * <p>A broker without partitions in the cluster may start: it is new, or its first start failed. So
 * may a broker that got an additional log directory.
 */
record BrokerDataPresent(Brokers brokers, Broker broker, boolean serves) implements MetadataGate {

  @Override
  public String name() {
    return "data in place";
  }

  @Override
  public String host() {
    return broker.name();
  }

  /**
   * Short, because ZooKeeper already serves, and a missing disk does not appear by waiting. Without
   * ZooKeeper, another broker has to start first. A serving broker waits for others that copy.
   */
  @Override
  public Duration timeout() {
    return serves
        ? Duration.ofMinutes(10)
        : Duration.ofSeconds(brokers.metadataStore().needsBroker() ? 180 : 30);
  }

  /** The reason names the partitions that others still copy, so it changes with progress. */
  @Override
  public boolean extendsOnProgress() {
    return serves;
  }

  /** Empty, because no running service explains missing data. */
  @Override
  public List<Suspect> suspects() {
    return List.of();
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    AssignedPartitions state = PartitionAssignments.read(brokers, own(), nodeQueries);
    List<PartitionReplicas> counted = counted(state);
    if (counted.isEmpty()) {
      return new Verdict.Pass("the cluster expects no partition on broker " + broker.id());
    }
    Missing missing = missing(counted, nodeQueries);
    if (missing.partitions().isEmpty()) {
      return new Verdict.Pass("partitions found in its log directories: " + counted.size());
    }
    return serves && missing.partitions().stream().allMatch(p -> isBeingCopied(p, state))
        ? new Verdict.NotYet(
            "other brokers still copy " + LogDirectoryChange.some(missing.partitions()))
        : RollingRestartPolicy.verdict(refusal(missing, state));
  }

  /**
   * Returns the reasons against a start now. If they cannot be determined, there are none, unless a
   * directory was dropped.
   */
  List<Finding> refused(NodeQueries nodeQueries) {
    try {
      AssignedPartitions state = PartitionAssignments.read(brokers, own(), nodeQueries);
      Missing missing = missing(counted(state), nodeQueries);
      return missing.partitions().isEmpty() ? List.of() : List.of(refusal(missing, state));
    } catch (UnreadableException e) {
      return broker.logDirectories().droppedUnasked(nodeQueries).stream().toList();
    }
  }

  private BrokerSet own() {
    return new BrokerSet(List.of(broker.id()), false);
  }

  /**
   * Returns the partitions that must exist. One without any in-sync replica never had a leader, so
   * nothing was written to it.
   */
  private List<PartitionReplicas> counted(AssignedPartitions state) {
    return state.partitions().stream()
        .filter(p -> !p.inSync().isEmpty())
        .filter(p -> !serves || !isOnServingBroker(p.inSync(), state))
        .toList();
  }

  private boolean onlyHere(PartitionReplicas partition) {
    return partition.inSync().stream().allMatch(id -> id == broker.id());
  }

  private boolean isOnServingBroker(List<Integer> ids, AssignedPartitions state) {
    return ids.stream().anyMatch(id -> id != broker.id() && state.registeredBrokers().contains(id));
  }

  private boolean isBeingCopied(PartitionReplicas partition, AssignedPartitions state) {
    return partition.inSync().contains(broker.id())
        && isOnServingBroker(partition.replicas(), state);
  }

  /**
   * Partitions that the broker must not start without.
   *
   * @param bare its log directories without meta.properties
   */
  private record Missing(List<PartitionReplicas> partitions, List<String> bare) {}

  /** A dropped directory may take replicas with it that the cluster no longer counts on. */
  private Missing missing(List<PartitionReplicas> counted, NodeQueries nodeQueries)
      throws UnreadableException {
    if (counted.isEmpty()) {
      return new Missing(List.of(), List.of());
    }
    PartitionDirectories there = PartitionDirectories.query(broker.host(), nodeQueries);
    LogDirectoryChange change = broker.logDirectories();
    // Only a directory that the broker has not run with can hold an outdated copy. If there is
    // none, the dropped ones are not read: their disk may be dead.
    boolean mayHaveCopies =
        !change.added().isEmpty()
            && counted.stream()
                .anyMatch(
                    PartitionDirectories.query(broker.host(), change.added(), nodeQueries)::holds);
    Set<String> left = mayHaveCopies ? change.leftBehind(serves, nodeQueries) : Set.of();
    boolean isBare = !there.unmarked().isEmpty();
    return new Missing(
        counted.stream()
            .filter(p -> !there.holds(p) || left.contains(p.toString()))
            .filter(
                p -> isBare || (!change.dropped().isEmpty() && p.inSync().contains(broker.id())))
            .toList(),
        there.unmarked());
  }

  /** Describes a broker without data that has run, while no other broker can answer. */
  static Finding unanswered(Broker broker, PlanContext planContext) {
    return RollingRestartPolicy.missingData(
        broker.name(),
        "broker "
            + broker.id()
            + " has run here, but there is no meta.properties in "
            + String.join(
                ", ",
                PartitionDirectories.unmarked(broker.host(), planContext.facts(broker.host()))),
        "it would start with empty partitions, and no other broker has data from which it could"
            + " copy them",
        "If a disk is not mounted, mount it. If the data is in another place, correct"
            + " kafka.log_dirs. If you have added a log directory, start the broker without it"
            + " first. If the data is lost, start with an empty cluster: groundwork reset"
            + " --delete-data "
            + planContext.inventory().cluster()
            + ", then groundwork install.");
  }

  private Finding refusal(Missing lack, AssignedPartitions state) {
    List<PartitionReplicas> missing = lack.partitions();
    List<String> dropped = broker.logDirectories().dropped();
    if (!dropped.isEmpty() && (serves || lack.bare().isEmpty())) {
      return RollingRestartPolicy.missingData(
          broker.name(),
          LogDirectoryChange.DROPPED
              + String.join(", ", dropped)
              + ", and the other directories lack the data of "
              + LogDirectoryChange.some(missing),
          why(missing),
          "Install moves partitions only on a running broker whose directories are all online, and into no new directory that has content. If that holds, run it again. Otherwise put the directory back, or give these topics more replicas (kafka.topics). "
              + LogDirectoryChange.BY_HAND
              + " If the disk is lost: systemctl stop kafka there, then groundwork rebuild --host "
              + broker.name()
              + ".");
    }
    return RollingRestartPolicy.missingData(
        broker.name(),
        "no meta.properties in "
            + String.join(", ", lack.bare())
            + ", and the log directories lack partitions of broker "
            + broker.id()
            + ": "
            + LogDirectoryChange.some(missing),
        why(missing),
        "If a disk is not mounted, mount it. If the data is in another place, correct"
            + " kafka.log_dirs. Then run the command again. If the data is lost, run "
            + others(state)
            + "groundwork rebuild --host "
            + broker.name()
            + ". If data would be lost, it names the topics and changes nothing until you accept"
            + " the loss with --lose.");
  }

  private String why(List<PartitionReplicas> missing) {
    TreeSet<String> topics = new TreeSet<>();
    missing.stream().filter(this::onlyHere).forEach(p -> topics.add(p.topic()));
    if (!topics.isEmpty()) {
      return "no other broker has all data of "
          + LogDirectoryChange.some(topics)
          + ": this broker would start with empty partitions, and the other replicas would be"
          + " truncated to match";
    }
    return missing.stream().anyMatch(p -> p.inSync().contains(broker.id()))
        ? "this broker is still in the ISR: it could become leader without data,"
            + " and the"
            + " other brokers would delete theirs"
        : "if its disk is not mounted, the broker would copy these partitions again to the file"
            + " system below the mount point";
  }

  /**
   * Returns the advice to start other stopped brokers first: they may have the data, but serve it
   * only while they run.
   */
  private String others(AssignedPartitions state) {
    String down =
        brokers.all().stream()
            .filter(b -> b.id() != broker.id() && !state.registeredBrokers().contains(b.id()))
            .map(Broker::name)
            .collect(Collectors.joining(","));
    return down.isEmpty() ? "" : "groundwork start --only kafka --limit " + down + ", then ";
  }
}
