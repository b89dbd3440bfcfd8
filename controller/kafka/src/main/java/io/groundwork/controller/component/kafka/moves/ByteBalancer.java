package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.LogDirectories.StoredReplica;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.kafka.moves.DiskSpace.Volume;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the moves that make all log directories equally full, between brokers and within them.
 *
 * <p>First the directories above the average give replicas to those below it, the largest that
 * leave both on their side. Then any two directories move or exchange one replica at a time, as
 * long as that brings them clearly closer. Every step lowers the variance, so planning ends. No
 * broker gets two replicas of a partition, no partition loses a rack, and no disk is overfilled.
 */
final class ByteBalancer {
  /** Directories that differ by less are left alone, so that new messages cause no moves. */
  static final double TOLERATED = 0.08;

  /** Once something moves, directories are brought this close. */
  private static final double AIM = 0.03;

  /** Differences of fewer bytes are not worth a move. */
  private static final long NOISE = 64 << 10;

  /** How many replicas are considered for one step, so that planning takes seconds. */
  private static final int CANDIDATES = 200;

  private static final Comparator<Replica> BY_SIZE =
      Comparator.<Replica>comparingLong(replica -> replica.bytes).thenComparingInt(r -> r.index);

  private final List<Volume> volumes;
  private final Map<Integer, String> racks;
  private final List<Partition> partitions = new ArrayList<>();
  private final Map<Volume, NavigableSet<Replica>> held = new HashMap<>();

  /**
   * @param brokers its planned brokers, the preferred leader first
   */
  private record Partition(PartitionLayout layout, List<Integer> brokers, List<Replica> replicas) {}

  /** A replica that may move. */
  private static final class Replica {
    private final int index;
    private final long bytes;
    private final Partition partition;
    private final Volume origin;
    private Volume volume;

    Replica(int index, long bytes, Partition partition, Volume origin) {
      this.index = index;
      this.bytes = bytes;
      this.partition = partition;
      this.origin = origin;
      this.volume = origin;
    }

    /** Returns a key that sorts before all replicas of this size. */
    Replica withSize(double size) {
      return new Replica(-1, (long) size, partition, origin);
    }
  }

  /**
   * @param space is changed to the state after the moves
   * @param racks the racks of all brokers, by id
   */
  ByteBalancer(List<PartitionLayout> layout, DiskSpace space, Map<Integer, String> racks) {
    this.volumes = new ArrayList<>(space.volumes());
    this.racks = racks;
    Map<String, Partition> byName = new HashMap<>();
    for (PartitionLayout each : layout) {
      Partition partition = new Partition(each, new ArrayList<>(each.target()), new ArrayList<>());
      partitions.add(partition);
      byName.put(each.toString(), partition);
    }
    int index = 0;
    for (Volume volume : volumes) {
      held.put(volume, new TreeSet<>(BY_SIZE));
      for (StoredReplica stored : volume.measured().directory().replicas()) {
        Partition partition = byName.get(stored.partition());
        if (partition != null
            && !stored.isArriving()
            && PlannedMove.canChooseDirectory(stored.partition())
            && partition.brokers().contains(volume.broker())) {
          Replica replica = new Replica(index++, stored.bytes(), partition, volume);
          partition.replicas().add(replica);
          held(volume).add(replica);
        }
      }
    }
  }

  /** Returns the moves, the smallest first; none if the directories are even. */
  List<PlannedMove> balance() {
    if (isUneven(volumes)) {
      double average =
          volumes.stream().mapToDouble(volume -> volume.load() * volume.capacity()).sum()
              / volumes.stream().mapToDouble(Volume::capacity).sum();
      boolean isChanged = true;
      while (isChanged) {
        isChanged =
            forPairs((full, empty) -> approach(full, empty, average))
                || forPairs(this::moveOne)
                || forPairs(this::exchangeOne);
      }
    }
    return partitions.stream()
        .flatMap(partition -> Stream.ofNullable(move(partition)))
        .sorted(Comparator.comparingLong(PlannedMove::copiedBytes))
        .toList();
  }

  /** Checks whether two of the directories differ by more than is tolerated. */
  static boolean isUneven(List<Volume> volumes) {
    List<Volume> sorted =
        volumes.stream().sorted(Comparator.comparingDouble(Volume::load)).toList();
    return sorted.size() > 1 && differ(sorted.get(sorted.size() - 1), sorted.get(0), TOLERATED);
  }

  private static boolean differ(Volume full, Volume empty, double by) {
    return full.load() > empty.load() * (1 + by) && evening(full, empty) > NOISE;
  }

  /** Returns the bytes that would make two directories equally full. */
  private static double evening(Volume full, Volume empty) {
    return (full.load() - empty.load()) / (1 / full.capacity() + 1 / empty.capacity());
  }

  /**
   * Tries a step on all uneven pairs, the fullest and emptiest first. Returns whether any worked.
   */
  private boolean forPairs(BiPredicate<Volume, Volume> step) {
    volumes.sort(Comparator.comparingDouble(Volume::load));
    boolean isChanged = false;
    for (int full = volumes.size() - 1; full > 0; full--) {
      for (int empty = 0; empty < full; empty++) {
        while (differ(volumes.get(full), volumes.get(empty), AIM)
            && step.test(volumes.get(full), volumes.get(empty))) {
          isChanged = true;
        }
      }
    }
    return isChanged;
  }

  private boolean approach(Volume full, Volume empty, double average) {
    double most =
        Math.min(
            (full.load() - average) * full.capacity(), (average - empty.load()) * empty.capacity());
    return move(closest(full, most, smallest(full, empty), most, r -> mayMove(r, empty)), empty);
  }

  private boolean moveOne(Volume full, Volume empty) {
    double ideal = evening(full, empty);
    return move(
        closest(full, ideal, smallest(full, empty), 1.8 * ideal, r -> mayMove(r, empty)), empty);
  }

  /** Returns the size below which even all replicas together would hardly make a difference. */
  private double smallest(Volume full, Volume empty) {
    return Math.max(1, evening(full, empty) / (20.0 * Math.max(1, held(full).size())));
  }

  /** An exchange copies two replicas, so it must remove a good part of the difference. */
  private boolean exchangeOne(Volume full, Volume empty) {
    double ideal = evening(full, empty);
    for (Replica small : held(empty).stream().limit(CANDIDATES).toList()) {
      Replica large =
          mayMove(small, full)
              ? closest(
                  full,
                  small.bytes + ideal,
                  small.bytes + 0.25 * ideal,
                  small.bytes + 1.75 * ideal,
                  other -> !small.partition.replicas().contains(other) && mayMove(other, empty))
              : null;
      if (large != null) {
        return move(large, empty) && move(small, full);
      }
    }
    return false;
  }

  /** Returns the allowed replica of a directory whose size is closest to the ideal one. */
  private @Nullable Replica closest(
      Volume volume, double ideal, double least, double most, Predicate<Replica> allowed) {
    NavigableSet<Replica> replicas = held(volume);
    if (replicas.isEmpty() || least > most) {
      return null;
    }
    Replica key = replicas.first().withSize(ideal + 1);
    return Stream.of(replicas.headSet(key, false).descendingSet(), replicas.tailSet(key, true))
        .flatMap(side -> Stream.ofNullable(first(side, least, most, allowed)))
        .min(Comparator.comparingDouble(replica -> Math.abs(replica.bytes - ideal)))
        .orElse(null);
  }

  private static @Nullable Replica first(
      Iterable<Replica> replicas, double least, double most, Predicate<Replica> allowed) {
    int tried = 0;
    for (Replica replica : replicas) {
      if (replica.bytes < least || replica.bytes > most || tried++ == CANDIDATES) {
        return null;
      } else if (allowed.test(replica)) {
        return replica;
      }
    }
    return null;
  }

  private boolean mayMove(Replica replica, Volume to) {
    int from = replica.volume.broker();
    List<Integer> brokers = replica.partition.brokers();
    boolean keepsBrokers =
        from == to.broker() || (!brokers.contains(to.broker()) && keepsRacks(brokers, from, to));
    return keepsBrokers && to.canTake(replica.volume, replica.bytes);
  }

  /** Checks that the partition gets a new rack, or gives up none. */
  private boolean keepsRacks(List<Integer> brokers, int from, Volume to) {
    return !hasOtherInRack(brokers, from, to.broker()) || hasOtherInRack(brokers, from, from);
  }

  private boolean hasOtherInRack(List<Integer> brokers, int except, int of) {
    return brokers.stream()
        .anyMatch(id -> id != except && Objects.equals(racks.get(id), racks.get(of)));
  }

  private boolean move(@Nullable Replica replica, Volume to) {
    if (replica == null) {
      return false;
    }
    List<Integer> brokers = replica.partition.brokers();
    brokers.set(brokers.indexOf(replica.volume.broker()), to.broker());
    held(replica.volume).remove(replica);
    held(to).add(replica);
    to.take(replica.volume, replica.bytes);
    replica.volume = to;
    return true;
  }

  private NavigableSet<Replica> held(Volume volume) {
    return Objects.requireNonNull(held.get(volume));
  }

  /** Returns what has become of a partition; null if its replicas are where they were. */
  private static @Nullable PlannedMove move(Partition partition) {
    List<Volume> origins = partition.replicas().stream().map(replica -> replica.origin).toList();
    Map<Integer, String> directories = new TreeMap<>();
    partition.replicas().stream()
        .filter(replica -> !origins.contains(replica.volume))
        .forEach(replica -> directories.put(replica.volume.broker(), replica.volume.path()));
    PartitionLayout layout = partition.layout();
    return directories.isEmpty()
        ? null
        : new PlannedMove(
            new PartitionMove(
                layout.topic(), layout.number(), layout.target(), partition.brokers()),
            layout.largestReplicaBytes(),
            directories);
  }
}
