package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.fixture.AdviceFollower.Ending;
import io.groundwork.controller.fixture.Damage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Repairs, and edits of users, in a cluster with TLS and one worker of Kafka Connect, on node1. */
class EncryptedRepairTest {
  private static final String USERS = "/components/security/users";

  @TempDir private static Path folder;

  private static DamagedCluster encrypted(Mode mode) {
    String voter = mode == Mode.KRAFT ? "kafka-controller" : "zookeeper";
    return DamagedCluster.installed(
        new Shape(
            mode,
            3,
            3,
            Map.of(
                "/components/security",
                "{encryption: required, authority: %s, users: {ann: {topics: {orders: [read]}}}}"
                    .formatted(folder.resolve(voter)),
                "/hosts/node1/roles",
                "[kafka, kafka-connect, " + voter + "]")));
  }

  @Test
  void aFirstInstallationWithAPlaybookCreatesItsAuthority() throws IOException {
    Path playbook =
        Files.writeString(
            folder.resolve("tools.yaml"),
            "plays: [{play: Tools, hosts: all, resources: [{directory: {path: /srv/tools}}]}]");

    DamagedCluster.installed(
        new Shape(
            Mode.KRAFT,
            3,
            3,
            Map.of(
                "/components/security",
                    "{encryption: required, authority: " + folder.resolve("new") + "}",
                "/components/playbook", "{files: [" + playbook + "]}")));

    assertThat(folder.resolve("new/authority.key")).exists();
  }

  static Stream<Arguments> damage() {
    return Stream.of(Mode.values())
        .flatMap(mode ->
            Stream.of(
                    Damage.MACHINE_DOWN,
                    Damage.DATA_EMPTIED,
                    Damage.DISK_DEAD,
                    Damage.DISK_FULL,
                    Damage.VOTER_DATA_EMPTIED)
                .map(damage -> Arguments.of(mode, damage)));
  }

  @ParameterizedTest
  @MethodSource("damage")
  void usersAndAclsChangeBesideADamagedHost(Mode mode, Damage damage) {
    DamagedCluster cluster = encrypted(mode);
    cluster.damage("node2", damage);
    cluster
        .inventory
        .set(USERS + "/ann/topics", "{orders: [read, write]}")
        .set(USERS + "/bob", "{login: certificate, topics: {bills: [read]}}");

    Ending ending = cluster.expect(cluster.host("node2").isUsable() ? 3 : 4, "install");

    assertThat(ending.offers())
        .as(ending.problems())
        .isNotEmpty()
        .allMatch(offer -> "node2".equals(offer.host()));
    assertThat(cluster.kafka.stored)
        .as(ending.problems())
        .anyMatch(rights -> rights.contains("bills"));
  }

  @ParameterizedTest
  @EnumSource
  void aCertificateThatIsDueKeepsNoStoppedClusterDown(Mode mode) {
    DamagedCluster cluster = encrypted(mode);
    cluster.expect(0, "stop");
    cluster.damage("node3", Damage.MACHINE_DOWN);
    cluster
        .host("node2")
        .files
        .merge("/etc/kafka/host.pem", "of the former period", String::concat);

    cluster.expect(4, "install");

    assertThat(cluster.running(Broker.UNIT)).containsExactly("node1", "node2");
    assertThat(cluster.running(Worker.UNIT)).containsExactly("node1");
  }

  @ParameterizedTest
  @EnumSource
  void kafkaStartsWithoutItsOnlyWorker(Mode mode) {
    DamagedCluster cluster = encrypted(mode);
    cluster.expect(0, "stop");
    cluster.damage("node1", Damage.REINSTALLED);
    cluster.host("node1").faults.clear();

    cluster.expect(3, "start");

    assertThat(cluster.running(Broker.UNIT)).containsExactly("node2", "node3");
  }
}
