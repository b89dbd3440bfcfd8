package io.groundwork.agent.node;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The system is on a logical volume on sda2. */
class LayoutSurveyTest {
  @TempDir Path root;

  @BeforeEach
  void createMachine() throws IOException {
    for (String device : List.of("sda", "sdb", "dm-0", "dm-1")) {
      put(root, "/dev/" + device, "XFSB" + " ".repeat(97) + "4");
      put(root, "/sys/class/block/" + device + "/dev", device);
    }
    put(root, "/sys/class/block/sda/sda2/partition", "2");
    put(root, "/sys/class/block/sda2/partition", "2");
    volume("dm-0", "sda2", "LVM-" + "s".repeat(64));
    put(
        root,
        "/proc/self/mountinfo",
        "1 0 dm-0 / / rw - xfs /dev/dm-0 rw\n2 1 dm-1 / /data rw - xfs /dev/dm-1 rw\n");
    put(root, "/proc/self/mounts", "/dev/dm-0 / xfs rw 0 0\n/dev/dm-1 /data xfs rw 0 0\n");
    put(root, "/proc/cpuinfo", "flags\t: cx16 lahf_lm popcnt sse4_1 sse4_2 ssse3 avx\n");
    put(root, "/etc/fstab", "UUID=2 /data/ xfs noatime,inode64 0 0\n");
    put(root, "/data/kafka/meta.properties", "");
    for (String link :
        List.of(
            "by-id/ata-X sda",
            "by-id/wwn-1 sda",
            "by-id/lvm-pv-uuid-3 sdb",
            "by-path/pci-0:1 sdb")) {
      Path path = root.resolve("dev/disk/" + link.split(" ", -1)[0]);
      Files.createDirectories(path.getParent());
      Files.createSymbolicLink(path, Path.of("../../" + link.split(" ", -1)[1]));
    }
  }

  private void volume(String name, String below, String id) throws IOException {
    put(root, "/sys/class/block/" + name + "/slaves/" + below, "");
    put(root, "/sys/class/block/" + name + "/dm/uuid", id);
  }

  private MachineLayout survey() throws IOException {
    CommandRunner commands =
        (limit, argv) ->
            argv.get(0).equals("du")
                ? new CommandResult(
                    1, "du: cannot access '0.log': No such file or directory\n12\t/data/kafka\n")
                : new CommandResult(
                    0,
                    "DEVNAME=/dev/dm-0\nUUID=1\nTYPE=xfs\n\nDEVNAME=/dev/dm-1\nUUID=2\nTYPE=xfs\n");
    return new LayoutSurvey(root, commands).of(List.of("/data/kafka"), Duration.ofMinutes(1));
  }

  @Test
  void aVolumeOnAnotherDiskIsKept() throws IOException {
    volume("dm-1", "sdb", "LVM-" + "d".repeat(64));

    MachineLayout layout = survey();

    assertThat(layout.systemDisks()).containsExactly("/dev/disk/by-id/wwn-1");
    assertThat(layout.otherDisks()).containsExactly("/dev/disk/by-path/pci-0:1");
    assertThat(layout.fileSystems())
        .singleElement()
        .usingRecursiveComparison()
        .ignoringFields("usedBytes")
        .isEqualTo(
            new MachineLayout.KeptFileSystem(
                "/data", "2", "xfs", "noatime,inode64", 0, true, List.of("lvm2"), null));
    assertThat(layout.directories().get(0).isKept()).isTrue();
    assertThat(layout.sharedDisks()).isEmpty();
    assertThat(layout.processorLevel()).isEqualTo(2);
  }

  @Test
  void aVolumeBesideTheSystemGoesWithIt() throws IOException {
    volume("dm-1", "sda2", "LVM-" + "s".repeat(64));

    assertThat(survey().fileSystems()).isEmpty();
    assertThat(survey().directories().get(0).systemBytes()).isEqualTo(12 * 1024);
  }

  @Test
  void theSystemsVolumeGroupAndEncryptionAreObstacles() throws IOException {
    volume("dm-1", "sdb", "LVM-" + "s".repeat(32) + "d".repeat(32));
    assertThat(survey().fileSystems().get(0).obstacle()).contains("volume group");
    assertThat(survey().sharedDisks()).containsExactly("/dev/disk/by-path/pci-0:1");

    volume("dm-1", "sdb", "CRYPT-LUKS2-1");
    assertThat(survey().fileSystems().get(0).obstacle()).contains("encrypted");
  }

  @ParameterizedTest
  @CsvSource({
    "dm-2, dm/uuid, mpath-36001, dm-uuid-mpath-36001",
    "md126, md/metadata_version, external:/md127/0, md-uuid-1:2"
  })
  void multipathAndFirmwareRaidAreNamedInPlaceOfTheirMembers(
      String device, String file, String content, String link) throws IOException {
    volume("dm-1", device, "LVM-" + "d".repeat(64));
    put(root, "/dev/" + device, "");
    put(root, "/sys/class/block/" + device + "/" + file, content);
    put(root, "/sys/class/block/" + device + "/slaves/sdb", "");
    for (String name : List.of("dm-name-mpatha", link)) {
      Files.createSymbolicLink(root.resolve("dev/disk/by-id/" + name), Path.of("../../" + device));
    }

    assertThat(survey().otherDisks()).containsExactly("/dev/disk/by-id/" + link);
  }
}
