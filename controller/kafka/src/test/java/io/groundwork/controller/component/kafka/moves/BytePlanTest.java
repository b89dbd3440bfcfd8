package io.groundwork.controller.component.kafka.moves;

import static io.groundwork.controller.component.kafka.moves.FakeReplicas.MB;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BytePlanTest {
  private final FakeReplicas kafka = new FakeReplicas();
  private final Map<Integer, String> racks = new HashMap<>();

  private BytePlan plan() {
    kafka.brokers().forEach(id -> racks.putIfAbsent(id, "broker " + id));
    return BytePlan.of(kafka.layout(), kafka.brokerDisks(), racks);
  }

  private List<Long> balanced() {
    kafka.apply(plan().steps());
    return kafka.megabytes();
  }

  private void partitions(int count, long size, String... places) {
    for (int i = 0; i < count; i++) {
      kafka.partition("t", size, places);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void skewedPartitionsEndWithinTenPercentAndKeepTheirRacks(int seed) {
    Random random = new Random(seed);
    for (int id = 0; id < 6; id++) {
      kafka.disks(100_000, id + "/a", id + "/b");
      racks.put(id, "rack " + id % 3);
    }
    for (int i = 0; i < 80; i++) {
      List<Integer> old = new ArrayList<>(List.of(0, 1, 2));
      Collections.shuffle(old, random);
      long size = (long) (1 + 400 * Math.pow(random.nextDouble(), 3));
      kafka.partition("t", size, old.get(0) + "/a", old.get(1) + "/a");
    }

    List<Long> after = balanced();

    assertThat(Collections.max(after))
        .as(after.toString())
        .isLessThan(Collections.min(after) * 11 / 10);
    assertThat(kafka.partitions.values())
        .allMatch(p -> p.brokers().stream().map(racks::get).distinct().count() == 2);
    assertThat(plan().steps()).as("a second run").isEmpty();
  }

  @Test
  void onePlanMovesBetweenBrokersAndWithinThem() {
    kafka.disks(1000, "0/a", "0/b", "1/a");
    partitions(3, 100, "0/a");
    BytePlan plan = plan();
    assertThat(plan.steps())
        .extracting(PlannedMove::directories)
        .containsExactlyInAnyOrder(Map.of(0, "/b"), Map.of(1, "/a"));
    assertThat(plan.lines(10 * MB, Map.of(0, "node1", 1, "node2")))
        .contains(
            "2 of 3 partitions to change, 200 MB to copy; at 10.0 MB/s per broker, this takes at least 10 s",
            "broker 0 (node1), /a: replicas of 300 MB -> 100 MB, disk 30 % -> 10 % full");
  }

  @Test
  void replicasWhoseNamesAreTooLongForAMoveStay() {
    kafka.disks(1000, "0/a", "0/b");
    kafka.partition("t".repeat(230), 100, "0/a");
    kafka.partition("t".repeat(230), 100, "0/a");
    partitions(2, 50, "0/a");
    assertThat(balanced()).containsExactly(200L, 100L);
  }

  @Test
  void aLargerDiskGetsMore() {
    kafka.disks(1000, "0/a").disks(3000, "1/a");
    partitions(40, 10, "0/a");
    assertThat(balanced()).containsExactly(100L, 300L);
  }

  @Test
  void otherFilesCountButReplicasThatAreBeingDeletedDoNot() {
    kafka.disks(1000, "0/a", "1/a", "2/a");
    kafka.disks.get("1/a").otherFiles = 300 * MB;
    kafka.disks.get("2/a").deleted = 300 * MB;
    partitions(90, 10, "0/a");
    assertThat(balanced()).containsExactly(400L, 100L, 400L);
  }

  @Test
  void replicasAreExchangedIfNoSingleMoveHelps() {
    kafka.disks(1000, "0/a", "1/a");
    partitions(2, 60, "0/a");
    partitions(2, 40, "1/a");
    assertThat(balanced()).containsExactly(100L, 100L);
  }

  @Test
  void smallDifferencesAreLeftAlone() {
    kafka.disks(1000, "0/a", "1/a");
    partitions(105, 1, "0/a");
    partitions(100, 1, "1/a");
    assertThat(plan().steps()).isEmpty();
  }

  @Test
  void noDiskIsOverfilled() {
    kafka.disks(1000, "0/a", "1/a");
    partitions(99, 10, "0/a");
    partitions(91, 10, "1/a");
    assertThat(balanced()).containsExactly(960L, 940L);
  }

  @Test
  void thePlanSaysIfTheDisksCannotBeEven() {
    kafka.disks(1000, "0/a", "1/a");
    partitions(1, 500, "0/a");
    assertThat(plan().steps()).isEmpty();
    assertThat(plan().lines(MB, Map.of()))
        .anyMatch(line -> line.startsWith("the disks stay uneven"));
  }
}
