package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.LogDirectories.StoredReplica;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.moves.DiskSpace.NoRoomException;
import io.groundwork.controller.component.kafka.moves.DiskSpace.Volume;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks;
import io.groundwork.controller.component.kafka.partitions.SpaceAvailable;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What happens to the replicas in the log directories that the inventory no longer has for a
 * broker.
 *
 * @param moves to the broker's other directories; only for {@link Way#MOVE}
 * @param replicas the number of replicas concerned
 * @param bytes their size
 * @param unmovable further ones, whose names are too long for a move. The broker copies them from
 *     other brokers after its restart
 */
record DroppedDirectories(
    Broker broker,
    Way way,
    List<PlannedMove> moves,
    int replicas,
    long bytes,
    List<PartitionLayout> unmovable) {

  /** How the replicas get into the remaining directories. */
  enum Way {
    /** The running broker moves them. */
    MOVE,
    /** The broker first restarts with its former and its new directories, and then moves them. */
    ADD_THEN_MOVE,
    /**
     * The broker copies them from other brokers after its start. Kafka moves nothing on a broker
     * that is stopped or has an offline directory.
     */
    COPY
  }

  /**
   * Plans for a broker with dropped directories.
   *
   * @param mayRestart whether the broker may restart before the rest of the plan is applied
   * @throws NoRoomException if the replicas do not fit into the remaining directories
   */
  static DroppedDirectories plan(
      Brokers brokers,
      Broker broker,
      Answer.Layout layout,
      boolean mayRestart,
      NodeQueries nodeQueries)
      throws UnreadableException, NoRoomException {
    List<PartitionLayout> own =
        layout.partitions().stream().filter(p -> p.target().contains(broker.id())).toList();
    LogDirectoryChange change = broker.logDirectories();
    if (broker.process().isListening() && layout.brokers().contains(broker.id())) {
      BrokerDisks disks = BrokerDisks.read(brokers, broker, nodeQueries);
      if (disks.offline().isEmpty() && change.added().isEmpty()) {
        List<PlannedMove> moves = moves(broker, own, disks);
        long bytes = moves.stream().mapToLong(PlannedMove::bytes).sum();
        List<PartitionLayout> unmovable =
            lacking(broker, own.stream().filter(each -> !isMovable(each)).toList(), nodeQueries);
        return new DroppedDirectories(broker, Way.MOVE, moves, moves.size(), bytes, unmovable);
      }
      if (disks.offline().isEmpty() && mayRestart && canRunWithBoth(broker)) {
        return missing(broker, Way.ADD_THEN_MOVE, own, nodeQueries);
      }
    }
    return missing(broker, Way.COPY, own, nodeQueries);
  }

  /** A new directory with content may be a copy of a former one, or the same by another path. */
  private static boolean canRunWithBoth(Broker broker) {
    LogDirectoryChange change = broker.logDirectories();
    for (String added : change.added()) {
      FileFact there = broker.process().facts().file(added);
      boolean isNested =
          change.dropped().stream()
              .anyMatch(
                  d -> PathFileSystem.isWithin(d, added) || PathFileSystem.isWithin(added, d));
      if (isNested || (there != null && !(there.isDirectory() && there.entries().isEmpty()))) {
        return false;
      }
    }
    return true;
  }

  /** Counts the replicas that the remaining directories lack. */
  private static DroppedDirectories missing(
      Broker broker, Way way, List<PartitionLayout> own, NodeQueries nodeQueries)
      throws UnreadableException, NoRoomException {
    List<PartitionLayout> lacking = lacking(broker, own, nodeQueries);
    List<PartitionLayout> missing =
        lacking.stream()
            .filter(p -> way == Way.COPY ? p.target().size() > 1 : isMovable(p))
            .toList();
    long bytes = missing.stream().mapToLong(PartitionLayout::largestReplicaBytes).sum();
    List<String> wanted = broker.settings().logDirs();
    // The size of a directory that does not exist yet is unknown.
    if (way == Way.COPY && bytes > 0) {
      List<Answer.Disk> disks = BrokerDisks.disks(broker, wanted, nodeQueries);
      if (disks.size() == wanted.size() && bytes > SpaceAvailable.free(disks)) {
        throw noRoom(broker, bytes);
      }
    }
    List<PartitionLayout> unmovable =
        lacking.stream().filter(p -> way != Way.COPY && !isMovable(p)).toList();
    return new DroppedDirectories(broker, way, List.of(), missing.size(), bytes, unmovable);
  }

  private static List<PartitionLayout> lacking(
      Broker broker, List<PartitionLayout> partitions, NodeQueries nodeQueries)
      throws UnreadableException {
    Set<String> there =
        partitions.isEmpty()
            ? Set.of()
            : PartitionDirectories.query(broker.host(), nodeQueries).names();
    return partitions.stream().filter(each -> !there.contains(each.toString())).toList();
  }

  private static boolean isMovable(PartitionLayout partition) {
    return PlannedMove.canChooseDirectory(partition.toString());
  }

  /** Says why a topic's replicas stay in their directory. */
  static String tooLong(String topics) {
    return "the name of %s is too long for a move between log directories (at most %d characters with the partition's number)"
        .formatted(topics, PlannedMove.LONGEST_NAME);
  }

  /** Puts the largest replicas first into the directory that is least full. */
  private static List<PlannedMove> moves(
      Broker broker, List<PartitionLayout> own, BrokerDisks disks) throws NoRoomException {
    DiskSpace space = new DiskSpace(List.of(disks));
    Predicate<Volume> stays = volume -> broker.settings().logDirs().contains(volume.path());
    Map<String, Volume> leaving = new HashMap<>();
    Map<String, Volume> begun = new HashMap<>();
    for (Volume volume : space.volumes()) {
      for (StoredReplica replica : volume.measured().directory().replicas()) {
        (stays.test(volume) ? begun : leaving).put(replica.partition(), volume);
      }
    }
    List<PartitionLayout> largestFirst =
        own.stream()
            .filter(partition -> leaving.containsKey(partition.toString()))
            .sorted(Comparator.comparingLong(PartitionLayout::largestReplicaBytes).reversed())
            .toList();
    List<PlannedMove> moves = new ArrayList<>();
    for (PartitionLayout each : largestFirst) {
      long bytes = each.largestReplicaBytes();
      Volume from = Objects.requireNonNull(leaving.get(each.toString()));
      // A replica that is in both kinds of directories is being moved, perhaps by an earlier run.
      Volume to = begun.get(each.toString());
      if (to == null) {
        to =
            space
                .emptiest(broker.id(), bytes, stays.and(volume -> volume.canTake(from, bytes)))
                .orElseThrow(() ->
                    noRoom(
                        broker,
                        largestFirst.stream()
                            .mapToLong(PartitionLayout::largestReplicaBytes)
                            .sum()));
        to.take(from, bytes);
      }
      moves.add(PlannedMove.within(each, Map.of(broker.id(), to.path())));
    }
    // Those that cannot move have taken their room, too.
    moves.removeIf(each -> each.directories().isEmpty());
    moves.sort(Comparator.comparingLong(PlannedMove::bytes));
    return moves;
  }

  private static NoRoomException noRoom(Broker broker, long bytes) {
    return new NoRoomException(
        broker.id(),
        "the replicas of "
            + String.join(", ", broker.logDirectories().dropped())
            + " ("
            + Format.bytes(bytes)
            + ")");
  }

  /** Returns the names of the brokers' hosts. */
  static Set<String> hosts(List<DroppedDirectories> changes) {
    return changes.stream().map(each -> each.broker().name()).collect(Collectors.toSet());
  }

  /** Returns the former and the new directories, the former first. */
  List<String> both() {
    return Stream.concat(
            broker.process().directories().stream(), broker.logDirectories().added().stream())
        .toList();
  }

  /** Describes the plan for the user. */
  String line() {
    String what = Format.count(replicas, "replica") + " (" + Format.bytes(bytes) + ")";
    String wanted = String.join(", ", broker.settings().logDirs());
    String how =
        switch (way) {
          case MOVE -> "the broker first moves " + what + " to " + wanted;
          case ADD_THEN_MOVE ->
              "the broker first restarts with the new directories, and moves "
                  + what
                  + " to "
                  + wanted;
          case COPY ->
              "the broker then copies "
                  + what
                  + " from other brokers to "
                  + wanted
                  + "; only --throttle limits the rate";
        };
    return "log_dirs no longer has "
        + String.join(", ", broker.logDirectories().dropped())
        + ": "
        + how
        + (unmovable.isEmpty()
            ? ""
            : "; "
                + tooLong(
                    Format.shortList(
                        unmovable.stream().map(PartitionLayout::topic).distinct().toList()))
                + ", so the broker copies that from other brokers after its restart");
  }
}
