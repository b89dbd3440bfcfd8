package io.groundwork.controller.command;

import static io.groundwork.controller.command.ReviewScenario.DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.RecordedData;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.review.ChangingCommand;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hosts' record of each other shows that a reinstalled host had an export. */
@Timeout(30)
class LostExportsTest extends HostRecordScenario {
  private void installExportsAndLoseThatOfA() {
    hosts.keeper.dataKind = DataDirectory.Kind.EXPORT;
    hosts.run(ChangingCommand.INSTALL);
    DirectoryState missing =
        new DirectoryState(
            new DirectoryState.FileSystemId("/", "ext4", null), DirectoryState.Content.MISSING, 0);
    hosts.node("a").facts.data(DATA, missing);
  }

  private void assertExportIsMissed() {
    assertThat(hosts.errors())
        .singleElement()
        .asString()
        .contains("before it was reinstalled", "--lose a:" + DATA);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostExportIsNoticedOnANewSystemWithTheOldMachineId(boolean isPartlyInstalled) {
    installExportsAndLoseThatOfA();
    hosts.node("a").facts.wipe("/var/lib/groundwork");
    if (isPartlyInstalled) {
      hosts.run.only = List.of("runtime");
      hosts.run(ChangingCommand.INSTALL);
      hosts.run.only = List.of();
    }

    hosts.run(ChangingCommand.INSTALL);

    assertExportIsMissed();
  }

  @Test
  void aLostExportIsStillNoticedAfterARunThatEndedBetweenItsRecords() {
    installExportsAndLoseThatOfA();
    hosts.node("a").facts.wipe("/var/lib/groundwork");
    hosts.node("b").facts.wipe(ClusterRecord.PATH);
    File record = RunScenario.file(ClusterRecord.PATH);
    hosts.node("b").differs(record, "content");
    hosts.node("b").stuck.add(record.id());
    hosts.run.only = List.of("runtime");
    hosts.run(ChangingCommand.INSTALL);
    assertThat(hosts.run.exit()).isEqualTo(3);
    hosts.node("b").stuck.clear();
    hosts.run.events.clear();
    hosts.run.only = List.of();

    hosts.run(ChangingCommand.INSTALL);

    assertExportIsMissed();
  }

  @Test
  void aLostExportIsNoticedAlthoughTheOtherHostsHaveNeverRecordedIt() {
    hosts.keeper.dataKind = DataDirectory.Kind.EXPORT;
    hosts.keeper.dataDirectories.clear();
    hosts.run(ChangingCommand.INSTALL);
    hosts.keeper.dataDirectories.add(DATA);
    hosts.node("c").facts.wipe("/var/lib/groundwork");

    installWhileCHas(DirectoryState.Content.MISSING);

    assertThat(hosts.errors())
        .singleElement()
        .asString()
        .contains("may have had it", "--lose c:" + DATA);
  }

  @Test
  void anExportThatALimitedResetHasDeletedIsNotMissed() {
    Stream.of(hosts.keeper, hosts.run.components.get("broker"))
        .forEach(each ->
            each.phases.replaceAll(
                phase -> phase.with(Map.of("a", phase.resourcesByHost().get("a")))));
    Stream.of("b", "c")
        .forEach(host -> hosts.run.edits.put("/hosts/" + host + "/roles", "[runtime]"));
    installExportsAndLoseThatOfA();
    hosts.deletesData = true;
    hosts.run.limit = List.of("a");
    hosts.run(ChangingCommand.RESET);
    hosts.run(ChangingCommand.RESET);
    hosts.run.limit = List.of();
    assertThat(copy("a").hosts()).containsExactly(InstalledHost.blank("a", "a.test"));

    hosts.run(ChangingCommand.INSTALL);

    assertThat(hosts.errors()).isEmpty();
    assertThat(copy("a")).isEqualTo(copy("b"));
  }

  @Test
  void aHostThatALimitedResetHasClearedGetsItsFirstExport() {
    hosts.keeper.dataKind = DataDirectory.Kind.EXPORT;
    hosts.keeper.dataDirectories.clear();
    Stream.of(hosts.keeper, hosts.run.components.get("broker"))
        .forEach(each ->
            each.phases.replaceAll(
                phase -> phase.with(Map.of("c", phase.resourcesByHost().get("c")))));
    Stream.of("a", "b")
        .forEach(host -> hosts.run.edits.put("/hosts/" + host + "/roles", "[runtime]"));
    hosts.run(ChangingCommand.INSTALL);
    hosts.deletesData = true;
    hosts.run.limit = List.of("c");
    hosts.run(ChangingCommand.RESET);
    hosts.node("c").facts.wipe(ClusterRecord.PATH);
    hosts.run.limit = List.of();
    hosts.keeper.dataDirectories.add(DATA);

    installWhileCHas(DirectoryState.Content.MISSING);

    assertThat(hosts.errors()).isEmpty();
  }

  /** Reinstalls c, and runs a command that replaces the marks of its former system. */
  private void reinstallCAndRun(ChangingCommand command) {
    hosts.keeper.dataKind = DataDirectory.Kind.EXPORT;
    hosts.run(ChangingCommand.INSTALL);
    hosts.node("c").facts.wipe("/var/lib/groundwork");
    hosts.machines.get("c").stop(ReviewScenario.KEEPER.unit());
    hosts.keeper.dataDirectories.set(0, "/other");
    hosts.run(command);
    assertThat(hosts.errors()).isEmpty();
    for (Resource each : hosts.applied) {
      if (each instanceof RecordedData change) {
        hosts.node("c").facts.dataRecord(change.appliedTo(DataRecord.NONE, Map.of()).text());
      }
    }
    hosts.keeper.dataDirectories.add(DATA);
  }

  private void installWhileCHas(DirectoryState.Content content) {
    DirectoryState now =
        new DirectoryState(new DirectoryState.FileSystemId("/data", "xfs", "one"), content, 7);
    hosts.node("c").facts.data(DATA, now);
    hosts.run(ChangingCommand.INSTALL);
  }

  @ParameterizedTest
  @EnumSource(names = {"REBUILD", "INSTALL", "RESET"})
  void aLostExportIsStillNoticedAfterARunWhoseInventoryLackedIt(ChangingCommand command) {
    reinstallCAndRun(command);

    installWhileCHas(DirectoryState.Content.MISSING);

    assertThat(hosts.errors())
        .singleElement()
        .asString()
        .contains("before it was reinstalled", "--lose c:" + DATA);
  }

  @Test
  void suchAnExportComesBackWithItsFilesOnAnyDisk() {
    reinstallCAndRun(ChangingCommand.REBUILD);

    installWhileCHas(DirectoryState.Content.FILLED);

    assertThat(hosts.errors()).isEmpty();
  }
}
