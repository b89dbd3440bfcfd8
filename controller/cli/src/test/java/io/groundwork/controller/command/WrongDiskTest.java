package io.groundwork.controller.command;

import static io.groundwork.controller.command.ReviewScenario.DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.engine.review.ChangingCommand;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An install mounts an existing file system on the host a, which may have anybody's data. */
@Timeout(30)
class WrongDiskTest extends HostRecordScenario {
  WrongDiskTest() {
    ExistingDisk disk =
        new ExistingDisk(
            "UUID=0b1c2d3e-0000-4000-8000-00000000abcd", "/data", "noatime,nofail", null);
    hosts.run.phase(hosts.keeper, "Disks", disk);
    hosts.node("a").differs(disk, "mounted");
  }

  private void failToInstall() {
    hosts.node("a").stuck.add("file /etc/notes");
    hosts.run(ChangingCommand.INSTALL);
    assertThat(hosts.run.exit()).isEqualTo(3);
    hosts.node("a").stuck.clear();
    hosts.node("a").facts.directory(DATA, "orders-0");
    hosts.run.forgetCancellation();
    hosts.run.events.clear();
  }

  private List<String> directoriesOfA() {
    return copy("b").hosts().get(0).values("keeper", "directories");
  }

  @Test
  void itsDataIsNotDeletedAfterAnInstallThatHasStopped() {
    failToInstall();

    hosts.deletesData = true;
    hosts.run(ChangingCommand.RESET);

    assertThat(hosts.errors())
        .singleElement()
        .asString()
        .contains("would delete " + DATA, "unmount it");
  }

  @Test
  void aResetDoesNotMakeItsDataTheClusters() {
    failToInstall();
    hosts.run(ChangingCommand.RESET);

    hosts.deletesData = true;
    hosts.run(ChangingCommand.RESET);

    assertThat(hosts.errors()).singleElement().asString().contains("would delete " + DATA);
  }

  @Test
  void anEarlierRunWithoutTheDiskDoesNotRecordItsDirectory() {
    DirectoryState missing =
        new DirectoryState(new FileSystemId("/", "ext4", "root"), Content.MISSING, 0);
    hosts.node("a").facts.data(DATA, missing);
    hosts.run.only = List.of("runtime");

    hosts.run(ChangingCommand.INSTALL);

    assertThat(directoriesOfA()).isEmpty();
    assertThat(ClusterRecord.of(hosts.node("a").facts.build()).marks()).isEmpty();
  }

  @Test
  void aFinishedInstallRecordsItsDirectory() {
    hosts.run(ChangingCommand.INSTALL);

    assertThat(directoriesOfA()).containsExactly(DATA);
    assertThat(ClusterRecord.of(hosts.node("a").facts.build()).marks())
        .containsEntry("keeper.directories", List.of(DATA));
  }

  @Test
  void aDirectoryThatTheClusterHadStaysRecorded() {
    hosts.recordHosts("a", "b", "c");

    failToInstall();

    assertThat(directoriesOfA()).containsExactly(DATA);
  }
}
