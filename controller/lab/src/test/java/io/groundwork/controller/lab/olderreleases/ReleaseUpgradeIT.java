package io.groundwork.controller.lab.olderreleases;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Recoveries;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Installs clusters with released versions, and continues with today's code. */
@UnderLoad
@Tag(Suite.OLDER_RELEASES)
@OnLab(value = LabState.BARE, eachTest = true)
class ReleaseUpgradeIT {
  private static final String USERS =
      "{alice: {administrator: true},"
          + " billing: {login: certificate, topics: {load-*: [create, read, write]}}}";

  private final Lab lab;
  @TempDir private Path folder;

  ReleaseUpgradeIT(Lab lab) {
    this.lab = lab;
  }

  @ParameterizedTest
  @EnumSource(names = {"V1_0_0", "V1_2_0", "V1_6_0"})
  void anOpenClusterWithZooKeeperIsReadAndResetBeforeAnyInstall(ReleasedVersion release) {
    HostsYaml inventory = lab.inventory().remove("/components/security");
    release.run("install", "-i", inventory.write().toString()).expectExit(0);

    ConnectWorkers.run(inventory, "status").expectExit(0);
    assertThat(ConnectWorkers.run(inventory, "history", "--nodes").expectExit(0).events("run"))
        .extracting(run -> run.path("version").asString(""))
        .containsOnly(release.name().substring(1).replace('_', '.'));
    assertThat(
            ConnectWorkers.run(lab.inventory().remove("/hosts/node3"), "reset", "--yes")
                .expectExit(3)
                .text())
        .contains("the cluster has the host node3");
    ConnectWorkers.run(inventory, "reset", "--delete-data", inventory.get("/cluster"), "--yes")
        .expectExit(0);

    assertThat(lab.asRoot("node1", "ls /opt; find /etc -name '*.kept-by-reset'")).isEmpty();
    assertThat(lab.asRoot("node1", "cat /etc/hosts")).contains("127.0.1.1").doesNotContain("node2");
  }

  @ParameterizedTest
  @EnumSource(names = {"V1_0_0", "V1_2_0", "V1_6_0"})
  void anEncryptedClusterIsRecoveredBeforeAnyInstallAndItsClientsKeepTheirFiles(
      ReleasedVersion release) throws Exception {
    HostsYaml inventory =
        lab.onJava17(lab.kafka4Inventory())
            .set("/components/security/encryption", "required")
            .set("/components/security/authority", folder.resolve("authority").toString())
            .set("/components/security/users", USERS);
    Path file = inventory.write();
    release.run("install", "-i", file.toString()).expectExit(0);
    Recoveries cluster = new Recoveries(lab, file, client(release, "alice", file));
    cluster.fill("kept");

    cluster.run("status").expectExit(0);
    cluster.wipe("kafka-controller", "/var/lib/kafka-controller", "node1", "node2");
    cluster.run("recover", "--yes").expectExit(0);
    cluster.assertResumes("kept");

    try (KafkaLoad password = KafkaLoad.start(cluster.connection(), load("load-1"));
        KafkaLoad key = KafkaLoad.start(client(release, "billing", file), load("load-2"))) {
      Groundwork.install(inventory).expectExit(0);
      lab.endWithoutRefusal(password, "a password of " + release);
      lab.endWithoutRefusal(key, "a certificate of " + release);
    }
    assertThat(Groundwork.install(inventory).expectExit(0).count("changed")).isZero();
  }

  @Test
  void aHostWithRecordsInANewerFormatIsNamedAndLeftAlone() {
    lab.asRoot("node2", "mkdir -m 700 /var/lib/groundwork; echo 2 >/var/lib/groundwork/format");
    List<String> before = Lab.NODES.stream().map(lab::fingerprint).toList();

    CommandOutput refused = Groundwork.install(lab.kafka4Inventory());

    assertThat(refused.exit()).as(refused.toString()).isIn(3, 4);
    assertThat(refused.events("failed"))
        .anySatisfy(failed -> assertThat(failed.toString()).contains("node2", "it has format 2"));
    assertThat(Lab.NODES.stream().map(lab::fingerprint)).isEqualTo(before);
  }

  /** Returns a load that outlasts two rolling restarts of every member. */
  private static LoadSettings load(String topic) {
    return new LoadSettings(topic, 3, 20, 100, Duration.ofMinutes(15));
  }

  /** Returns the settings that a version writes for a client. */
  private Map<String, Object> client(ReleasedVersion version, String user, Path inventory)
      throws IOException {
    Path files = folder.resolve(user);
    version.run("client", user, "-i", inventory.toString(), "-o", files.toString()).expectExit(0);
    return ClientSettings.read(files);
  }
}
