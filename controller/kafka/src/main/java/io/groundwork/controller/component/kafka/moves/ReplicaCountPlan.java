package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.kafka.moves.DiskSpace.NoRoomException;
import io.groundwork.controller.component.kafka.moves.DiskSpace.Volume;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Plans another number of replicas for topics. Replicas that stay do not move.
 *
 * <p>A new replica goes to a broker with room: in the rack with the fewest replicas of the
 * partition, then with the fewest of the topic, then with the fewest of all. Replicas are dropped
 * in the opposite order, those out of sync first, and the preferred leader last.
 */
final class ReplicaCountPlan {
  private final Map<Integer, String> racks;
  private final DiskSpace space;
  private final Predicate<Volume> usable;
  private final Map<String, Map<Integer, Integer>> held = new HashMap<>();
  private final Map<Integer, Integer> total = new HashMap<>();

  /**
   * @param racks the racks of the brokers that may get replicas, by id
   * @param space the directories of the brokers that run; is changed to the state after the moves
   * @param usable the directories that may get replicas
   */
  ReplicaCountPlan(Map<Integer, String> racks, DiskSpace space, Predicate<Volume> usable) {
    this.racks = new TreeMap<>(racks);
    this.space = space;
    this.usable = usable;
  }

  /**
   * Returns the moves, the smallest first.
   *
   * @param wanted the number of replicas by topic, at most that of the brokers
   * @throws NoRoomException if no broker has room for a replica
   */
  List<PlannedMove> moves(List<PartitionLayout> layout, Map<String, Integer> wanted)
      throws NoRoomException {
    layout.forEach(each -> each.target().forEach(id -> count(each.topic(), id, 1)));
    List<PlannedMove> moves = new ArrayList<>();
    List<PartitionLayout> largestFirst = new ArrayList<>(layout);
    largestFirst.sort(Comparator.comparingLong(PartitionLayout::largestReplicaBytes).reversed());
    for (PartitionLayout each : largestFirst) {
      Integer replicas = wanted.get(each.topic());
      if (replicas != null && replicas != each.target().size()) {
        moves.add(move(each, replicas));
      }
    }
    moves.sort(Comparator.comparingLong(PlannedMove::copiedBytes));
    return moves;
  }

  private PlannedMove move(PartitionLayout partition, int wanted) throws NoRoomException {
    List<Integer> replicas = new ArrayList<>(partition.target());
    long bytes = partition.largestReplicaBytes();
    Map<Integer, String> directories = new TreeMap<>();
    while (replicas.size() > wanted) {
      Integer broker = surplus(partition, replicas);
      replicas.remove(/* element */ broker);
      count(partition.topic(), broker, -1);
    }
    while (replicas.size() < wanted) {
      int broker = next(partition, replicas);
      replicas.add(broker);
      count(partition.topic(), broker, 1);
      Optional<Volume> volume = directory(broker, bytes);
      volume.ifPresent(each -> each.add(bytes));
      volume.ifPresent(each -> directories.put(broker, each.path()));
    }
    return new PlannedMove(
        new PartitionMove(partition.topic(), partition.number(), partition.target(), replicas),
        bytes,
        directories);
  }

  private Integer surplus(PartitionLayout partition, List<Integer> replicas) {
    return replicas.stream()
        .max(
            Comparator.<Integer, Boolean>comparing(id -> !partition.inSync().contains(id))
                .thenComparing(id -> !id.equals(replicas.get(0)))
                .thenComparing(crowding(partition, replicas)))
        .orElseThrow();
  }

  /** Racks matter more than room: a full rack is an error, not a reason to share another one. */
  private int next(PartitionLayout partition, List<Integer> replicas) throws NoRoomException {
    long bytes = partition.largestReplicaBytes();
    int broker =
        racks.keySet().stream()
            .filter(id -> !replicas.contains(id))
            .min(
                Comparator.<Integer, Boolean>comparing(id -> inRack(id, replicas) > 0)
                    .thenComparing(id -> !hasRoom(id, bytes))
                    .thenComparing(crowding(partition, replicas)))
            .orElseThrow();
    if (!hasRoom(broker, bytes)) {
      throw new NoRoomException(
          broker, "a further replica of " + partition + " (" + Format.bytes(bytes) + ")");
    }
    return broker;
  }

  private Comparator<Integer> crowding(PartitionLayout partition, List<Integer> replicas) {
    Map<Integer, Integer> ofTopic = held.getOrDefault(partition.topic(), Map.of());
    return Comparator.<Integer>comparingLong(id -> inRack(id, replicas))
        .thenComparingInt(id -> ofTopic.getOrDefault(id, 0))
        .thenComparingInt(id -> total.getOrDefault(id, 0));
  }

  private long inRack(int broker, List<Integer> replicas) {
    return replicas.stream().filter(id -> Objects.equals(racks.get(id), racks.get(broker))).count();
  }

  /** A broker that does not run yet is measured once it does. */
  private boolean hasRoom(int broker, long bytes) {
    return space.of(broker).isEmpty() || directory(broker, bytes).isPresent();
  }

  private Optional<Volume> directory(int broker, long bytes) {
    return space.emptiest(broker, bytes, usable.and(volume -> bytes <= volume.room()));
  }

  private void count(String topic, int broker, int change) {
    held.computeIfAbsent(topic, name -> new HashMap<>()).merge(broker, change, Integer::sum);
    total.merge(broker, change, Integer::sum);
  }
}
