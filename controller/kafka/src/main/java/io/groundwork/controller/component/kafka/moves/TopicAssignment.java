package io.groundwork.controller.component.kafka.moves;

import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PartitionPlacement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** Assigns the partitions of one topic to brokers, by a quota of replicas for each broker. */
final class TopicAssignment {
  private final List<PartitionPlacement> partitions;
  private final int[] brokers;
  private final boolean[][] before;
  private final boolean[][] assigned;
  private final int[] held;
  private final int[] missing;

  /**
   * @param brokers ids of the brokers that may hold replicas, in ascending order
   */
  TopicAssignment(List<PartitionPlacement> partitions, int[] brokers) {
    this.partitions = partitions;
    this.brokers = brokers;
    this.before = new boolean[partitions.size()][brokers.length];
    this.held = new int[brokers.length];
    this.missing = new int[partitions.size()];
    for (int partition = 0; partition < before.length; partition++) {
      for (int id : partitions.get(partition).replicas()) {
        int broker = Arrays.binarySearch(brokers, id);
        if (broker < 0) {
          missing[partition]++;
        } else {
          before[partition][broker] = true;
          held[broker]++;
        }
      }
    }
    this.assigned = Arrays.stream(before).map(boolean[]::clone).toArray(boolean[][]::new);
  }

  /** Returns how many replicas a broker holds before anything moves. */
  int held(int broker) {
    return held[broker];
  }

  int replicas() {
    return partitions.stream().mapToInt(each -> each.replicas().size()).sum();
  }

  long meanBytes() {
    return (long) partitions.stream().mapToLong(PartitionPlacement::bytes).average().orElse(0);
  }

  /**
   * Moves replicas until every broker has its quota.
   *
   * @param quotas replicas by broker; they differ by one at most
   * @param leaders preferred leaders of other topics by broker; this topic's are added
   */
  List<PartitionPlacement> place(int[] quotas, int[] leaders) {
    int[] room = new int[brokers.length];
    for (int broker = 0; broker < brokers.length; broker++) {
      release(broker, held[broker] - quotas[broker]);
      room[broker] = Math.max(0, quotas[broker] - held[broker]);
    }
    // Partitions that miss most replicas have the least choice.
    sorted(IntStream.range(0, missing.length), Comparator.comparingInt(p -> -missing[p]))
        .forEach(partition -> fill(partition, room));
    int[] chosen = new LeaderAssignment(assigned, previousLeaders()).choose(leaders);
    List<PartitionPlacement> placed = new ArrayList<>();
    for (int partition = 0; partition < assigned.length; partition++) {
      placed.add(placement(partition, brokers[chosen[partition]]));
    }
    return placed;
  }

  /**
   * Takes replicas from a broker: of partitions that miss none yet if possible, then small ones.
   */
  private void release(int broker, int count) {
    if (count > 0) {
      Comparator<Integer> order = Comparator.comparingInt(partition -> missing[partition]);
      sorted(
              IntStream.range(0, assigned.length).filter(partition -> assigned[partition][broker]),
              order.thenComparingLong(partition -> partitions.get(partition).bytes()))
          .limit(count)
          .forEach(partition -> {
            assigned[partition][broker] = false;
            missing[partition]++;
          });
    }
  }

  private static IntStream sorted(IntStream partitions, Comparator<Integer> order) {
    return partitions.boxed().sorted(order).toList().stream().mapToInt(each -> each);
  }

  private void fill(int partition, int[] room) {
    for (; missing[partition] > 0; missing[partition]--) {
      int best = -1;
      int full = -1;
      for (int broker = 0; broker < room.length; broker++) {
        if (room[broker] > 0 && !assigned[partition][broker]) {
          // Back to where it was, if that is possible, since nothing is copied then.
          boolean better = best < 0 || rank(partition, broker, room) > rank(partition, best, room);
          best = better ? broker : best;
        } else if (!assigned[partition][broker]) {
          full = broker;
        }
      }
      if (best < 0) {
        best = full;
        makeRoom(best, room);
      }
      assigned[partition][best] = true;
      room[best]--;
    }
  }

  private int rank(int partition, int broker, int[] room) {
    return room[broker] + (before[partition][broker] ? 1 << 30 : 0);
  }

  /**
   * Moves another partition from a full broker to one with room. There always is one that the
   * second does not have: it holds no more than the full one, and the partition that needs the room
   * is on it, but not on the full one.
   */
  private void makeRoom(int full, int[] room) {
    int free = IntStream.range(0, room.length).filter(b -> room[b] > 0).findFirst().orElseThrow();
    int cheapest = -1;
    long least = Long.MAX_VALUE;
    for (int partition = 0; partition < assigned.length && least > 0; partition++) {
      if (assigned[partition][full] && !assigned[partition][free]) {
        // One that is copied to the full broker anyway can as well be copied to the other.
        long cost = before[partition][full] ? partitions.get(partition).bytes() + 1 : 0;
        if (cost < least) {
          least = cost;
          cheapest = partition;
        }
      }
    }
    assigned[cheapest][full] = false;
    assigned[cheapest][free] = true;
    room[full]++;
    room[free]--;
  }

  private int[] previousLeaders() {
    return partitions.stream()
        .mapToInt(each -> Arrays.binarySearch(brokers, each.replicas().get(0)))
        .toArray();
  }

  /** Orders the replicas: the leader, those that stay as they were ordered, then the new ones. */
  private PartitionPlacement placement(int partition, int leader) {
    PartitionPlacement old = partitions.get(partition);
    List<Integer> order = new ArrayList<>(List.of(leader));
    for (int id : old.replicas()) {
      int broker = Arrays.binarySearch(brokers, id);
      if (id != leader && broker >= 0 && assigned[partition][broker]) {
        order.add(id);
      }
    }
    for (int broker = 0; broker < brokers.length; broker++) {
      if (assigned[partition][broker] && !order.contains(brokers[broker])) {
        order.add(brokers[broker]);
      }
    }
    return old.on(order);
  }

  /**
   * Chooses the preferred leader of each partition of a topic among its replicas, so that brokers
   * lead equally many, and as few leaders change as a greedy choice allows.
   */
  private static final class LeaderAssignment {
    private static final int NONE = -1;
    private final boolean[][] replicas;
    private final int[] leaders;
    private final int[] led;

    /**
     * @param replicas by partition and broker
     * @param previous the broker that led each partition; negative where it is not there any more
     */
    LeaderAssignment(boolean[][] replicas, int[] previous) {
      this.replicas = replicas;
      this.leaders = new int[replicas.length];
      this.led = new int[replicas.length == 0 ? 0 : replicas[0].length];
      Arrays.fill(leaders, NONE);
      int share = led.length == 0 ? 0 : (replicas.length + led.length - 1) / led.length;
      for (int partition = 0; partition < replicas.length; partition++) {
        int broker = previous[partition];
        if (broker >= 0 && replicas[partition][broker] && led[broker] < share) {
          lead(partition, broker);
        }
      }
    }

    private void lead(int partition, int broker) {
      if (leaders[partition] != NONE) {
        led[leaders[partition]]--;
      }
      leaders[partition] = broker;
      led[broker]++;
    }

    /**
     * Returns the leading broker of each partition.
     *
     * @param total preferred leaders of other topics by broker, which decide between brokers that
     *     lead equally many of this one; this topic's are added
     */
    int[] choose(int[] total) {
      for (int partition = 0; partition < replicas.length; partition++) {
        if (leaders[partition] == NONE) {
          int best = NONE;
          for (int broker = 0; broker < led.length; broker++) {
            if (replicas[partition][broker] && (best == NONE || leadsLess(broker, best, total))) {
              best = broker;
            }
          }
          lead(partition, best);
        }
      }
      for (int broker = 0; broker < led.length; ) {
        broker = handOver(broker) ? 0 : broker + 1;
      }
      for (int broker = 0; broker < led.length; broker++) {
        total[broker] += led[broker];
      }
      return leaders;
    }

    private boolean leadsLess(int broker, int other, int[] total) {
      return led[broker] != led[other] ? led[broker] < led[other] : total[broker] < total[other];
    }

    /**
     * Lets a broker lead one partition less, and one that leads at least two fewer one more,
     * directly or over others between them. Where this finds nothing for any broker, no choice is
     * more even.
     */
    private boolean handOver(int from) {
      if (led[from] - Arrays.stream(led).min().orElse(0) < 2) {
        return false;
      }
      int[] by = new int[led.length]; // the partition over which a broker was reached
      Arrays.fill(by, NONE);
      Deque<Integer> open = new ArrayDeque<>();
      open.add(from);
      while (!open.isEmpty()) {
        int at = open.remove();
        for (int partition = 0; partition < replicas.length; partition++) {
          if (leaders[partition] != at) {
            continue;
          }
          for (int broker = 0; broker < led.length; broker++) {
            if (replicas[partition][broker] && by[broker] == NONE && broker != from) {
              by[broker] = partition;
              open.add(broker);
              if (led[broker] <= led[from] - 2) {
                follow(by, from, broker);
                return true;
              }
            }
          }
        }
      }
      return false;
    }

    private void follow(int[] by, int from, int to) {
      for (int broker = to; broker != from; ) {
        int partition = by[broker];
        int previous = leaders[partition];
        lead(partition, broker);
        broker = previous;
      }
    }
  }
}
