package io.groundwork.controller.component.kafka.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PartitionPlacement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class RackSpreadTest {
  private static final Map<Integer, String> TWO_PER_RACK =
      Map.of(0, "a", 1, "a", 2, "b", 3, "b", 4, "c", 5, "c");

  private static PartitionPlacement partition(String topic, int number, Integer... brokers) {
    return new PartitionPlacement(topic, number, List.of(brokers), 100);
  }

  /** Returns topics of all sizes, placed at random on brokers 0 to 5. */
  private static List<PartitionPlacement> anywhere(Random random) {
    List<PartitionPlacement> partitions = new ArrayList<>();
    for (String topic : List.of("a", "b", "c")) {
      int replicas = 1 + random.nextInt(4);
      for (int number = random.nextInt(12); number >= 0; number--) {
        List<Integer> ids = new ArrayList<>(List.of(0, 1, 2, 3, 4, 5));
        Collections.shuffle(ids, random);
        partitions.add(partition(topic, number, ids.subList(0, replicas).toArray(Integer[]::new)));
      }
    }
    return partitions;
  }

  private static boolean isSpread(PartitionPlacement partition, Map<Integer, String> racks) {
    long used = partition.replicas().stream().map(racks::get).distinct().count();
    int available = new HashSet<>(racks.values()).size();
    return used == Math.min(partition.replicas().size(), available);
  }

  private static int difference(List<PartitionPlacement> partitions, Collection<Integer> brokers) {
    var counts =
        brokers.stream()
            .mapToInt(
                id -> (int) partitions.stream().filter(p -> p.replicas().contains(id)).count())
            .summaryStatistics();
    return counts.getMax() - counts.getMin();
  }

  @Property(tries = 500)
  void replicasAreInAsManyRacksAsPossible(@ForAll long seed) {
    Random random = new Random(seed);
    List<PartitionPlacement> partitions = anywhere(random);
    Map<Integer, String> racks = new TreeMap<>();
    IntStream.range(0, 4 + random.nextInt(3))
        .forEach(id -> racks.put(id, "rack " + random.nextInt(4)));
    List<PartitionPlacement> spread = RackSpread.balance(partitions, racks);

    assertThat(spread).hasSameSizeAs(partitions).allMatch(each -> isSpread(each, racks));
    for (int i = 0; i < spread.size(); i++) {
      assertThat(spread.get(i).replicas())
          .hasSameSizeAs(partitions.get(i).replicas())
          .doesNotHaveDuplicates()
          .isSubsetOf(racks.keySet());
    }
    assertThat(RackSpread.balance(spread, racks))
        .as("a second run moves nothing")
        .isEqualTo(spread);
  }

  @Property(tries = 200)
  void theLoadStaysAlmostEvenIfRacksHaveTheSameSize(@ForAll long seed) {
    List<PartitionPlacement> spread = RackSpread.balance(anywhere(new Random(seed)), TWO_PER_RACK);

    assertThat(difference(spread, TWO_PER_RACK.keySet())).isLessThanOrEqualTo(3);
  }

  @Test
  void replicasChangePlacesWithinTheirTopic() {
    List<PartitionPlacement> spread =
        RackSpread.balance(
            List.of(partition("t", 0, 0, 1), partition("t", 1, 2, 3), partition("t", 2, 4, 5)),
            TWO_PER_RACK);

    assertThat(spread).allMatch(each -> isSpread(each, TWO_PER_RACK));
    assertThat(spread).extracting(each -> each.replicas().get(0)).containsExactly(0, 2, 4);
    assertThat(difference(spread, TWO_PER_RACK.keySet())).isZero();
  }

  @Test
  void withoutRacksTheEvenDistributionStays() {
    Map<Integer, String> none = Map.of(0, "broker 0", 1, "broker 1", 2, "broker 2");
    List<PartitionPlacement> partitions =
        List.of(partition("t", 0, 0, 1), partition("t", 1, 0, 1), partition("t", 2, 0, 1));

    assertThat(RackSpread.balance(partitions, none))
        .isEqualTo(new PartitionBalancer(partitions, none.keySet()).balance());
  }

  @Test
  void aHundredThousandPartitionsAreSpreadWithinAMinute() {
    List<PartitionPlacement> partitions = new ArrayList<>();
    Map<Integer, String> racks = new TreeMap<>();
    IntStream.range(0, 30).forEach(id -> racks.put(id, "rack " + id / 10));
    for (int i = 0; i < 100_000; i++) {
      String topic = i < 50_000 ? "large" : "t" + i / 30;
      partitions.add(partition(topic, i, i % 20, (i + 1) % 20, (i + 7) % 20));
    }
    List<PartitionPlacement> spread =
        Assertions.assertTimeoutPreemptively(
            Duration.ofSeconds(60), () -> RackSpread.balance(partitions, racks));

    assertThat(spread).allMatch(each -> isSpread(each, racks));
    assertThat(difference(spread, racks.keySet())).isLessThan(100);
  }
}
