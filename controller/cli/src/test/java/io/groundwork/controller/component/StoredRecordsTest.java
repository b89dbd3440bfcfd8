package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.history.RunHistory;
import io.groundwork.agent.history.RunNote;
import io.groundwork.agent.resource.FoundRecord;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.security.PlainPasswords;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what each release left on a host, from the release on that began to write a record. */
class StoredRecordsTest {
  private static Path node(String version) {
    return ReleasedSamples.of(version, "node1");
  }

  private static Path record(String version, String name) {
    return node(version).resolve("var/lib/groundwork").resolve(name);
  }

  private static Facts facts(String version) throws IOException {
    return ReleasedCluster.installed(node(version)).gathered("node1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.0.0", "1.2.0", "1.3.0", "1.4.0", "1.5.0", "1.6.0"})
  void theHistoryOfTheNodeOpens(String version) throws IOException {
    List<String> unreadable = new ArrayList<>();

    List<RunNote> runs = new RunHistory(record(version, "runs")).readRuns(unreadable);

    assertThat(unreadable).isEmpty();
    assertThat(runs)
        .singleElement()
        .satisfies(run -> assertThat(run.resources()).contains("service kafka.service"))
        .extracting(RunNote::version, RunNote::result)
        .containsExactly(version, "whole");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.2.0", "1.3.0", "1.4.0", "1.5.0", "1.6.0"})
  void theRecordOfTheClusterOpens(String version) throws IOException {
    ClusterRecord record = ClusterRecord.of(facts(version));

    assertThat(List.of(record.name(), record.address())).containsExactly("shop", "10.77.0.11");
    assertThat(record.marks())
        .containsEntry("kafka.id", List.of("0"))
        .containsEntry("kafka-controller.id", List.of("3000"))
        .containsEntry("kafka.directories", List.of("/var/lib/kafka"));
  }

  @ParameterizedTest
  @CsvSource({"directories, /p", "kept, /p", "directories, /p/zookeeper\t/p/journal\t/p/ledgers"})
  void theDirectoryAbovePulsarsVolumesIsReadAsTheVolumes(String kind, String stored) {
    var marks = Map.of("pulsar." + kind, List.of(stored.split("\t", -1)));
    InstalledHost host = new InstalledHost("node1", "10.0.0.1", List.of("pulsar"), marks);
    Facts facts =
        new FactsBuilder("node1", "10.0.0.1")
            .file(ClusterRecord.PATH, new ClusterRecord("shop", "10.0.0.1", marks).file().content())
            .file(InstalledHosts.PATH, new InstalledHosts(1, List.of(host)).file().content())
            .build(InstalledCluster.REQUESTS);

    assertThat(
            List.of(
                new InstalledMachine(facts).self(), InstalledHosts.of(facts).hosts().getFirst()))
        .map(each -> each.values("pulsar", kind))
        .containsOnly(List.of("/p/zookeeper", "/p/journal", "/p/ledgers"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.3.0", "1.4.0", "1.5.0", "1.6.0"})
  void theRecordsOfHostsInventoriesAndDataOpen(String version) throws IOException {
    Facts facts = facts(version);
    HostsYaml inventory = HostsYaml.read(ReleasedSamples.of(version, "shop.yaml"));

    assertThat(InstalledHosts.of(facts).hosts().getFirst().inventoryLine())
        .contains("10.77.0.11", "{id: 3000}");
    assertThat(InventoryHistory.of(facts).orElseThrow().entries())
        .map(InventoryHistory.Entry::digest)
        .containsExactly(InventoryHistory.digest(inventory.load()));
    assertThat(DataRecord.parse(Files.readString(record(version, "data"))).entries())
        .map(entry -> entry.directory().path())
        .contains("/var/lib/kafka", "/var/lib/kafka-controller");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5.0", "1.6.0"})
  void theRecordOfWhatInstallFoundOpens(String version) throws IOException {
    FoundRecord found = FoundRecord.parse(Files.readString(record(version, "found")));

    assertThat(found.entries()).containsKey("kafka.service");
    assertThat(found.state("/var/lib/kafka")).isEqualTo(FoundRecord.State.OWN);
  }

  /** A worker's properties name its topics, and the others hold ids and computed passwords. */
  @ParameterizedTest
  @CsvSource({
    "kafka, server.properties, 1.2.0 1.3.0 1.4.0 1.5.0 1.6.0",
    "kafka-controller, controller.properties, 1.2.0 1.3.0 1.4.0 1.5.0 1.6.0",
    "kafka-connect, worker.properties, 1.2.0 1.3.0",
    "kafka-connect, rest-authority.pem, 1.2.0",
    "kafka, log4j2.yaml, 1.6.0",
    "kafka-controller, log4j2.yaml, 1.6.0"
  })
  void aServiceKeepsTheFileThatItWasStartedWith(String component, String name, String versions)
      throws IOException {
    for (String version : versions.split(" ", -1)) {
      assertKept(version, component, "/etc/" + component + "/" + name);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5.0", "1.6.0"})
  void theBrokerKeepsItsPasswordsForPlain(String version) throws IOException {
    assertKept(version, "kafka", PlainPasswords.PATH);
  }

  /** One line has the digests of the tarballs, which the sample lacks. */
  @ParameterizedTest
  @ValueSource(strings = {"kafka", "kafka-controller"})
  void anUnchangedInventoryKeepsJava17AndItsUnits(String component) throws IOException {
    PlanContextBuilder cluster =
        ReleasedCluster.installed(node("1.6.0")).jdk("17.0.21.1", "x86_64");
    String started =
        Files.readString(
            record(
                "1.6.0",
                "started/%1$s.service/etc/systemd/system/%1$s.service".formatted(component)));
    String digests = "GROUNDWORK_UNIT=\\w+";

    assertThat(cluster.resource(Unit.class, component, "node1").content().replaceFirst(digests, ""))
        .contains("ExecStart=/opt/jdk/17.0.21.1/bin/java ")
        .isEqualTo(started.replaceFirst(digests, ""));
  }

  private static void assertKept(String version, String component, String path) throws IOException {
    assertThat(record(version, "started/" + component + ".service" + path))
        .content()
        .isEqualTo(
            ReleasedCluster.installed(node(version)).file(path, component, "node1").content());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.2.0", "1.3.0"})
  void aConnectorKeepsItsSecrets(String version) throws IOException {
    String path = "/etc/kafka-connect/secrets/sink.properties";

    assertThat(
            ReleasedCluster.installed(node(version)).file(path, "kafka-connect", "node1").content())
        .isEqualTo(Files.readString(Path.of(node(version) + path)));
  }

  @Test
  void workersConnectorsAndMirrorsKeepTheirPasswordsAndKeys() throws IOException {
    PlanContextBuilder cluster =
        ReleasedCluster.of(ReleasedSamples.of("1.2.0", "downloads-and-listeners.yaml"));

    assertThat(cluster.resource(KafkaAccounts.class, "kafka", "node1").passwords().entrySet())
        .extracting(each -> each.getKey() + " " + each.getValue())
        .containsExactlyInAnyOrderElementsOf(sample("service-passwords").lines().toList());
    assertThat(cluster.file("/etc/kafka-connect/rest.pem", "kafka-connect", "node1").content())
        .contains(sample("rest-key.pem"));
    assertThat(
            cluster
                .file("/etc/kafka-connect/rest-authority.pem", "kafka-connect", "node1")
                .content())
        .isEqualTo(sample("rest-authority.pem"));
  }

  private static String sample(String name) throws IOException {
    return Files.readString(ReleasedSamples.of("1.2.0", name));
  }
}
