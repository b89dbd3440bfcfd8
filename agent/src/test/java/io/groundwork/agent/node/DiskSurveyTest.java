package io.groundwork.agent.node;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskSurveyTest {
  @TempDir Path root;
  private final StringBuilder blkid = new StringBuilder();
  private CommandResult lvs = new CommandResult(5, "  Failed to read the configuration.");

  private void device(String name, String number, String properties) throws IOException {
    put(root, "/dev/" + name, "");
    put(root, "/sys/class/block/" + name + "/dev", number + "\n");
    put(root, "/sys/class/block/" + name + "/size", "2048\n");
    blkid.append("DEVNAME=/dev/").append(name).append('\n');
    blkid.append(properties.replace(',', '\n')).append("\n\n");
  }

  private void build(String upper, String lower) throws IOException {
    put(root, "/sys/class/block/" + lower + "/holders/" + upper, "");
    put(root, "/sys/class/block/" + upper + "/slaves/" + lower, "");
  }

  private List<DiskContent> survey() throws IOException {
    return new DiskSurvey(
            root,
            (limit, argv) ->
                argv.get(0).equals("lvs") ? lvs : new CommandResult(0, blkid.toString()))
        .all();
  }

  /** Returns a UUID as LVM prints it. */
  private static String lvm(String letter) {
    return "xxxxxx-xxxx-xxxx-xxxx-xxxx-xxxx-xxxxxx".replace("x", letter);
  }

  private void systemOnALogicalVolume() throws IOException {
    device("sda", "8:0", "UUID=pv,TYPE=LVM2_member");
    device("dm-0", "253:0", "UUID=1-2,TYPE=xfs");
    build("dm-0", "sda");
    put(root, "/sys/class/block/dm-0/dm/uuid", "LVM-" + "g".repeat(32) + "r".repeat(32) + "\n");
    put(root, "/proc/self/mountinfo", "30 1 253:0 / / rw shared:1 - xfs /dev/dm-0 rw\n");
  }

  @Test
  void anInactiveLogicalVolumeBesideAnActiveOneMayHideData() throws IOException {
    systemOnALogicalVolume();
    String row = "  %s %s %s %s   %s \n";
    lvs =
        new CommandResult(
            5,
            "  WARNING: Couldn't find device with uuid "
                + lvm("m")
                + ".\n"
                + row.formatted(lvm("g"), lvm("r"), "-wi-XX----", "vg", "root")
                + row.formatted(lvm("g"), lvm("d"), "-wi-XX----", "vg", "data")
                + row.formatted(lvm("g"), lvm("p"), "twi-XXtz--", "vg", "pool")
                + row.formatted(lvm("g"), lvm("s"), "Vwi-XXtz-k", "vg", "snapshot")
                + row.formatted(lvm("o"), lvm("u"), "-wi-XX----", "closed", "other"));

    assertThat(DiskContent.parse(DiskContent.text(survey())))
        .filteredOn(DiskContent::mayHideData)
        .extracting(DiskContent::uuid, DiskContent::howToOpen)
        .containsExactly(tuple(lvm("d"), "Activate it: lvchange -ay /dev/vg/data."));
  }

  @Test
  void aVolumeGroupThatLvmDoesNotListMayHideData() throws IOException {
    systemOnALogicalVolume();

    assertThat(survey())
        .filteredOn(DiskContent::mayHideData)
        .extracting(DiskContent::device)
        .containsExactly("/dev/sda");
  }

  @Test
  void ofAVolumeOnAnArrayOnlyTheFileSystemIsListed() throws IOException {
    device("sdb", "8:16", "PTTYPE=gpt");
    device("sdb1", "8:17", "UUID=md,TYPE=linux_raid_member");
    put(root, "/sys/class/block/sdb/sdb1/partition", "1\n");
    device("md0", "9:0", "UUID=pv,TYPE=LVM2_member");
    build("md0", "sdb1");
    put(root, "/dev/mapper/vg-data", "");
    put(root, "/sys/class/block/dm-0/dm/name", "vg-data\n");
    blkid.append("DEVNAME=/dev/mapper/vg-data\nLABEL=my\\ data\nUUID=1-2\nTYPE=xfs\n");
    build("dm-0", "md0");

    assertThat(survey())
        .singleElement()
        .satisfies(found -> {
          assertThat(found.describe())
              .isEqualTo("xfs on /dev/mapper/vg-data (UUID 1-2, label my data)");
          assertThat(found.disks()).containsExactly("dm-0", "md0", "sdb1", "sdb");
          assertThat(found.mayHideData()).isTrue();
        });
  }

  @Test
  void theMemberOfAnArrayThatHasNotStartedMayHideData() throws IOException {
    device("sdb", "8:16", "UUID=md,TYPE=linux_raid_member");
    device("sdc", "8:32", "UUID=s,TYPE=swap");
    build("md127", "sdb");
    put(root, "/sys/class/block/md127/size", "0\n");

    assertThat(survey())
        .filteredOn(DiskContent::mayHideData)
        .extracting(DiskContent::device)
        .containsExactly("/dev/sdb");
  }

  @Test
  void thePathsOfAMultipathDeviceAreNoCopies() throws IOException {
    device("sdb", "8:16", "UUID=1-2,TYPE=xfs");
    device("sdc", "8:32", "UUID=1-2,TYPE=xfs");
    device("dm-1", "253:1", "UUID=1-2,TYPE=xfs");
    build("dm-1", "sdb");
    build("dm-1", "sdc");

    assertThat(survey()).extracting(DiskContent::device).containsExactly("/dev/dm-1");
  }

  @Test
  void theDevicesOfOneBtrfsAreMountedTogether() throws IOException {
    device("sdb", "8:16", "UUID=1-2,TYPE=btrfs");
    device("sdc", "8:32", "UUID=1-2,TYPE=btrfs");
    put(root, "/proc/self/mountinfo", "30 1 0:44 / /data rw shared:1 - btrfs /dev/sdc rw\n");

    assertThat(survey()).extracting(DiskContent::mounts).containsExactly(List.of("/data"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"UUID=1-2", "UUID=\"1-2\"", "LABEL=old", "/dev/sdb", "/dev/vg/data", "PARTUUID=9"})
  void fstabMayNameItInAnyWay(String source) throws IOException {
    device("sdb", "8:16", "UUID=1-2,LABEL=old,TYPE=xfs");
    for (String link : List.of("dev/vg/data", "dev/disk/by-partuuid/9")) {
      Files.createDirectories(root.resolve(link).getParent());
      Files.createSymbolicLink(root.resolve(link), root.resolve("dev/sdb"));
    }
    put(
        root,
        "/etc/fstab",
        "#/dev/sdb /old xfs\n/dev/sdz /z xfs\n" + source + " /data xfs defaults 0 0\n");

    assertThat(survey().get(0).bootMounts()).containsExactly("/data");
  }

  @Test
  void aFailureIsNotAMachineWithoutDisks() {
    assertThatThrownBy(new DiskSurvey(root, (limit, argv) -> new CommandResult(4, "usage"))::all)
        .hasMessage("blkid cannot list the disks: usage");
  }
}
