package io.groundwork.controller.component.kafka.moves;

import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PartitionPlacement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Distributes the replicas of all partitions evenly over the brokers, as {@link PartitionBalancer}
 * does, and those of each partition over as many racks as possible.
 *
 * <p>A replica that shares a rack with another one of its partition changes places with a replica
 * of another partition, so that each broker keeps its number of replicas. Only where no such
 * exchange is found does another broker take the replica: racks matter more than an even load.
 */
final class RackSpread {
  /** How many partitions are considered for an exchange, so that planning takes seconds. */
  private static final int MOST_CANDIDATES = 200;

  private final Map<Integer, String> racks;
  private final int rackCount;
  private final List<PartitionPlacement> placements;
  private final Map<String, List<Integer>> topics = new HashMap<>();
  private final int[] indexInTopic;
  private final Map<String, Map<Integer, Integer>> held = new HashMap<>();
  private final Map<Integer, Integer> total = new HashMap<>();
  private final Map<Integer, Integer> led = new HashMap<>();

  private RackSpread(List<PartitionPlacement> placements, Map<Integer, String> racks) {
    this.racks = new LinkedHashMap<>(new TreeMap<>(racks));
    this.rackCount = new HashSet<>(racks.values()).size();
    this.placements = new ArrayList<>(placements);
    this.indexInTopic = new int[placements.size()];
    for (int i = 0; i < placements.size(); i++) {
      PartitionPlacement each = placements.get(i);
      List<Integer> ofTopic = topics.computeIfAbsent(each.topic(), topic -> new ArrayList<>());
      indexInTopic[i] = ofTopic.size();
      ofTopic.add(i);
      each.replicas().forEach(id -> count(each.topic(), id, 1));
      led.merge(each.replicas().get(0), 1, Integer::sum);
    }
  }

  /**
   * Returns the new placements, in the same order. A placement that cannot be improved stays.
   *
   * @param racks the racks of the brokers that may hold replicas, by broker id
   */
  static List<PartitionPlacement> balance(
      List<PartitionPlacement> partitions, Map<Integer, String> racks) {
    List<PartitionPlacement> best = partitions;
    boolean canStay = partitions.stream().allMatch(p -> racks.keySet().containsAll(p.replicas()));
    while (true) {
      List<PartitionPlacement> even = new PartitionBalancer(best, racks.keySet()).balance();
      RackSpread spread = new RackSpread(even, racks);
      spread.improve();
      if (spread.placements.equals(even)) {
        return even;
      }
      if (canStay && Arrays.compare(new RackSpread(best, racks).flaws(), spread.flaws()) <= 0) {
        return best;
      }
      best = spread.placements;
      canStay = true;
    }
  }

  private void improve() {
    for (int i = 0; i < placements.size(); i++) {
      while (isCrowded(i)) {
        improve(i);
      }
    }
  }

  /** Checks whether the partition's replicas could be in more racks. */
  private boolean isCrowded(int partition) {
    List<Integer> replicas = placements.get(partition).replicas();
    return racksOf(replicas) < Math.min(replicas.size(), rackCount);
  }

  private int racksOf(List<Integer> replicas) {
    int distinct = 0;
    for (int i = 0; i < replicas.size(); i++) {
      distinct += sharesRack(replicas, i) ? 0 : 1;
    }
    return distinct;
  }

  /** Checks whether a replica before this one is in the same rack. */
  private boolean sharesRack(List<Integer> replicas, int position) {
    String rack = racks.get(replicas.get(position));
    for (int i = 0; i < position; i++) {
      if (Objects.equals(racks.get(replicas.get(i)), rack)) {
        return true;
      }
    }
    return false;
  }

  /** Moves one replica to a rack that the partition does not use yet; its leader stays. */
  private void improve(int partition) {
    PartitionPlacement placement = placements.get(partition);
    List<Integer> replicas = placement.replicas();
    int position =
        IntStream.range(1, replicas.size())
            .filter(i -> sharesRack(replicas, i))
            .max()
            .orElseThrow();
    int from = replicas.get(position);
    if (exchangeWithinTopic(partition, from) || exchangeWithAny(partition, from)) {
      return;
    }
    int to =
        racks.keySet().stream()
            .filter(id -> isElsewhere(id, replicas))
            .min(Comparator.comparing(id -> total.getOrDefault(id, 0)))
            .orElseThrow();
    replace(partition, from, to);
  }

  private boolean isElsewhere(int broker, List<Integer> replicas) {
    String rack = racks.get(broker);
    for (int id : replicas) {
      if (Objects.equals(racks.get(id), rack)) {
        return false;
      }
    }
    return true;
  }

  private boolean exchangeWithinTopic(int partition, int from) {
    List<Integer> others = topics.getOrDefault(placements.get(partition).topic(), List.of());
    for (int i = 1; i < others.size() && i <= MOST_CANDIDATES; i++) {
      if (exchange(partition, others.get((indexInTopic[partition] + i) % others.size()), from)) {
        return true;
      }
    }
    return false;
  }

  private boolean exchangeWithAny(int partition, int from) {
    for (int i = 1; i < placements.size() && i <= MOST_CANDIDATES; i++) {
      if (exchange(partition, (partition + i) % placements.size(), from)) {
        return true;
      }
    }
    return false;
  }

  /** Exchanges a replica for one of the other partition, if that is good for both. */
  private boolean exchange(int partition, int other, int from) {
    List<Integer> replicas = placements.get(partition).replicas();
    List<Integer> theirs = placements.get(other).replicas();
    // Preferred leaders stay, unless there is no other replica.
    for (int position = theirs.size() == 1 ? 0 : 1; position < theirs.size(); position++) {
      int to = theirs.get(position);
      if (!theirs.contains(from)
          && isElsewhere(to, replicas)
          && racksOf(replaced(theirs, to, from)) >= racksOf(theirs)
          && staysEven(
              placements.get(partition).topic(), placements.get(other).topic(), from, to)) {
        replace(partition, from, to);
        replace(other, to, from);
        return true;
      }
    }
    return false;
  }

  /** Checks whether both topics are as evenly distributed after the exchange as before. */
  private boolean staysEven(String topic, String other, int from, int to) {
    return topic.equals(other)
        || (held(topic, to) < held(topic, from) && held(other, from) < held(other, to));
  }

  private int held(String topic, int broker) {
    return held.getOrDefault(topic, Map.of()).getOrDefault(broker, 0);
  }

  private void replace(int partition, int from, int to) {
    PartitionPlacement placement = placements.get(partition);
    placements.set(partition, placement.on(replaced(placement.replicas(), from, to)));
    count(placement.topic(), from, -1);
    count(placement.topic(), to, 1);
  }

  private static List<Integer> replaced(List<Integer> replicas, int from, int to) {
    List<Integer> replaced = new ArrayList<>(replicas);
    replaced.set(replicas.indexOf(from), to);
    return replaced;
  }

  private void count(String topic, int broker, int change) {
    held.computeIfAbsent(topic, t -> new HashMap<>()).merge(broker, change, Integer::sum);
    total.merge(broker, change, Integer::sum);
  }

  /** Returns what is to be small, the most important first: crowded partitions, uneven brokers. */
  private long[] flaws() {
    long crowded = IntStream.range(0, placements.size()).filter(this::isCrowded).count();
    long uneven = squares(total.values());
    for (Map<Integer, Integer> ofTopic : held.values()) {
      uneven += squares(ofTopic.values());
    }
    return new long[] {crowded, uneven, squares(led.values())};
  }

  /** Returns the sum of the squares, which is smallest if all numbers are equal. */
  private static long squares(Collection<Integer> counts) {
    return counts.stream().mapToLong(count -> (long) count * count).sum();
  }
}
