package io.groundwork.controller.lab.reboots;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reboots the machines of a Kafka 3 cluster, each with a broker and a ZooKeeper member. */
@UnderLoad
@Tag(Suite.REBOOTS)
@OnLab(LabState.INSTALLED)
class RebootZooKeeperIT {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final Lab lab;

  RebootZooKeeperIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aRoundReturnsTheLeadersAndClientsNoticeNothing() throws Exception {
    String inventory = lab.inventory().write().toString();
    List<String> before = lab.bootIds();
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), LoadSettings.of("rebooting"))) {
      CommandOutput round =
          Groundwork.start("reboot", "-i", inventory, "--yes", "--output", "json")
              .await(LIMIT)
              .expectExit(0);

      assertThat(round.hosts("whole")).containsExactlyElementsOf(Lab.NODES);
      assertThat(round.events("gate"))
          .filteredOn(gate -> gate.path("gate").asString("").equals("leaders returned"))
          .hasSize(3)
          .allMatch(gate -> gate.path("verdict").asString("").equals("pass"));
      lab.endWithoutRefusal(load, "a round of reboots with ZooKeeper");
    }
    assertThat(lab.bootIds()).doesNotContainAnyElementsOf(before);
  }
}
