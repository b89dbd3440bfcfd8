package io.groundwork.controller.component.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers node1 with a logical volume that has a file system, and is not mounted. */
class ExistingDisksTest {
  private static final String UUID = "0b1c2d3e-0000-4000-8000-00000000abcd";
  private static final List<DiskContent> CONTENTS =
      DiskContent.parse("DEVNAME=/dev/mapper/vg-data\nTYPE=ext4\nLABEL=old\nUUID=" + UUID);

  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private final List<Resource> applied = new ArrayList<>();
  private final RecordingRun run;

  ExistingDisksTest() {
    cluster
        .facts("node1")
        .fileSystems("ext4", "xfs")
        .answer(new FactRequest.DiskContents(), new Fact.Disks(CONTENTS));
    disks("{label: old, mount: /data}");
    FakeQueries none =
        (host, query) -> {
          throw new AssertionError(query);
        };
    run = new RecordingRun(cluster, none);
    run.components = Set.of("baseline");
    run.onApply =
        (planned, phases) ->
            phases.forEach(phase -> phase.resourcesByHost().values().forEach(applied::addAll));
  }

  private void disks(String list) {
    cluster.set("/hosts/node1/baseline", "{disks: [" + list + "]}");
  }

  private List<String> problems() {
    return FindingText.problems(cluster.preflight("baseline"));
  }

  private void runStage() {
    run.runAll(new BaselineComponent().liveStages(run), Timing.PREPARATION);
  }

  @ParameterizedTest
  @CsvSource({"label: old, LABEL=old", "uuid: " + UUID + ", UUID=" + UUID})
  void itIsMountedWithoutAToolThatFormats(String name, String source) {
    disks("{" + name + ", mount: /data}");

    assertThat(cluster.validate("baseline").messagesWithHint()).isEmpty();
    assertThat(problems()).isEmpty();
    assertThat(cluster.resources("baseline", "node1"))
        .containsExactly(new ExistingDisk(source, "/data", "noatime,nofail", null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{mount: /data} | exactly one of device, uuid and label",
        "{device: /dev/vdb, label: old, mount: /data} | exactly one of device, uuid and label",
        "{uuid: /dev/vdb, mount: /data} | is not a valid UUID",
        "{label: a\"b, mount: /data} | is not a valid label",
        "{label: a, mount: /a}, {label: a, mount: /b} | LABEL=a or /b is used twice",
        "{label: a, mount: /var} | cannot be mounted on"
      })
  void aWrongNameIsRejected(String list, String message) {
    disks(list);
    assertThat(cluster.validate("baseline").messagesWithHint())
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  void aMissingOneAndAnOccupiedDirectoryAreRefused() {
    disks("{label: new, mount: /data}");
    assertThat(problems()).containsExactly("E node1 data-disk: no file system has LABEL=new");

    disks("{label: old, mount: /data}");
    cluster.facts("node1").mount("tmpfs", "/data", "tmpfs", 1L << 30);
    assertThat(problems()).containsExactly("E node1 data-disk: tmpfs is already mounted on /data");
  }

  @Test
  void afterARenameAndAReinstallationTheAdviceIsToMountTheDisk() {
    disks("{device: /dev/vdb, mount: /data}");
    cluster
        .facts("node1")
        .disk("/dev/vdb", new BlockDevice("pv", "it is in use by dm-0", List.of(), CONTENTS));

    assertThat(cluster.preflight("baseline"))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.seen()).contains("not blank", "ext4 on /dev/mapper/vg-data", UUID);
          assertThat(finding.action())
              .containsSubsequence("{uuid: " + UUID + ", mount: /data}", "wipefs");
        });
  }

  @Test
  void fileSystemsAreMountedFirstAndOuterDirectoriesBeforeInnerOnes() {
    disks("{device: /dev/vdb, mount: /data/b}");
    DataDisk formatted = cluster.resource(DataDisk.class, "baseline", "node1");
    cluster
        .facts("node1")
        .disk("/dev/vdb", formatted.uuid(), "it contains xfs")
        .disk("/dev/vdc", "", "");
    disks(
        "{device: /dev/vdb, mount: /data/b}, {label: old, mount: /data}, {device: /dev/vdc, mount: /c}");

    runStage();

    assertThat(applied)
        .containsExactly(new ExistingDisk("LABEL=old", "/data", "noatime,nofail", null), formatted);
  }

  @Test
  void whatIsMountedOrLeftOutNeedsNoStage() {
    run.hosts = Set.of("node2");
    runStage();
    run.hosts = Set.of("node1");
    run.components = Set.of("kafka");
    runStage();
    run.components = Set.of("baseline");
    cluster.facts("node1").mount("/dev/mapper/vg-data", "/data", "ext4", 1L << 40);
    runStage();

    assertThat(run.begun).isEmpty();
  }

  @Test
  void theDataThatAppearsIsCheckedBeforeAnythingElseChanges() {
    disks("{label: old, mount: /var/lib/kafka}");
    run.onApply =
        (planned, phases) ->
            cluster
                .facts("node1")
                .file("/var/lib/kafka/meta.properties", "version=0\nbroker.id=77\n");

    assertThatThrownBy(this::runStage).hasMessageContaining("kafka-id").hasMessageContaining("77");
  }
}
