package io.groundwork.controller.lab.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KafkaTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Recoveries;
import io.groundwork.controller.lab.Suite;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Loses the data of most controllers of a Kafka 4 cluster, and restores it. */
@Tag(Suite.SCALING)
@OnLab(LabState.KAFKA_4)
class ControllerIT {
  private static final String CONTROLLER = "kafka-controller.service";
  private static final String DATA = "/var/lib/kafka-controller";

  private final Lab lab;
  private final KafkaTools tools;

  ControllerIT(Lab lab) {
    this.lab = lab;
    this.tools = KafkaTools.of(lab);
  }

  /** Two new controllers could elect a leader without the metadata. */
  @Test
  void installRefusesUntilMostControllersHaveTheirMetadataBack() {
    List<String> wiped = List.of("node1", "node2");
    wiped.forEach(node -> lab.asRoot(node, "systemctl stop " + CONTROLLER + "; rm -r " + DATA));

    CommandOutput refused = Groundwork.install(lab.kafka4Inventory()).expectExit(3);
    assertThat(refused.events("finding"))
        .filteredOn(finding -> finding.path("check").asString("").equals("data-gone"))
        .singleElement()
        .extracting(JsonNode::toString, InstanceOfAssertFactories.STRING)
        .contains("2 of 3 controllers", "node1, node2", "groundwork recover");
    assertThat(refused.count("changed")).isZero();
    for (String node : wiped) {
      assertThat(lab.asRoot(node, "ls -d " + DATA + " 2>/dev/null || true")).isEmpty();
      assertThat(lab.asRoot(node, "systemctl is-active " + CONTROLLER + " || true"))
          .isEqualTo("inactive");
    }

    Recoveries.of(lab, lab.kafka4Inventory()).run("recover", "--yes").expectExit(0);
    assertThat(tools.controllers()).containsExactly(3000, 3001, 3002);
    assertThat(tools.run("kafka-topics.sh", "--list")).contains(LabState.TOPIC);
  }
}
