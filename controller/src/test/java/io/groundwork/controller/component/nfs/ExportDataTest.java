package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataEvidence;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.resource.Exports;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExportDataTest {
  private static final String PATH = "/srv/disk/share";
  private final PlanContextBuilder cluster =
      PlanContextBuilder.of(
          """
          cluster: lab
          components: {nfs: {exports: [{path: /srv/disk/share, clients: {10.9.0.0/24: [rw]}}]}}
          hosts: {storage1: {address: 10.77.0.13, roles: [nfs]}}
          """);

  private List<String> options() {
    return cluster.resource(Exports.class, "nfs", "storage1").exports().get(0).options();
  }

  @Test
  void anExportIsTiedToItsOwnDiskButNotToABindMount() {
    cluster.facts("storage1").mount("/dev/vda1", "/", "ext4", 1L << 30);
    assertThat(options()).containsExactly("rw");

    cluster.facts("storage1").mount("/dev/vda1", "/srv/disk", "ext4", 1L << 30);
    assertThat(options()).containsExactly("rw");

    cluster.facts("storage1").mount("/dev/vdb", "/srv/disk", "ext4", 1L << 30);
    assertThat(options()).containsExactly("rw", "mountpoint=/srv/disk");
  }

  @Test
  void aDiskThatTheRunMountsCountsAlready() {
    cluster.set("/hosts/storage1/baseline/disks", "[{device: /dev/vdb, mount: /srv/disk}]");
    assertThat(options()).containsExactly("rw", "mountpoint=/srv/disk");
  }

  @Test
  void withoutARecordAMissingDirectoryIsGoneOnlyIfItWasExported() {
    DirectoryState missing =
        new DirectoryState(new FileSystemId("/", "ext4", null), Content.MISSING, 0);
    cluster.facts("storage1").file(DataEvidence.directory(PATH), missing.text());
    assertThat(gone()).isEmpty();

    cluster.facts("storage1").file(Exports.PATH + "#/", PATH + " 10.9.0.0/24(rw)");
    assertThat(gone()).containsExactly(PATH + " is gone, but " + Exports.PATH + " lists it");
  }

  private List<String> gone() {
    RunScenario scenario = new RunScenario(cluster);
    scenario.run(new PlanCommand());
    return scenario.events(Finding.class).stream()
        .filter(finding -> finding.check().equals("data-gone"))
        .map(Finding::seen)
        .toList();
  }
}
