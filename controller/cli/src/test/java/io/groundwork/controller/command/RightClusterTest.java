package io.groundwork.controller.command;

import static io.groundwork.controller.command.ReviewScenario.DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The inventory calls its cluster "test". */
@Timeout(30)
class RightClusterTest {
  private static final Map<String, List<String>> SAME = Map.of("keeper.directories", List.of(DATA));

  private final ReviewScenario hosts = new ReviewScenario();

  /** The records that the run has written, or null for one that it has deleted. */
  private final Map<String, ClusterRecord> written = Collections.synchronizedMap(new HashMap<>());

  @BeforeEach
  void watchRecords() {
    hosts.run.nodes.forEach((host, node) ->
        node.onApplied =
            resource -> {
              if (resource instanceof File file && file.path().equals(ClusterRecord.PATH)) {
                written.put(host, parse(file.content()));
              } else if (resource instanceof File.Reverted gone
                  && gone.path().equals(ClusterRecord.PATH)) {
                written.put(host, null);
              }
            });
  }

  private static ClusterRecord parse(String text) {
    return ClusterRecord.of(
        new FactsBuilder("a", "10.0.0.1").file(ClusterRecord.REQUEST, text).build());
  }

  private List<Finding> findings() {
    return hosts.run.events(Finding.class).stream()
        .filter(f -> f.id().equals("cluster-name"))
        .toList();
  }

  private void installRenamedFrom(String name) {
    InstallCommand command = new InstallCommand(hosts.questions::add);
    command.renamedFrom = name;
    hosts.run.run(command);
  }

  @Test
  void hostsWithoutARecordPassAndGetOneWithoutARestart() {
    hosts.run.nodes.values().forEach(node -> node.drift.clear());

    hosts.run(ChangingCommand.INSTALL);

    assertThat(hosts.run.exit()).isZero();
    assertThat(hosts.changes()).isEmpty();
    assertThat(written).hasSize(3).containsEntry("b", new ClusterRecord("test", "b.test", SAME));
  }

  @Test
  void aRecordThatIsRightIsNotWrittenAgain() {
    hosts.record("test", SAME);
    hosts.run(ChangingCommand.INSTALL);

    assertThat(written).isEmpty();
    assertThat(findings()).isEmpty();
  }

  @Test
  void aMereRenamingWarnsAndAsksButKeepsTheRecordedName() {
    hosts.record("prod", SAME);

    hosts.run(ChangingCommand.INSTALL);

    assertThat(hosts.run.exit()).isZero();
    assertThat(findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.level()).isEqualTo(Level.WARNING);
          assertThat(finding.action()).endsWith("groundwork install --renamed-from prod");
        });
    assertThat(hosts.questions).singleElement().asString().contains("belong to the cluster prod");
    assertThat(written).isEmpty();
  }

  @Test
  void aHostThatJoinsARenamedClusterGetsTheNameOfTheOthers() {
    hosts.record("prod", SAME);
    hosts.node("c").facts.wipe(ClusterRecord.REQUEST);

    hosts.run(ChangingCommand.INSTALL);

    assertThat(written.get("c").name()).isEqualTo("prod");
  }

  @Test
  void theFormerNameChangesTheRecord() {
    hosts.record("prod", SAME);
    installRenamedFrom("prod");

    assertThat(hosts.run.exit()).isZero();
    assertThat(hosts.questions).isEmpty();
    assertThat(written.values()).hasSize(3).allMatch(record -> record.name().equals("test"));
  }

  @Test
  void aWrongFormerNameChangesNothing() {
    hosts.record("prod", SAME);
    installRenamedFrom("dev");

    assertThat(hosts.errors()).singleElement().asString().contains("is called prod", "names dev");
    assertThat(written).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"keeper.id, 7", "keeper.ports, 9092/tcp", "keeper.directories, /prod"})
  void anotherIdPortOrDirectoryIsAnotherClusterEvenWithTheFormerName(String mark, String value) {
    hosts.keeper.memberId = 1;
    hosts.record("prod", Map.of(mark, List.of(value)));
    installRenamedFrom("prod");

    assertThat(hosts.errors())
        .hasSize(3)
        .allMatch(e -> e.contains("cluster prod") && e.contains(value));
    assertThat(written).isEmpty();
  }

  @Test
  void aResetKeepsTheRecordWithTheData() {
    hosts.record("test", Map.of("keeper.directories", List.of(DATA), "keeper.id", List.of("1")));
    hosts.run(ChangingCommand.RESET);

    assertThat(written.get("a").marks()).isEqualTo(Map.of("keeper.kept", List.of(DATA)));
  }

  @ParameterizedTest
  @EnumSource(names = {"RESET", "REMOVE_HOST"})
  void theRecordGoesWithTheData(ChangingCommand command) {
    hosts.record("test", SAME);
    hosts.deletesData = true;
    hosts.run(command);

    assertThat(written).containsEntry("c", null);
  }

  @Test
  void dataThatAResetHasKeptAreDeletedOnlyUnderTheirName() {
    hosts.record("prod", Map.of("keeper.kept", List.of(DATA)));
    hosts.node("b").facts.directory(DATA, "orders-0");
    hosts.deletesData = true;

    hosts.run(ChangingCommand.RESET);

    assertThat(hosts.errors()).singleElement().asString().contains("on b is called prod");
    assertThat(hosts.changes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {DATA, "/elsewhere"})
  void aResetMachineWithoutDataInTheWayTakesAnotherCluster(String kept) {
    hosts.record("prod", Map.of("keeper.kept", List.of(kept)));
    hosts.run(ChangingCommand.INSTALL);

    assertThat(findings()).isEmpty();
    assertThat(written).containsEntry("a", new ClusterRecord("test", "a.test", SAME));
  }

  @ParameterizedTest
  @ValueSource(strings = {"format=2\nname=test\n", "rubbish"})
  void aRecordThatCannotBeReadStopsTheRun(String text) {
    hosts.node("a").facts.file(ClusterRecord.REQUEST, text);
    hosts.run(ChangingCommand.STOP);

    assertThat(hosts.errors()).singleElement().asString().contains("cluster cannot be read");
  }

  @Test
  void aHostBehindNatPasses() {
    hosts.run.edits.put("/hosts/a/address", "10.0.0.1");
    hosts.run.edits.put("/hosts/a/ssh", "{address: 192.0.2.7, port: 2222}");
    hosts.run.edits.put("/hosts/b/ssh", "{address: 192.0.2.7, port: 2223}");
    hosts.run(ChangingCommand.STOP);

    assertThat(hosts.errors()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.test", "10.0.0.1"})
  void theNameOfARouterPassesIfSshConnectsToIt(String target) {
    hosts.run.edits.put("/hosts/a/ssh", "{address: " + target + "}");
    hosts.node("a").facts.addresses("10.1.1.1");
    hosts.run(ChangingCommand.STOP);

    assertThat(hosts.errors()).isEmpty();
  }

  @Test
  void aNameThatLeadsElsewhereIsAnotherMachine() {
    hosts.run.edits.put("/hosts/a/ssh", "{address: 192.0.2.7}");
    hosts.node("a").facts.addresses("10.1.1.1");
    hosts.run(ChangingCommand.STOP);

    assertThat(hosts.errors())
        .singleElement()
        .asString()
        .contains("a.test [10.0.0.1] is not an address");
  }

  @Test
  void aMachineThatHasLostItsAddressIsKnownByItsRecord() {
    hosts.run.edits.put("/hosts/a/address", "10.9.9.9");
    hosts
        .node("a")
        .facts
        .file(ClusterRecord.REQUEST, new ClusterRecord("test", "10.9.9.9", SAME).file().content());
    hosts.run(ChangingCommand.RESET);

    assertThat(hosts.errors()).isEmpty();
  }

  @Test
  void theFrozenRecordOfFormat1Opens() throws IOException {
    String text = Files.readString(Path.of("src/test/resources/cluster-record-1"));

    assertThat(parse(text))
        .isEqualTo(
            new ClusterRecord(
                "prod",
                "10.77.0.11",
                Map.of(
                    "kafka.id",
                    List.of("0"),
                    "kafka.ports",
                    List.of("9092/tcp"),
                    "kafka.directories",
                    List.of("/data/a", "/data/b"),
                    "zookeeper.kept",
                    List.of("/var/lib/zookeeper"))));
    assertThat(parse(text).file().content()).isEqualTo(text);
  }
}
