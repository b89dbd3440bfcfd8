package io.groundwork.controller.component.kafka.moves;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PartitionPlacement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class PartitionBalancerTest {

  /** Holds the current partitions and the brokers that may hold replicas. */
  record Distribution(List<PartitionPlacement> partitions, Set<Integer> brokers) {}

  /**
   * Generates up to two topics, each with its own replication factor, on any of the brokers 0 to 4.
   */
  @Provide
  Arbitrary<Distribution> distributions() {
    return distributions(10, 5);
  }

  private static Arbitrary<Distribution> distributions(int partitions, int brokers) {
    Arbitrary<Set<Integer>> targets =
        Arbitraries.integers().between(0, brokers - 1).set().ofMinSize(3).ofMaxSize(brokers);
    Arbitrary<List<PartitionPlacement>> one = topic("a", partitions, brokers);
    Arbitrary<List<PartitionPlacement>> other = topic("b", partitions, brokers);
    return Combinators.combine(one, other, targets)
        .as((a, b, ids) -> {
          List<PartitionPlacement> all = new ArrayList<>(a);
          all.addAll(b);
          return new Distribution(all, ids);
        });
  }

  private static Arbitrary<List<PartitionPlacement>> topic(
      String name, int partitions, int brokers) {
    Arbitrary<List<Integer>> order =
        Arbitraries.shuffle(IntStream.range(0, brokers).boxed().toList());
    return Arbitraries.integers()
        .between(1, 3)
        .flatMap(replicas ->
            Combinators.combine(order, Arbitraries.longs().between(0, 20))
                .as((ids, bytes) ->
                    new PartitionPlacement(name, 0, ids.subList(0, replicas), bytes))
                .list()
                .ofMaxSize(partitions))
        .map(PartitionBalancerTest::numbered);
  }

  private static List<PartitionPlacement> numbered(List<PartitionPlacement> partitions) {
    return IntStream.range(0, partitions.size())
        .mapToObj(i -> {
          PartitionPlacement p = partitions.get(i);
          return new PartitionPlacement(p.topic(), i, p.replicas(), p.bytes());
        })
        .toList();
  }

  private static List<PartitionPlacement> balanced(Distribution distribution) {
    return new PartitionBalancer(distribution.partitions(), distribution.brokers()).balance();
  }

  @Property(tries = 500)
  void everyPartitionKeepsItsNumberOfReplicasOnDistinctBrokers(
      @ForAll("distributions") Distribution distribution) {
    List<PartitionPlacement> even = balanced(distribution);
    assertThat(even).hasSameSizeAs(distribution.partitions());
    for (int i = 0; i < even.size(); i++) {
      PartitionPlacement before = distribution.partitions().get(i);
      assertThat(even.get(i).replicas())
          .hasSameSizeAs(before.replicas())
          .doesNotHaveDuplicates()
          .isSubsetOf(distribution.brokers());
      assertThat(even.get(i).topic()).isEqualTo(before.topic());
      assertThat(even.get(i).number()).isEqualTo(before.number());
    }
  }

  @Property(tries = 500)
  void replicasAreEvenlyDistributed(@ForAll("distributions") Distribution distribution) {
    assertThat(isEven(balanced(distribution), distribution.brokers(), PartitionPlacement::replicas))
        .isTrue();
  }

  @Property(tries = 500)
  void leadersAreEvenlyDistributedWithinEachTopic(
      @ForAll("distributions") Distribution distribution) {
    Map<String, List<PartitionPlacement>> topics =
        balanced(distribution).stream().collect(Collectors.groupingBy(PartitionPlacement::topic));
    assertThat(topics.values())
        .allMatch(topic -> isEven(topic, distribution.brokers(), p -> p.replicas().subList(0, 1)));
  }

  @Property(tries = 500)
  void balancingTwiceMovesNothing(@ForAll("distributions") Distribution distribution) {
    List<PartitionPlacement> even = balanced(distribution);
    assertThat(balanced(new Distribution(even, distribution.brokers()))).isEqualTo(even);
  }

  /**
   * Compares with the cheapest of all even distributions. Only the average is limited, since single
   * cases can be worse.
   */
  @Test
  void littleMoreDataIsCopiedThanNecessary() {
    Random random = new Random(7);
    long copied = 0;
    long best = 0;
    for (int i = 0; i < 500; i++) {
      List<PartitionPlacement> partitions = new ArrayList<>();
      for (String topic : List.of("a", "b")) {
        int replicas = 1 + random.nextInt(3);
        for (int number = random.nextInt(4); number > 0; number--) {
          List<Integer> ids = new ArrayList<>(List.of(0, 1, 2, 3));
          Collections.shuffle(ids, random);
          partitions.add(
              new PartitionPlacement(topic, number, ids.subList(0, replicas), random.nextInt(20)));
        }
      }
      Distribution distribution =
          new Distribution(partitions, random.nextBoolean() ? Set.of(0, 1, 2) : Set.of(0, 1, 2, 3));
      copied += copiedBytes(partitions, balanced(distribution));
      best += cheapest(distribution, 0, new ArrayList<>());
    }
    assertThat(copied).isBetween(best, best * 11 / 10);
  }

  private static long cheapest(Distribution distribution, int at, List<PartitionPlacement> chosen) {
    if (at == distribution.partitions().size()) {
      return isEven(chosen, distribution.brokers(), PartitionPlacement::replicas)
          ? copiedBytes(distribution.partitions(), chosen)
          : Long.MAX_VALUE;
    }
    PartitionPlacement partition = distribution.partitions().get(at);
    List<Integer> ids = List.copyOf(new TreeSet<>(distribution.brokers()));
    long best = Long.MAX_VALUE;
    for (int bits = 0; bits < 1 << ids.size(); bits++) {
      if (Integer.bitCount(bits) != partition.replicas().size()) {
        continue;
      }
      int of = bits;
      List<Integer> on =
          IntStream.range(0, ids.size())
              .filter(i -> (of >> i & 1) == 1)
              .mapToObj(ids::get)
              .toList();
      chosen.add(partition.on(on));
      best = Math.min(best, cheapest(distribution, at + 1, chosen));
      chosen.remove(chosen.size() - 1);
    }
    return best;
  }

  private static long copiedBytes(List<PartitionPlacement> before, List<PartitionPlacement> after) {
    long bytes = 0;
    for (int i = 0; i < before.size(); i++) {
      Set<Integer> added = new HashSet<>(after.get(i).replicas());
      added.removeAll(before.get(i).replicas());
      // Counts as the balancer does: moving a replica of an empty partition has a cost, too.
      bytes += added.size() * (before.get(i).bytes() + 1);
    }
    return bytes;
  }

  private static boolean isEven(
      List<PartitionPlacement> partitions,
      Set<Integer> brokers,
      Function<PartitionPlacement, Collection<Integer>> of) {
    Map<String, Map<Integer, Integer>> counts = new HashMap<>();
    for (PartitionPlacement each : partitions) {
      for (String sum : List.of("all", "topic " + each.topic())) {
        Map<Integer, Integer> count = counts.computeIfAbsent(sum, s -> new HashMap<>());
        of.apply(each).forEach(id -> count.merge(id, 1, Integer::sum));
      }
    }
    return counts.values().stream()
        .allMatch(count -> {
          var each = brokers.stream().mapToInt(id -> count.getOrDefault(id, 0));
          var spread = each.summaryStatistics();
          return spread.getMax() - spread.getMin() <= 1;
        });
  }

  @Test
  void growingFromThreeToFiveBrokersMovesTwoFifths() {
    List<PartitionPlacement> partitions = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      partitions.add(new PartitionPlacement("t", i, List.of(i % 3, (i + 1) % 3, (i + 2) % 3), 100));
    }
    Distribution distribution = new Distribution(partitions, Set.of(0, 1, 2, 3, 4));
    List<PartitionPlacement> even = balanced(distribution);
    assertThat(copiedBytes(partitions, even)).isEqualTo(36 * 101);
    assertThat(isEven(even, distribution.brokers(), p -> p.replicas().subList(0, 1))).isTrue();
    assertThat(copiedBytes(even, balanced(new Distribution(even, Set.of(0, 1, 2)))))
        .isEqualTo(36 * 101);
  }

  @Test
  void smallPartitionsAreMovedInsteadOfLargeOnes() {
    List<PartitionPlacement> partitions =
        List.of(
            new PartitionPlacement("t", 0, List.of(0), 1L << 40),
            new PartitionPlacement("t", 1, List.of(0), 10),
            new PartitionPlacement("t", 2, List.of(1), 1L << 40),
            new PartitionPlacement("t", 3, List.of(1), 7),
            new PartitionPlacement("t", 4, List.of(1), 8));
    List<PartitionPlacement> even = balanced(new Distribution(partitions, Set.of(0, 1, 2)));
    assertThat(even.get(0)).isEqualTo(partitions.get(0));
    assertThat(even.get(2)).isEqualTo(partitions.get(2));
    assertThat(even.get(3).replicas()).containsExactly(2);
  }

  @Test
  void moreReplicasThanBrokersAreRejected() {
    List<PartitionPlacement> partitions =
        List.of(new PartitionPlacement("t", 0, List.of(0, 1, 2), 1));
    assertThatThrownBy(() -> new PartitionBalancer(partitions, Set.of(0, 1)))
        .hasMessageContaining("t has 3 replicas");
  }

  @Test
  void aHundredThousandPartitionsAreBalancedWithinAMinute() {
    List<PartitionPlacement> partitions = new ArrayList<>();
    for (int i = 0; i < 100_000; i++) {
      List<Integer> on = List.of(i % 20, (i + 1) % 20, (i + 7) % 20);
      String topic = i < 50_000 ? "large" : "t" + i / 30;
      partitions.add(new PartitionPlacement(topic, i, on, 1_000_003L * (i * 37L % 101)));
    }
    Distribution distribution =
        new Distribution(partitions, IntStream.range(2, 30).boxed().collect(Collectors.toSet()));
    List<PartitionPlacement> even =
        Assertions.assertTimeoutPreemptively(Duration.ofSeconds(60), () -> balanced(distribution));
    assertThat(isEven(even, distribution.brokers(), PartitionPlacement::replicas)).isTrue();
  }
}
