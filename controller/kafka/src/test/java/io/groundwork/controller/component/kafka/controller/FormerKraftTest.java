package io.groundwork.controller.component.kafka.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FormerKraftTest {
  private static final String CONTROLLER =
      """
      process.roles=controller
      node.id=9991
      controller.quorum.voters=9991@a:9093, 9992@b:9093
      controller.listener.names=CONTROLLER
      listeners=CONTROLLER://10.77.0.11:9095
      log.dirs=/var/lib/controller/data
      num.partitions=4
      """;

  private static FormerKraft former(String version, String more) {
    return new FormerKraft(
        FormerProcessBuilder.kafka(version, CONTROLLER).with(more).build(), Version.parse(version));
  }

  @Test
  void aControllerKeepsTheValuesThatItRanWithWhateverTheBrokersHave() {
    FormerKraft controller = former("3.5.2", "");
    Map<String, String> brokers =
        Map.of("num.partitions", "8", "min.insync.replicas", "2", "delete.topic.enable", "true");

    assertThat(controller.refusal()).isNull();
    assertThat(controller.controllerPort()).isEqualTo(9095);
    assertThat(controller.controllerProperties(brokers, "node1", "10.77.0.11"))
        .isEqualTo(
            Map.of(
                "controller.listener.names", "CONTROLLER",
                "listeners", "CONTROLLER://{address}:9095",
                "num.partitions", "4",
                "min.insync.replicas", "1"));
  }

  @Test
  void onlyKafka3SaysWhereItsMetadataAre() {
    assertThat(former("3.3.2", "process.roles=broker,controller").brokerSettings())
        .isEqualTo(Map.of("metadata", "kraft", "combined", true));
    assertThat(former("4.1.0", "process.roles=broker").brokerSettings()).isEmpty();
  }

  @Test
  void aPreviewAndAnUnfinishedMigrationAreRefused() {
    assertThat(former("3.2.3", "").refusal().next()).contains("Upgrade it to 3.3");
    assertThat(former("3.9.2", "zookeeper.metadata.migration.enable=true").refusal().why())
        .contains("migration from ZooKeeper has not ended");
  }
}
