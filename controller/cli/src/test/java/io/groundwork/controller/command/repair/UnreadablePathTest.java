package io.groundwork.controller.command.repair;

import static io.groundwork.controller.fixture.Damage.DATA_EMPTIED;
import static io.groundwork.controller.fixture.Damage.DISK_DEAD;
import static io.groundwork.controller.fixture.Damage.MACHINE_DOWN;
import static io.groundwork.controller.fixture.Damage.VOTER_DISK_DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.component.kafka.cluster.Broker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A repair goes on with what does not use the bad path. The simulated hosts notice every use. */
class UnreadablePathTest {
  @TempDir private static Path folder;

  private static DamagedCluster withHangingPlaybook(Mode mode) throws IOException {
    Path playbook =
        Files.writeString(
            folder.resolve("tools.yaml"),
            """
            plays:
            - play: Tools
              hosts: all
              resources:
                - directory: {path: /mnt/share/tools}
                - file: {path: /mnt/share/tools/motd, content: hello}
            """);
    DamagedCluster cluster =
        DamagedCluster.installed(
            new Shape(mode, 3, 3, Map.of("/components/playbook", "{files: [" + playbook + "]}")));
    cluster.host("node2").hanging.add("/mnt/share");
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void theVoterBesideADeadDiskCompletesTheMajority(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.expect(0, "stop");
    cluster.damage("node2", DISK_DEAD);
    cluster.damage("node1", MACHINE_DOWN);

    cluster.expect(4, "install");

    assertThat(cluster.running(cluster.kafka.voterUnit())).containsExactly("node2", "node3");
    assertThat(cluster.running(Broker.UNIT)).containsExactly("node3");
    assertThat(cluster.host("node2").record.entry(SimulatedHost.LOGS)).isPresent();
  }

  @ParameterizedTest
  @EnumSource
  void theBrokerBesideADeadVoterStarts(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.expect(0, "stop");
    cluster.damage("node3", VOTER_DISK_DEAD);

    assertThat(cluster.expect(4, "start").problems())
        .hasLineCount(1)
        .contains("replace the disk of " + cluster.kafka.voterData());
    assertThat(cluster.kafka.inSync()).containsExactly(0, 1, 2);
  }

  @ParameterizedTest
  @EnumSource
  void deadVotersCountForNoMajority(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.expect(0, "stop");
    cluster.damage("node2", VOTER_DISK_DEAD);
    cluster.damage("node3", MACHINE_DOWN);

    cluster.expect(4, "start");
    assertThat(cluster.host("node1").running).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aPlaybookOnAHangingMountKeepsNoServiceDown(Mode mode) throws IOException {
    DamagedCluster cluster = withHangingPlaybook(mode);
    cluster.expect(0, "stop");

    assertThat(cluster.expect(4, "start").problems())
        .hasLineCount(1)
        .contains("make the file system of /mnt/share/tools on node2 work again");
    assertThat(cluster.kafka.inSync()).containsExactly(0, 1, 2);

    cluster.damage("node2", DATA_EMPTIED);
    cluster.expect(4, "rebuild --host node2");
    assertThat(cluster.kafka.inSync()).containsExactly(0, 1, 2);

    cluster.expect(4, "install");
    cluster.host("node2").hanging.clear();
    cluster.expect(0, "install");
  }

  @ParameterizedTest
  @EnumSource
  void aPlannedChangeLeavesAHostWithABadPathAlone(Mode mode) throws IOException {
    DamagedCluster cluster = withHangingPlaybook(mode);
    cluster.inventory.set("/components/kafka/properties", "{num.io.threads: 3}");

    cluster.expect(4, "install");
    assertThat(cluster.host("node2").files.get(Broker.PROPERTIES))
        .doesNotContain("num.io.threads=3");
  }
}
