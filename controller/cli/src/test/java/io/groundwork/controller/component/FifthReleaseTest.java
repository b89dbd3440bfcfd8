package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.history.RunHistory;
import io.groundwork.agent.history.RunNote;
import io.groundwork.agent.resource.files.ReleasedTexts;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads what version 1.4.0 left on a host, and computes what it computed. */
class FifthReleaseTest {
  Path node() {
    return ReleasedSamples.ofFifthRelease("node1");
  }

  String version() {
    return "1.4.0";
  }

  Path records() {
    return node().resolve("var/lib/groundwork");
  }

  @Test
  void theClusterItsHostAndItsInventoryAreRecognized() throws IOException {
    Facts facts = ReleasedCluster.installed(node()).gathered("node1");
    String digest =
        InventoryHistory.digest(HostsYaml.read(node().resolveSibling("shop.yaml")).load());

    assertThat(ClusterRecord.of(facts).marks()).containsEntry("kafka.id", List.of("0"));
    assertThat(InstalledHosts.of(facts).hosts().get(0).inventoryLine())
        .contains("10.77.0.11", "{id: 3000}");
    assertThat(InventoryHistory.of(facts).orElseThrow().entries())
        .map(InventoryHistory.Entry::digest)
        .containsExactly(digest);
  }

  @Test
  void theRecordsOfDataAndOfRunsOpen() throws IOException {
    assertThat(DataRecord.parse(Files.readString(records().resolve("data"))).entries())
        .map(entry -> entry.directory().path())
        .containsExactly("/var/lib/kafka", "/var/lib/kafka-controller");
    assertThat(new RunHistory(records().resolve("runs")).readRuns(new ArrayList<>()))
        .map(RunNote::version)
        .containsExactly(version());
  }

  /** Any other content restarts the service of every such cluster. */
  @ParameterizedTest
  @CsvSource({
    "kafka, /etc/kafka/server.properties",
    "kafka, /etc/kafka/log4j2.yaml",
    "kafka-controller, /etc/kafka-controller/controller.properties",
    "kafka-controller, /etc/kafka-controller/log4j2.yaml"
  })
  void aServiceKeepsTheFileThatItWasStartedWith(String component, String path) throws IOException {
    assertThat(records().resolve("started/" + component + ".service" + path))
        .content()
        .isEqualTo(
            asReleased(ReleasedCluster.installed(node()).file(path, component, "node1").content()));
  }

  /** Returns today's text of a file without what changes it, but restarts no service. */
  String asReleased(String text) {
    return ReleasedTexts.withoutThreshold(text);
  }
}
