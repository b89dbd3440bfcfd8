package io.groundwork.agent.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.DirectoryState.FileSystemId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script with a systemctl whose disk is mounted after some pauses. */
class DiskWaitTest {
  private static final String UNIT = "kubelet.service";

  @ParameterizedTest
  @CsvSource({
    "0, active, local-fs.target, ''",
    "0, failed, local-fs.target, ''",
    "0, inactive, local-fs.target, service",
    "3, inactive, local-fs.target, mount mount service",
    "3, activating, '', service"
  })
  void onlyMountsThatAreAskedForAreRepeatedBeforeTheStart(
      int pauses, String state, String wantedBy, String started, @TempDir Path root)
      throws Exception {
    GuardedHost host =
        hostWith(
            root, new DataDirectory("/a disk/data", DataDirectory.Kind.VOLUME, UNIT), "/a disk");
    host.write("/pauses", "", 0);
    Path starts = host.write("/starts", "", 0);
    host.before("sleep", "echo >>pauses; exit");
    host.before(
        "systemctl",
        """
        case "$#:$*" in
          '3:--quiet is-active /a disk') [ $(wc -l <pauses) -ge %d ] ;;
          2:is-active*) echo %s ;;
          *:show*) echo WantedBy=%s ;;
          '2:start /a disk') echo mount >>starts; false ;;
          *'start kubelet.service') echo service >>starts ;;
        esac
        exit
        """
            .formatted(pauses, state, wantedBy));

    run(root);

    assertThat(String.join(" ", Files.readAllLines(starts))).isEqualTo(started);
  }

  /** systemd 219 prints an escaped name as it is, 252 in quotes. */
  @ParameterizedTest
  @ValueSource(strings = {"my\\x2dlogs.mount", "\"my\\\\x2dlogs.mount\""})
  void aDiskThatOnlyTheUnitRequiresIsAwaited(String required, @TempDir Path root) throws Exception {
    assertThat(startsWithLogDisk(root, required, "exit"))
        .containsExactly("start /my-logs", "--no-block --job-mode=fail start " + UNIT);
  }

  @Test
  void aDiskIsLeftAloneOnceTheUnitRunsWithoutIt(@TempDir Path root) throws Exception {
    String install = "echo Requires=-.mount >requires; touch running; exit";

    assertThat(startsWithLogDisk(root, "my\\x2dlogs.mount", install))
        .doesNotContain("start /my-logs");
  }

  /** Runs the script for a unit that requires this mount, with these commands in each pause. */
  private static List<String> startsWithLogDisk(Path root, String required, String pause)
      throws Exception {
    GuardedHost host =
        hostWith(root, new DataDirectory("/data", DataDirectory.Kind.MEMBER, UNIT), "/");
    host.write("/requires", "Requires=-.mount system.slice " + required + "\n", 0);
    Path starts = host.write("/starts", "", 0);
    host.before("sleep", pause);
    host.before(
        "systemctl",
        """
        case "$*" in
          'show -p Requires kubelet.service') cat requires ;;
          'show -p Where -- -.mount') echo Where=/ ;;
          'show -p Where -- my\\x2dlogs.mount') echo Where=/my-logs ;;
          '--quiet is-active /my-logs') [ -s starts ] ;;
          '--quiet is-active kubelet.service') [ -e running ] ;;
          show*/my-logs) echo RequiredBy=kubelet.service ;;
          *start*) echo "$*" >>starts ;;
        esac
        exit
        """);
    run(root);
    return Files.readAllLines(starts);
  }

  /** Returns a host that has the script, and a record of this directory. */
  private static GuardedHost hostWith(Path root, DataDirectory directory, String mountPoint)
      throws Exception {
    GuardedHost host = new GuardedHost(root, UNIT);
    FileSystemId disk = new FileSystemId(mountPoint, "xfs", "1");
    DataRecord record = new DataRecord(List.of(RecordedDirectory.awaited("own", directory, disk)));
    host.write("/record", record.text(), 0);
    host.write("/script", new DataGuard(record).files().get(DiskWait.PROGRAM), 0);
    return host;
  }

  private static void run(Path root) throws Exception {
    ProcessBuilder script =
        new ProcessBuilder("sh", "script", UNIT, "record").directory(root.toFile());
    script.environment().put("PATH", root + "/bin:" + System.getenv("PATH"));
    assertThat(script.start().waitFor()).isZero();
  }
}
