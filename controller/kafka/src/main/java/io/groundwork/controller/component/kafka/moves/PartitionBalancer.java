package io.groundwork.controller.component.kafka.moves;

import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PartitionPlacement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Distributes the replicas of all partitions evenly over the brokers.
 *
 * <p>Even means: within each topic, and in total, no broker holds two replicas more than another.
 * (Within each topic, because otherwise only the smallest partitions would move, and new brokers
 * would get no load.) Preferred leaders are even within each topic, as far as its replicas allow.
 *
 * <p>One greedy pass: {@link ReplicaQuotas} decides how many replicas of a topic each broker gets,
 * as close as possible to what it holds; {@link TopicAssignment} then moves only what is above a
 * quota, small partitions first. An even distribution is left as it is. The pass does not search
 * for the fewest bytes that could be copied: that takes minutes for 10,000 partitions.
 */
public final class PartitionBalancer {
  private final List<PartitionPlacement> partitions;
  private final int[] brokers;

  /**
   * @param brokers ids of the brokers that may hold replicas
   * @throws IllegalArgumentException if a partition has more replicas than there are brokers
   */
  public PartitionBalancer(List<PartitionPlacement> partitions, Collection<Integer> brokers) {
    this.partitions = List.copyOf(partitions);
    this.brokers = new TreeSet<>(brokers).stream().mapToInt(id -> id).toArray();
    for (PartitionPlacement each : partitions) {
      if (each.replicas().size() > this.brokers.length) {
        throw new IllegalArgumentException(
            each.topic()
                + " has "
                + each.replicas().size()
                + " replicas, which is more than the number of brokers");
      }
    }
  }

  /** Returns the new placements in the same order; a partition that stays is equal to before. */
  public List<PartitionPlacement> balance() {
    Map<String, List<Integer>> topics = new TreeMap<>();
    for (int i = 0; i < partitions.size(); i++) {
      topics.computeIfAbsent(partitions.get(i).topic(), name -> new ArrayList<>()).add(i);
    }
    List<TopicAssignment> assignments = new ArrayList<>();
    for (List<Integer> indexes : topics.values()) {
      assignments.add(new TopicAssignment(indexes.stream().map(partitions::get).toList(), brokers));
    }
    int[][] quotas = ReplicaQuotas.of(assignments, brokers.length);
    List<PartitionPlacement> even = new ArrayList<>(partitions);
    int[] leaders = new int[brokers.length];
    int topic = 0;
    for (List<Integer> indexes : topics.values()) {
      List<PartitionPlacement> placed = assignments.get(topic).place(quotas[topic], leaders);
      for (int i = 0; i < placed.size(); i++) {
        even.set(indexes.get(i), placed.get(i));
      }
      topic++;
    }
    return even;
  }

  /**
   * Decides how many replicas of each topic every broker gets, so that the numbers differ by one at
   * most within each topic and in total.
   */
  private static final class ReplicaQuotas {
    private final List<TopicAssignment> topics;
    private final int[][] quotas;
    private final int[] totals;

    private ReplicaQuotas(List<TopicAssignment> topics, int brokers) {
      this.topics = topics;
      this.quotas = new int[topics.size()][brokers];
      this.totals = new int[brokers];
    }

    /** Returns the quotas by topic and broker. */
    static int[][] of(List<TopicAssignment> topics, int brokers) {
      ReplicaQuotas quotas = new ReplicaQuotas(topics, brokers);
      for (int topic = 0; topic < topics.size(); topic++) {
        quotas.divide(topic);
      }
      quotas.evenTotals();
      return quotas.quotas;
    }

    /** The brokers that hold most of a topic get the replicas that cannot be divided evenly. */
    private void divide(int topic) {
      int brokers = totals.length;
      int replicas = topics.get(topic).replicas();
      int[] byHeld =
          IntStream.range(0, brokers)
              .boxed()
              .sorted(Comparator.comparingInt(broker -> -topics.get(topic).held(broker)))
              .mapToInt(broker -> broker)
              .toArray();
      for (int rank = 0; rank < brokers; rank++) {
        int quota = replicas / brokers + (rank < replicas % brokers ? 1 : 0);
        quotas[topic][byHeld[rank]] = quota;
        totals[byHeld[rank]] += quota;
      }
    }

    /**
     * Shifts quotas from the broker with the highest total to the one with the lowest, until they
     * differ by one at most. Where they differ by two there is always a topic of which the first
     * gets one more than the second, and exchanging these two quotas keeps the topic even.
     */
    private void evenTotals() {
      int[] bySize =
          IntStream.range(0, topics.size())
              .boxed()
              .sorted(Comparator.comparingLong(topic -> topics.get(topic).meanBytes()))
              .mapToInt(topic -> topic)
              .toArray();
      while (true) {
        int most = 0;
        int fewest = 0;
        for (int broker = 1; broker < totals.length; broker++) {
          most = totals[broker] > totals[most] ? broker : most;
          fewest = totals[broker] < totals[fewest] ? broker : fewest;
        }
        if (totals.length == 0 || totals[most] - totals[fewest] < 2) {
          return;
        }
        // Topics first in which fewer replicas have to be copied for it, then those with little
        // data.
        for (int copies = 0; copies <= 2; copies++) {
          for (int topic : bySize) {
            if (totals[most] - totals[fewest] >= 2
                && quotas[topic][most] > quotas[topic][fewest]
                && copies(topic, most, fewest) == copies) {
              quotas[topic][most]--;
              quotas[topic][fewest]++;
              totals[most]--;
              totals[fewest]++;
            }
          }
        }
      }
    }

    private int copies(int topic, int from, int to) {
      int given = topics.get(topic).held(from) >= quotas[topic][from] ? 1 : 0;
      int taken = topics.get(topic).held(to) <= quotas[topic][to] ? 1 : 0;
      return given + taken;
    }
  }
}
