package io.groundwork.controller.lab.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.ClusterReplicas;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Throttles the copy of a broker that has lost its data. */
@Tag(Suite.MOVES)
@OnLab(value = LabState.KAFKA_4, eachTest = true)
class ThrottledRebuildIT {
  private static final Pattern COPYING = Pattern.compile("waiting: 1 partition to copy");

  private final Lab lab;

  ThrottledRebuildIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aRepeatedRunGivesTheCopyANewRateAndLeavesNoThrottle() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab)) {
      NewTopic strict =
          new NewTopic("strict", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"));
      ClusterReplicas.get(
          cluster.admin.createTopics(List.of(new NewTopic("orders", 3, (short) 3), strict)).all());
      cluster.append("orders", 5000, 5000, 5000);
      cluster.append("strict", 3000);
      lab.asRoot("node2", "systemctl stop kafka; find /var/lib/kafka -mindepth 1 -delete");
      // As on a new machine, a file of the phase after the copy is missing.
      lab.asRoot("node2", "rm /etc/tmpfiles.d/groundwork-kafka.conf");
      assertThat(rebuild("--dry-run").await(Duration.ofMinutes(1)).expectExit(2).out())
          .containsPattern("Up to 18[0-9] MB will be copied to node2, at full speed; --throttle");

      RunningCommand slow = rebuild("--throttle=200kB/s");
      try {
        slow.awaitOutput(Pattern.compile("waiting: 3 partitions to copy"));
        assertThat(cluster.inSync("strict").get(0)).hasSize(3);
        assertThat(cluster.inSync("orders")).allMatch(each -> each.size() == 2);
      } finally {
        System.out.println(slow.outputSoFar());
        slow.kill();
      }
      assertThat(cluster.settings("orders")).anyMatch(each -> each.endsWith("rate=200271"));

      CommandOutput fast = rebuild("--throttle=5MB/s").await(Duration.ofMinutes(3));
      System.out.println(fast);
      assertThat(fast.expectExit(0).out()).contains("left to copy, about");
      assertThat(cluster.inSync("orders")).allMatch(each -> each.size() == 3);
      assertThat(cluster.settings("orders")).noneMatch(each -> each.contains("throttled"));
      cluster.assertMessages("orders", 15_000);
      assertThat(lab.on("node2", "test -f /etc/tmpfiles.d/groundwork-kafka.conf").exit()).isZero();
    }
  }

  @Test
  void theLossOfASecondMachineEndsTheRunAndItsThrottle() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab)) {
      emptyNode2(cluster);
      RunningCommand slow = rebuild("--throttle=100kB/s");
      try {
        slow.awaitOutput(COPYING);
        lab.kill("node3");
        assertThat(slow.await(Duration.ofMinutes(4)).expectExit(4).out())
            .contains("the throttle is removed");
      } finally {
        slow.kill();
      }

      assertThat(cluster.settings("orders")).noneMatch(each -> each.contains("throttled"));
      // At this rate, the copy would take ten minutes.
      rebuild("--throttle=100kB/s").await(Duration.ofMinutes(3)).expectExit(4);
      assertThat(cluster.inSync("orders")).allMatch(each -> each.size() == 2);
    }
  }

  @Test
  void aBrokerThatIsAwayAtTheEndOfTheCopyKeepsNoRate() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab)) {
      emptyNode2(cluster);
      RunningCommand slow = rebuild("--throttle=100kB/s");
      try {
        slow.awaitOutput(COPYING);
        lab.asRoot("node3", "systemctl stop kafka");
        slow.awaitOutput(Pattern.compile("partitions moving: 0"));
        lab.asRoot("node3", "systemctl start kafka");
        slow.await(Duration.ofMinutes(3)).expectExit(0);
      } finally {
        slow.kill();
      }

      assertThat(cluster.settings("orders")).noneMatch(each -> each.contains("throttled"));
    }
  }

  private void emptyNode2(ClusterReplicas cluster) throws Exception {
    NewTopic orders =
        new NewTopic("orders", 1, (short) 3).configs(Map.of("min.insync.replicas", "2"));
    ClusterReplicas.get(cluster.admin.createTopics(List.of(orders)).all());
    cluster.append("orders", 6000);
    lab.asRoot("node2", "systemctl stop kafka; find /var/lib/kafka -mindepth 1 -delete");
  }

  private RunningCommand rebuild(String option) {
    return Groundwork.start(
        "rebuild", "--host", "node2", option, "-i", lab.kafka4Inventory().write().toString());
  }
}
