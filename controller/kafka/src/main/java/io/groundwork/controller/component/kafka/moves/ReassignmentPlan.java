package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaPlace;
import io.groundwork.controller.component.kafka.partitions.SpaceAvailable.Arrival;
import io.groundwork.controller.component.kafka.topics.TopicValidation;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The partition moves that balance the load of the brokers, and their cost.
 *
 * @param before the current placement of all partitions
 * @param after the new placement, in the same order
 */
record ReassignmentPlan(List<PartitionPlacement> before, List<PartitionPlacement> after) {

  /**
   * The move of one partition.
   *
   * @param bytes the number of bytes that one new replica has to copy
   * @param directories the log directories of the replicas that are copied, by broker id; a new
   *     replica without one is put where its broker chooses
   */
  record PlannedMove(PartitionMove move, long bytes, Map<Integer, String> directories) {

    /** A file name has at most 255 characters, and Kafka adds 40 to that of a moving replica. */
    static final int LONGEST_NAME = 215;

    PlannedMove {
      directories = canChooseDirectory(move.toString()) ? directories : Map.of();
    }

    /** Checks whether Kafka puts a replica, such as orders-0, into a directory on request. */
    static boolean canChooseDirectory(String partition) {
      return partition.length() <= LONGEST_NAME;
    }

    PlannedMove(PartitionMove move, long bytes) {
      this(move, bytes, Map.of());
    }

    /** Returns the move of a partition that keeps its brokers. */
    static PlannedMove within(PartitionLayout partition, Map<Integer, String> directories) {
      return new PlannedMove(
          new PartitionMove(
              partition.topic(), partition.number(), partition.target(), partition.target()),
          partition.largestReplicaBytes(),
          directories);
    }

    /** Returns the ids of the brokers that get a new replica. */
    List<Integer> added() {
      return move.to().stream().filter(id -> !move.from().contains(id)).toList();
    }

    /** Returns the ids of the brokers that move their replica to another directory. */
    List<Integer> within() {
      return move.from().stream().filter(directories::containsKey).toList();
    }

    /** Returns the ids of all brokers that copy the partition. */
    List<Integer> receivers() {
      return Stream.concat(added().stream(), within().stream()).toList();
    }

    /** Returns the number of bytes that these brokers copy. */
    long copiedBytes() {
      return bytes * receivers().size();
    }

    List<Arrival> arrivals() {
      return receivers().stream().map(id -> new Arrival(id, directories.get(id), bytes)).toList();
    }

    List<ReplicaPlace> places() {
      return directories.entrySet().stream()
          .map(
              each -> new ReplicaPlace(move.topic(), move.number(), each.getKey(), each.getValue()))
          .toList();
    }
  }

  /**
   * Plans an even distribution of the partitions, with the replicas of each in different racks.
   *
   * @param racks the racks of the brokers that will hold partitions, by broker id
   */
  static ReassignmentPlan of(Answer.Layout layout, Map<Integer, String> racks) {
    List<PartitionPlacement> before = new ArrayList<>();
    for (PartitionLayout each : layout.partitions()) {
      before.add(
          new PartitionPlacement(
              each.topic(), each.number(), each.target(), each.largestReplicaBytes()));
    }
    List<PartitionPlacement> fitting =
        before.stream().map(each -> fit(each, racks.keySet())).toList();
    return new ReassignmentPlan(before, RackSpread.balance(fitting, racks));
  }

  /**
   * Drops the replicas of a test topic that the brokers have no room for. Such a topic may stay in
   * the cluster, and no inventory can give it fewer replicas.
   */
  private static PartitionPlacement fit(PartitionPlacement partition, Set<Integer> brokers) {
    if (partition.replicas().size() <= brokers.size()
        || !TopicValidation.isReserved(partition.topic())) {
      return partition;
    }
    return partition.on(
        partition.replicas().stream()
            .sorted(Comparator.comparing(id -> !brokers.contains(id)))
            .limit(brokers.size())
            .toList());
  }

  /**
   * Returns the moves, the smallest first, so that most of them are complete if the run ends early.
   */
  List<PlannedMove> steps() {
    List<PlannedMove> steps = new ArrayList<>();
    for (int i = 0; i < before.size(); i++) {
      PartitionPlacement is = before.get(i);
      PartitionPlacement will = after.get(i);
      if (!is.equals(will)) {
        PartitionMove move =
            new PartitionMove(is.topic(), is.number(), is.replicas(), will.replicas());
        steps.add(new PlannedMove(move, is.bytes()));
      }
    }
    steps.sort(Comparator.comparingLong(PlannedMove::copiedBytes));
    return steps;
  }

  /**
   * Returns the moves whose partitions still have the replicas they had when the plan was made.
   * Changes that others have made since are not reverted.
   */
  static List<PlannedMove> unchanged(List<PlannedMove> steps, Answer.Layout layout) {
    Map<String, List<Integer>> now = new HashMap<>();
    layout.partitions().forEach(each -> now.put(each.toString(), each.target()));
    return steps.stream()
        .filter(
            plannedMove -> plannedMove.move().from().equals(now.get(plannedMove.move().toString())))
        .toList();
  }

  /** Splits the moves into batches that copy for about one minute each. */
  static List<List<PlannedMove>> batches(List<PlannedMove> steps, long bytesPerSecond) {
    List<List<PlannedMove>> batches = new ArrayList<>();
    long most = 60 * bytesPerSecond;
    long bytes = 0;
    for (PlannedMove plannedMove : steps) {
      List<PlannedMove> last = batches.isEmpty() ? List.of() : batches.get(batches.size() - 1);
      if (last.isEmpty() || last.size() >= 200 || bytes + plannedMove.copiedBytes() > most) {
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.get(batches.size() - 1).add(plannedMove);
      bytes += plannedMove.copiedBytes();
    }
    return batches;
  }

  /**
   * Returns a summary for the user: bytes to copy, minimum duration, and the changes per broker.
   */
  List<String> lines(long bytesPerSecond, Map<Integer, String> hosts) {
    List<PlannedMove> steps = steps();
    Map<Integer, Long> receives = receives(steps);
    List<String> lines = new ArrayList<>();
    lines.add(cost(steps, before.size(), bytesPerSecond));
    TreeMap<Integer, String> ids = new TreeMap<>(hosts);
    before.forEach(p -> p.replicas().forEach(id -> ids.putIfAbsent(id, "not in the inventory")));
    ids.forEach((id, host) ->
        lines.add(
            "broker %d (%s): replicas %d -> %d, preferred leaders %d -> %d, receives %s"
                .formatted(
                    id,
                    host,
                    replicas(before, id),
                    replicas(after, id),
                    leaders(before, id),
                    leaders(after, id),
                    Format.bytes(receives.getOrDefault(id, 0L)))));
    return lines;
  }

  /** Describes how much the moves copy, and their minimum duration. */
  static String cost(List<PlannedMove> steps, int partitions, long bytesPerSecond) {
    long most = receives(steps).values().stream().mapToLong(Long::longValue).max().orElse(0);
    return "%d of %d partitions to change, %s to copy; at %s/s per broker, this takes at least %d s"
        .formatted(
            steps.size(),
            partitions,
            Format.bytes(steps.stream().mapToLong(PlannedMove::copiedBytes).sum()),
            Format.bytes(bytesPerSecond),
            most / bytesPerSecond);
  }

  /** Returns the bytes that each broker copies, by its id. */
  private static Map<Integer, Long> receives(List<PlannedMove> steps) {
    Map<Integer, Long> receives = new TreeMap<>();
    steps.forEach(s -> s.receivers().forEach(id -> receives.merge(id, s.bytes(), Long::sum)));
    return receives;
  }

  private static long replicas(List<PartitionPlacement> partitions, int id) {
    return partitions.stream().filter(p -> p.replicas().contains(id)).count();
  }

  private static long leaders(List<PartitionPlacement> partitions, int id) {
    return partitions.stream().filter(p -> p.replicas().get(0) == id).count();
  }

  /**
   * The brokers of a partition.
   *
   * @param replicas broker ids, the preferred leader first
   * @param bytes the number of bytes that a new replica has to copy
   */
  record PartitionPlacement(String topic, int number, List<Integer> replicas, long bytes) {
    PartitionPlacement {
      replicas = List.copyOf(replicas);
    }

    /** Returns the same partition on other brokers. */
    PartitionPlacement on(List<Integer> others) {
      return new PartitionPlacement(topic, number, others, bytes);
    }
  }
}
