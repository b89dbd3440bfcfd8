package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Passes when a broker has the partitions that the cluster assigns to it. Checked right before its
 * start, and before a restart without one of its log directories.
 *
 * <p>Kafka does not check this: it starts, and creates every missing partition empty. If such a
 * broker is the only one in sync, the others follow it and truncate their replicas; if all were
 * down, it may be elected before them. So a stopped broker must have the partitions that it may
 * lead, with all messages that it or another broker is known to have had. With an empty directory,
 * or during a restore, it must have all of its partitions, even those that others could replicate
 * to it: they would be copied onto whatever is below an unmounted disk, or be overwritten by the
 * restore. A serving broker hands its partitions over before it restarts, so it only needs those
 * that no other broker has in sync.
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
    try {
      return compare(nodeQueries);
    } catch (UnreadableException e) {
      if (serves
          || data().state() != BrokerData.State.INTACT
          || !broker.logDirectories().dropped().isEmpty()) {
        throw e;
      }
      // The cluster may need this very broker to answer.
      return new Verdict.Pass("its log directories agree with their checkpoints; " + e.why());
    }
  }

  private BrokerData data() {
    return BrokerData.of(broker);
  }

  private Optional<Finding> shortage(AssignedPartitions state, NodeQueries nodeQueries)
      throws UnreadableException {
    return serves
        ? Optional.empty()
        : new RoomForReplicas(brokers, broker.host(), broker.process().facts())
            .refusal(state, nodeQueries);
  }

  private Verdict compare(NodeQueries nodeQueries) throws UnreadableException {
    AssignedPartitions state = PartitionAssignments.read(brokers, own(), nodeQueries);
    List<PartitionReplicas> counted = counted(state);
    if (counted.isEmpty()) {
      return new Verdict.Pass("the cluster expects no partition on broker " + broker.id());
    }
    Missing missing = missing(state, nodeQueries);
    if (missing.partitions().isEmpty()) {
      return shortage(state, nodeQueries)
          .<Verdict>map(RollingRestartPolicy::verdict)
          .orElse(
              new Verdict.Pass("partitions compared with its log directories: " + counted.size()));
    }
    return serves && missing.partitions().stream().allMatch(p -> isBeingCopied(p, state))
        ? new Verdict.NotYet(
            "other brokers still copy " + LogDirectoryChange.some(missing.partitions()))
        : RollingRestartPolicy.verdict(refusal(missing));
  }

  /**
   * Returns the reasons against a start now. If they cannot be determined, there are none, unless a
   * directory was dropped.
   */
  List<Finding> refused(NodeQueries nodeQueries) {
    try {
      AssignedPartitions state = PartitionAssignments.read(brokers, own(), nodeQueries);
      Missing missing = missing(state, nodeQueries);
      return missing.partitions().isEmpty()
          ? shortage(state, nodeQueries).stream().toList()
          : List.of(refusal(missing));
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
  private Missing missing(AssignedPartitions state, NodeQueries nodeQueries)
      throws UnreadableException {
    List<PartitionReplicas> counted = counted(state);
    if (counted.isEmpty()) {
      return new Missing(List.of(), List.of());
    }
    PartitionDirectories there = data().query(nodeQueries);
    LogDirectoryChange change = broker.logDirectories();
    // Only a directory that the broker has not run with can hold an outdated copy. If there is
    // none, the dropped ones are not read: their disk may be dead.
    boolean mayHaveCopies =
        !change.added().isEmpty()
            && counted.stream()
                .anyMatch(
                    PartitionDirectories.query(broker.host(), change.added(), nodeQueries)::holds);
    Set<String> left = mayHaveCopies ? change.leftBehind(serves, nodeQueries) : Set.of();
    boolean needsAll =
        (!there.unmarked().isEmpty()
                && (change.lacksData() || !change.added().containsAll(there.unmarked())))
            || (data().isGuardClosed() && !data().incomplete().isEmpty());
    ReplicaComparison replicas = new ReplicaComparison(brokers, own(), data());
    Set<String> outdated = serves ? Set.of() : replicas.outdated(state, nodeQueries);
    Predicate<PartitionReplicas> mayLead =
        p ->
            replicas.mayLead(p, state)
                || (p.inSync().contains(broker.id()) && !change.dropped().isEmpty());
    return new Missing(
        counted.stream()
            .filter(p ->
                !there.holds(p) || left.contains(p.toString()) || outdated.contains(p.toString()))
            .filter(p -> needsAll || mayLead.test(p))
            .toList(),
        there.unmarked());
  }

  private Finding refusal(Missing lack) {
    List<PartitionReplicas> missing = lack.partitions();
    List<String> dropped = broker.logDirectories().dropped();
    if (!dropped.isEmpty() && (serves || lack.bare().isEmpty())) {
      return broker
          .logDirectories()
          .droppedData(
              "and the other directories lack the data of " + LogDirectoryChange.some(missing),
              why(missing),
              "Install moves partitions only on a running broker whose directories are all online, and into no new directory that has content. If that holds, run it again. Otherwise put the directory back, or give these topics more replicas (kafka.topics). "
                  + LogDirectoryChange.BY_HAND
                  + " If the disk is lost: systemctl stop kafka there, then groundwork rebuild --host "
                  + broker.name()
                  + ".");
    }
    return RollingRestartPolicy.missingData(
        broker.name(),
        (lack.bare().isEmpty()
                ? ""
                : "no meta.properties in " + String.join(", ", lack.bare()) + ", and ")
            + "the log directories lack "
            + (lack.bare().isEmpty() ? "all or part of the " : "")
            + "partitions of broker "
            + broker.id()
            + ": "
            + LogDirectoryChange.some(missing),
        why(missing),
        advice(lack));
  }

  private String why(List<PartitionReplicas> missing) {
    TreeSet<String> topics = new TreeSet<>();
    missing.stream().filter(this::onlyHere).forEach(p -> topics.add(p.topic()));
    if (!topics.isEmpty()) {
      return "no other broker has all data of "
          + LogDirectoryChange.some(topics)
          + ": this broker would start without it, and the other replicas would be"
          + " truncated to match";
    }
    return missing.stream().anyMatch(p -> p.inSync().contains(broker.id()))
        ? "this broker is still in the ISR: it could become leader without data,"
            + " and the"
            + " other brokers would delete theirs"
        : "the broker would copy these partitions again, perhaps below the mount point of a missing disk, or into a restore that is under way";
  }

  private Advice advice(Missing lack) {
    String host = broker.name();
    List<AdviceStep> rebuild = new ArrayList<>();
    if (serves) {
      rebuild.add(HostTask.STOP_UNIT.on(host, Broker.UNIT));
    }
    rebuild.add(AdviceStep.run("rebuild", "--host", host));
    String directory =
        Stream.of(lack.bare(), data().lacking().keySet(), broker.settings().logDirs())
            .flatMap(Collection::stream)
            .findFirst()
            .orElseThrow();
    Advice rest =
        Advice.when(
                Premise.DATA_ELSEWHERE,
                HostTask.RESTORE_DATA.on(host, directory),
                AdviceStep.again())
            .or(Premise.DATA_LOST, rebuild.toArray(AdviceStep[]::new));
    return lack.bare().isEmpty()
        ? rest
        : Advice.when(
                Premise.DISK_UNMOUNTED, HostTask.MOUNT_DISK.on(host, directory), AdviceStep.again())
            .or(rest);
  }
}
