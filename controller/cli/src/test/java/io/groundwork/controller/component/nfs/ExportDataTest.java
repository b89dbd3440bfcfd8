package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.resource.Exports;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void theRecordOfTheClusterNamesTheExportsSoThatItOutlastsAReset() {
    assertThat(
            InstalledHost.listed(
                    Map.of("nfs", PlanContextBuilder.component("nfs")),
                    cluster.planContext(),
                    cluster.host("storage1"))
                .withoutSettings()
                .marks())
        .isEqualTo(Map.of("nfs.directories", List.of(PATH)));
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
    cluster.facts("storage1").data(PATH, missing);
    assertThat(gone()).isEmpty();

    cluster.facts("storage1").file(Exports.PATH + "#/", PATH + " 10.9.0.0/24(rw)");
    assertThat(gone()).containsExactly(PATH + " is gone, but " + Exports.PATH + " lists it");
  }

  @ParameterizedTest
  @CsvSource({"MISSING, is gone", "EMPTY, is empty"})
  void theOtherHostsRememberTheExportsOfAReinstalledServer(Content content, String words) {
    cluster.set("/hosts/client1", "{address: 10.77.0.14}");
    FileSystemId system = new FileSystemId("/", "ext4", null);

    cluster.facts("storage1").data(PATH, new DirectoryState(system, content, 0));
    RunScenario first = new RunScenario(cluster);
    first.run(context -> {
      PlanContext hosts = cluster.planContext();
      InstalledHost server =
          InstalledHost.listed(
              context.runInputs().components(), hosts, hosts.inventory().hosts().get("storage1"));
      cluster
          .facts("client1")
          .file(InstalledHosts.REQUEST, new InstalledHosts(1, List.of(server)).file().content());
    });
    assertThat(gone()).as("with the same machine id, but without its records").hasSize(1);
    cluster
        .facts("storage1")
        .file(
            ClusterRecord.REQUEST,
            new ClusterRecord("lab", "10.77.0.13", Map.of()).file().content());
    assertThat(gone()).as("after a killed first install").isEmpty();

    cluster.facts("storage1").machineId("new");
    assertThat(gone())
        .containsExactly(PATH + " " + words + ", but the host had it before it was reinstalled");

    cluster.facts("storage1").data(PATH, new DirectoryState(system, Content.FILLED, 0));
    assertThat(gone()).as("its disk has survived").isEmpty();
  }

  private List<String> gone() {
    RunScenario scenario = new RunScenario(cluster);
    scenario.run(new PlanCommand());
    return scenario.events(Finding.class).stream()
        .filter(finding -> finding.id().equals("data-gone"))
        .map(Finding::seen)
        .toList();
  }
}
