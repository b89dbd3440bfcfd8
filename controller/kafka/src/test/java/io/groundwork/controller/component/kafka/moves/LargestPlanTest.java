package io.groundwork.controller.component.kafka.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.LogDirectories.LogDirectory;
import io.groundwork.agent.query.LogDirectories.StoredReplica;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks;
import io.groundwork.controller.fixture.SmallHeap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargestPlanTest {

  @Test
  void movesOfAClusterAtTheLimitArePlannedIn512Megabytes() throws Exception {
    assertThat(SmallHeap.run(TwoMoreBrokers.class))
        .contains(
            " of 250000 partitions to change",
            "broker 1032 (broker 1032): replicas 0 -> 2343",
            "by bytes: ")
        .doesNotContain("uneven");
  }

  /** Spreads the partitions of 30 brokers over 32. */
  static final class TwoMoreBrokers {
    private TwoMoreBrokers() {}

    public static void main(String[] arguments) {
      Answer.Layout layout = (Answer.Layout) SmallHeap.transferred(layout());
      Map<Integer, String> racks = new TreeMap<>();
      layout.brokers().forEach(id -> racks.put(id, "broker " + id));
      ReassignmentPlan plan = ReassignmentPlan.of(layout, racks);
      System.out.println(plan.lines(50_000_000, racks));
      List<BrokerDisks> disks = layout.brokers().stream().map(id -> disks(id, layout)).toList();
      System.out.println("by bytes: " + BytePlan.of(layout, disks, racks).lines(50_000_000, racks));
    }

    private static BrokerDisks disks(int broker, Answer.Layout layout) {
      List<StoredReplica> replicas =
          layout.partitions().stream()
              .filter(each -> each.replicas().contains(broker))
              .map(each ->
                  new StoredReplica(each.topic(), each.number(), each.bytes().get(0), false))
              .toList();
      LogDirectory directory = new LogDirectory("/data", false, replicas);
      long free = 200_000_000_000_000L - directory.bytes();
      Answer.Disk disk = new Answer.Disk("/data", "/data", directory.bytes(), free, 0, 0, true);
      return new BrokerDisks(
          broker, List.of(new BrokerDisks.LogDisk(directory, disk, 0)), List.of());
    }

    private static Answer layout() {
      List<PartitionLayout> partitions = new ArrayList<>();
      for (int at = 0; at < ClusterLimits.PARTITIONS; at++) {
        String topic =
            "shop.orders.payment-authorization.events.eu-central.v" + (100_000 + at / 50);
        List<Integer> replicas =
            List.of(1001 + at % 30, 1001 + (at + 1) % 30, 1001 + (at + 2) % 30);
        List<Long> bytes = Collections.nCopies(3, 5_000_000_000L + at);
        partitions.add(
            new PartitionLayout(
                topic, at % 50, replicas.get(0), replicas, replicas, List.of(), List.of(), bytes));
      }
      return new Answer.Layout(IntStream.rangeClosed(1001, 1032).boxed().toList(), partitions);
    }
  }
}
