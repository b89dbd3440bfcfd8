package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.engine.Converger;
import io.groundwork.agent.resource.FoundRecord.State;
import io.groundwork.agent.resource.FoundState.DirectoryRestored;
import io.groundwork.agent.resource.FoundState.UnitRestored;
import io.groundwork.agent.resource.takeover.FormerOwner;
import io.groundwork.agent.store.RecordKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs on a machine that has had a life, and resets it. */
class FoundStateTest {
  private static final String TEAM = "/srv/team";
  private static final String UNIT = "chrony.service";
  private static final FoundState FOUND = new FoundState(List.of(TEAM), List.of(UNIT), List.of());
  private static final Directory EXPORT = new Directory(TEAM, "33", "33", "0755", true);
  private static final File OURS =
      new File("/etc/crictl.yaml", "# Written by Groundwork\n", "root", "root", "0644", false);
  private TempMachine machine;

  @BeforeEach
  void createMachine(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
    Files.createDirectories(machine.at("/var/lib/groundwork"));
    machine.put("/etc/systemd/system/" + UNIT, "[Service]\n");
  }

  private void apply(Resource... resources) {
    for (Resource each : resources) {
      assertThat(new Converger(machine.node()).apply(each).error()).isNull();
    }
  }

  private void makeTeamDirectory() {
    apply(new Directory(TEAM, "root", "users", "0770", false));
  }

  private String reset(boolean deletesData) throws IOException {
    apply(new Directory.Reverted(TEAM, deletesData), new DirectoryRestored(TEAM, true));
    return Files.exists(machine.at(TEAM))
        ? FormerOwner.of(machine.view().stat(TEAM)).toString()
        : "gone";
  }

  @Test
  void aDirectoryGetsTheOwnerAndModeFromBeforeTheFirstInstall() throws IOException {
    makeTeamDirectory();
    apply(FOUND, EXPORT, FOUND, new Directory(TEAM, "33", "33", "0700", true));
    assertThat(reset(false)).isEqualTo("0 100 770");
    assertThat(reset(true)).isEqualTo("0 100 770");
  }

  @Test
  void aModeThatTheOperatorSetLaterStays() throws IOException {
    makeTeamDirectory();
    apply(FOUND, EXPORT);
    machine.node().chmod(TEAM, 0711);
    assertThat(reset(false)).isEqualTo("33 33 711");
  }

  @Test
  void dataKeepTheirOwnerUntilTheyAreDeleted() throws IOException {
    makeTeamDirectory();
    apply(FOUND, EXPORT);
    machine.put(TEAM + "/file", "data");
    assertThat(reset(false)).isEqualTo("33 33 755");
    assertThat(reset(true)).isEqualTo("0 100 770");
    assertThat(machine.at(TEAM)).isEmptyDirectory();
  }

  @Test
  void whatIsMountedInAFoundDirectoryKeepsItsFiles() throws IOException {
    makeTeamDirectory();
    apply(FOUND, EXPORT);
    machine.put(TEAM + "/file", "data");
    machine.put(TEAM + "/archive/file", "of another disk");
    machine.put("/proc/self/mounts", "/dev/sdb " + TEAM + "/archive xfs rw 0 0\n");
    apply(new Directory.Reverted(TEAM, true));
    assertThat(machine.at(TEAM + "/file")).doesNotExist();
    assertThat(machine.at(TEAM + "/archive/file")).exists();
  }

  @Test
  void aCreatedDirectoryGoesAndAnEmptyOneThatWasFoundStays() throws IOException {
    apply(FOUND, EXPORT, FOUND);
    assertThat(reset(false)).isEqualTo("gone");
    Files.createDirectory(machine.at(TEAM));
    apply(FOUND);
    assertThat(reset(false)).isNotEqualTo("gone");
  }

  @Test
  void theWorkOfAnEarlierReleaseIsNotTakenForTheOperators() throws IOException {
    apply(EXPORT, new Service(UNIT, List.of(), "", ""));
    machine.put(RecordKind.CLUSTER.path(), "format=1\n");
    apply(FOUND, FOUND);
    assertThat(reset(false)).isEqualTo("gone");
    assertThat(FoundRecord.read(machine.view()).state(UNIT)).isEqualTo(State.OWN);
  }

  @Test
  void aServiceThatRanRestartsOnceAndIsDisabledAsBefore() {
    machine.systemd.unit(UNIT).active = "active";
    apply(FOUND, new Service(UNIT, List.of(), "", ""), FOUND);
    machine.commands.clear();
    apply(new UnitRestored(UNIT, true), new UnitRestored(UNIT, true));
    assertThat(machine.commands)
        .containsExactly("systemctl disable -- " + UNIT, "systemctl restart -- " + UNIT);
  }

  @Test
  void aServiceThatInstallStartedStaysOff() {
    apply(
        FOUND,
        new Service(UNIT, List.of(), "", ""),
        FOUND,
        new Service.ServiceDisabled(UNIT),
        new UnitRestored(UNIT, true));
    assertThat(machine.systemd.unit(UNIT).active).isEqualTo("inactive");
  }

  @Test
  void theOperatorsLatestFileReturnsAndTheOneBeforeStaysBesideIt() throws IOException {
    for (String text : List.of("first", "second")) {
      machine.put(OURS.path(), text);
      apply(OURS);
    }
    apply(new File.Reverted(OURS.path(), OURS.content()));
    assertThat(machine.at(OURS.path())).hasContent("second");
    assertThat(machine.at("/etc")).isDirectoryContaining("glob:**/crictl.yaml.*.before-groundwork");
  }

  @Test
  void aLargeProgramAndALinkReturn() throws IOException {
    for (String name : List.of("runc", "ctr")) {
      machine.put("/opt/runc/1/" + name, "new");
      machine.node().chmod("/opt/runc/1/" + name, 0755);
    }
    machine.put("/usr/bin/runc", "x".repeat(5 << 20));
    machine.node().link("/usr/bin/ctr", "own");
    apply(
        new ProgramLinks("/opt/runc/1", "/usr/bin", List.of()),
        new ProgramLinks.Reverted("/opt/runc/1", "/usr/bin"));
    assertThat(machine.at("/usr/bin/runc")).hasSize(5 << 20);
    assertThat(machine.view().readLink("/usr/bin/ctr")).isEqualTo("own");
  }

  @Test
  void aSourceThatAptHasIsNotAddedAgain() throws IOException {
    Repository repository =
        new Repository("k8s", "https://k8s.invalid/v1.34/deb", "key", List.of("./"), List.of());
    String line = "deb [signed-by=/own.gpg] https://k8s.invalid/v1.34/deb/ /\n";
    machine.put("/etc/apt/sources.list.d/own.list", "# " + line + line.replace("34", "33"));
    machine.put(
        "/etc/apt/sources.list.d/own.sources",
        "Enabled: no\nTypes: deb\nURIs: https://k8s.invalid/v1.34/deb\nSuites: /\n");
    apply(repository);
    assertThat(machine.at(repository.aptSource())).exists();
    machine.put("/etc/apt/sources.list.d/own.list", line);
    apply(repository);
    assertThat(machine.at(repository.aptSource())).doesNotExist();
  }

  @Test
  void format1IsReadAndALaterOrDamagedRecordIsNamed() throws IOException {
    String sample = Files.readString(Path.of("src/test/resources/found-1/found"));
    FoundRecord record = FoundRecord.parse(sample);
    assertThat(record.entry("/srv/our team").owners())
        .containsExactly(new FormerOwner(0, 100, 02770), new FormerOwner(0, 100, 0755));
    assertThat(record.state("containerd.service")).isEqualTo(State.ENABLED_RUNNING);
    assertThatThrownBy(() -> FoundRecord.parse(sample.replace("=1", "=2")))
        .hasMessageContaining("2");
    assertThatThrownBy(() -> FoundRecord.parse(sample + "x\n")).hasMessageContaining("damaged");
  }

  @Test
  void aDamagedFileOfAnOwnServiceIsNotTakenForTheOperators() throws IOException {
    machine.put("/var/lib/groundwork/started/" + UNIT + OURS.path(), OURS.content());
    machine.put(OURS.path(), "no mark");
    apply(OURS, new File.Reverted(OURS.path(), OURS.content()));
    assertThat(machine.at(OURS.path())).hasContent("no mark");

    machine.put("/etc/systemd/system/" + UNIT, "# Written by Groundwork\n");
    apply(OURS, new File.Reverted(OURS.path(), OURS.content()));
    assertThat(machine.at(OURS.path())).doesNotExist();
  }

  @Test
  void anEditedDaemonJsonStaysInForce() throws IOException {
    String path = "/etc/docker/daemon.json";
    machine.put(path + FileBackup.ENDING, "original");
    machine.put(path, "edited");
    apply(new File.Reverted(path, "written"));
    assertThat(machine.at(path)).hasContent("edited");
  }

  @Test
  void aKeptDiskIsMountedWithTheTypeThatItHas() {
    machine.disks.uuid = "11-22";
    apply(new DataDisk("/dev/vdb", "/data", "11-22", "ext4", null));
    assertThat(machine.at("/etc/fstab")).content().contains("UUID=11-22\t/data\tauto\t");
  }
}
