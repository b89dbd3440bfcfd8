package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Aims the inventory of another cluster at the installed one. */
@Tag(Suite.SETTINGS)
@OnLab(LabState.KAFKA_4)
class RightClusterIT {
  private final Lab lab;

  RightClusterIT(Lab lab) {
    this.lab = lab;
  }

  private static CommandOutput run(HostsYaml inventory, String... command) {
    return Groundwork.run(
        Stream.concat(Stream.of(command), Stream.of("-i", inventory.write().toString()))
            .toArray(String[]::new));
  }

  private String state() {
    return UnitHistory.processes(lab, "kafka.service", Lab.NODES)
        + KafkaTools.of(lab).run("kafka-get-offsets.sh", "--topic " + LabState.TOPIC);
  }

  @Test
  @Tag(Suite.CI)
  void anotherClustersInventoryStopsAndDeletesNothing(@TempDir Path directory) throws IOException {
    String before = state();
    String name = lab.kafka4Inventory().get("/cluster");
    HostsYaml renamed = lab.kafka4Inventory().set("/cluster", "staging");
    Path config = directory.resolve("config");
    HostsYaml misled =
        lab.kafka4Inventory().set("/cluster", "staging").set("/ssh/config", config.toString());
    StringBuilder entries = new StringBuilder();
    for (String node : Lab.NODES) {
      String path = "/hosts/" + node + "/address";
      entries.append("Host %s\n  HostName %s\n".formatted(node, misled.get(path)));
      // Nothing connects to these addresses: the entries lead to the lab.
      misled.set(path, misled.get(path).replaceFirst("[0-9]+$", "20" + node.substring(4)));
    }
    Files.writeString(config, entries);
    HostsYaml second =
        lab.kafka4Inventory()
            .set("/cluster", "staging")
            .set("/components/kafka/log_dirs", "[/var/lib/staging]");

    assertThat(run(misled, "reset", "--delete-data", "staging", "--yes").expectExit(3).text())
        .contains("address-here", "of the cluster " + name);
    assertThat(run(second, "stop").expectExit(3).text()).contains("belongs to the cluster " + name);
    assertThat(run(renamed, "reset", "--delete-data", "staging", "--yes").expectExit(3).text())
        .contains("only under the recorded name");

    assertThat(state()).isEqualTo(before);
  }

  @Test
  void aRenamedClusterGoesOnAndRecordsItsNewNameWhenTold() {
    String before = state();
    String name = lab.kafka4Inventory().get("/cluster");
    HostsYaml renamed = lab.kafka4Inventory().set("/cluster", "shop");
    lab.markDirty();

    assertThat(run(renamed, "install").expectExit(0).text()).contains("--renamed-from " + name);
    run(renamed, "install", "--renamed-from", name).expectExit(0);

    assertThat(Groundwork.install(renamed).expectExit(0).text()).doesNotContain("cluster-name");
    assertThat(state()).isEqualTo(before);
  }
}
