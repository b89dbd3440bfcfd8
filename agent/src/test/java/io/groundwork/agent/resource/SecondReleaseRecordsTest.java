package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.NeedsRoot;
import io.groundwork.agent.node.NodeView.TreeFile;
import io.groundwork.agent.resource.archive.ForeignFiles;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the records that version 1.1.0, commit a9234dd3, introduced. */
class SecondReleaseRecordsTest {
  private TempMachine machine;

  @BeforeEach
  void createTheMachine(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
  }

  private void put(String record) throws IOException {
    String path = "/var/lib/groundwork/" + record;
    machine.put(path, Files.readString(Path.of("src/test/resources/release-1.1.0" + path)));
  }

  @Test
  @NeedsRoot // The frozen fingerprint includes the real owner.
  void theRecordOfAnArchiveTellsItsFilesFromOthers() throws IOException {
    Archive archive = new Archive("/opt/tool/1.0", "tool-1.0.tgz", "sha512", "0a1b", 100, 1);
    RecordedResources.unpackTool(machine);
    put("archives/opt-tool-1.0");
    assertThat(archive.observe(machine.view())).isEqualTo(Drift.NONE);

    machine.put("/opt/tool/1.0/bin/own", "");
    put("archives/opt-tool-1.0");

    assertThat(ForeignFiles.find(machine.view(), "/opt/tool/1.0"))
        .extracting(TreeFile::name)
        .containsExactly("bin/own");
  }

  @Test
  void anUpgradeOfKubernetesContinuesAtItsStage() throws IOException {
    put("kubernetes-upgrade");

    assertThat(upgrade(UpgradeRecord.Milestone.CONFIGURED)).isEqualTo(Drift.NONE);
    assertThat(upgrade(UpgradeRecord.Milestone.RESTARTED)).isNotEqualTo(Drift.NONE);
  }

  private Drift upgrade(UpgradeRecord.Milestone stage) throws IOException {
    return new UpgradeRecord("1.33.4", "1.34.3", stage).drift(machine.view());
  }

  @Test
  void aRenewalThatStoppedHalfWayIsStillKnown() throws IOException {
    KubernetesCertificates certificates = new KubernetesCertificates(30);
    assertThat(certificates.observe(machine.view())).isEqualTo(Drift.NONE);

    put("kubernetes-renewal-incomplete");

    assertThat(certificates.observe(machine.view()).has("renewal")).isTrue();
  }
}
