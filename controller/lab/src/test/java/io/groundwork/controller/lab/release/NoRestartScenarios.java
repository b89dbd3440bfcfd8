package io.groundwork.controller.lab.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.UnitHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Installs clusters with a released version, and continues with today's code. */
abstract class NoRestartScenarios {
  static final String SECURITY = "/components/security";
  private static final String USERS = SECURITY + "/users";
  private static final String UNITS = "kafka kafka-controller kafka-connect zookeeper";
  private static final String COPY = "/var/lib/kafka-connect/orders";
  private static final String TEXT = "org.apache.kafka.connect.storage.StringConverter";

  final Lab lab;
  private final Path folder;

  NoRestartScenarios(Lab lab, Path folder) {
    this.lab = lab;
    this.folder = folder;
  }

  abstract ReleasedVersion release();

  /** The standby has a worker, a connector with a secret, and a mirror. */
  @Test
  void anEncryptedClusterAndItsStandbyContinueWithoutARestartAndFailOver() throws Exception {
    MirrorSites sites = new MirrorSites(lab, folder);
    for (HostsYaml site : List.of(sites.prod, sites.standby)) {
      site.set(SECURITY + "/encryption", "required")
          .set(USERS + "/admin", "{administrator: true}")
          .set("/components/kafka/topics/orders", "{partitions: 2}");
    }
    sites.prod.set(
        USERS + "/mirror", "{topics: {orders: [read, describe_configs]}, groups: [orders-*]}");
    sites
        .standby
        .set(
            MirrorSites.MIRRORS + "/prod",
            "{from: {inventory: prod.yaml, user: mirror}, topics: [orders], groups: [orders-*]}")
        .set(
            ConnectWorkers.SETTINGS + "/connectors/sink",
            """
            class: FileStreamSink
            topics: {orders: [read]}
            properties: {topics: orders, file: %s, api.key: hunter2, key.converter: %s, value.converter: %s}
            """
                .formatted(COPY, TEXT, TEXT));
    released(sites.prod, "install").expectExit(0);
    released(sites.standby, "install").expectExit(0);
    NumberedTopics source = new NumberedTopics(client(sites.prod));
    NumberedTopics target = new NumberedTopics(client(sites.standby));
    List<String> before = processes();

    for (HostsYaml site : List.of(sites.prod, sites.standby)) {
      assertThat(sites.run(site, "install").expectExit(0).changedResources())
          .noneMatch(resource -> resource.contains("connector"));
      assertThat(sites.run(site, "install").expectExit(0).changedResources()).isEmpty();
      sites.run(site, "verify").expectExit(0);
    }

    assertThat(processes()).isEqualTo(before);
    source.write("orders", 300, Duration.ZERO);
    source.commit("orders-far", "orders", 100);
    lab.asRoot("node2", FaultScenario.waitUntil("[ $(wc -l <" + COPY + ") -ge 300 ]"));
    sites.run(sites.standby, "failover", "prod", "--yes").expectExit(0);
    assertThat(target.repeats("orders-far", "orders", 100, 300)).isZero();
  }

  @Test
  void aClusterWithZooKeeperTakesItsSavedPlanWithoutARestartAndIsResetOnlyAsAWhole()
      throws IOException {
    HostsYaml inventory = lab.inventory().remove(SECURITY);
    released(inventory, "install").expectExit(0);
    List<String> before = processes();

    assertThat(
            ConnectWorkers.run(lab.inventory().remove("/hosts/node3"), "reset", "--yes")
                .expectExit(3)
                .text())
        .contains("the cluster has the host node3");
    Path plan = folder.resolve("topic.plan");
    inventory.set("/components/kafka/topics/orders", "{partitions: 3, retention: 30d}");
    released(inventory, "plan", "--out", plan.toString()).expectExit(2);
    String stated = inventory.set(SECURITY + "/encryption", "none").write().toString();
    Groundwork.run("install", plan.toString(), "-i", stated).expectExit(0);

    assertThat(Groundwork.install(inventory).expectExit(0).count("changed")).isZero();
    assertThat(processes()).isEqualTo(before);
    ConnectWorkers.run(inventory, "reset", "--delete-data", inventory.get("/cluster"), "--yes")
        .expectExit(0);
    assertThat(lab.asRoot("node1", "ls /opt")).isEmpty();
  }

  /** Runs the release with the inventory in a file that is named after its cluster. */
  CommandOutput released(HostsYaml inventory, String... arguments) throws IOException {
    Path file = folder.resolve(inventory.get("/cluster") + ".yaml");
    Files.copy(inventory.write(), file, StandardCopyOption.REPLACE_EXISTING);
    return release()
        .run(
            Stream.concat(Stream.of(arguments), Stream.of("-i", file.toString()))
                .toArray(String[]::new));
  }

  /** Returns the settings that the release writes for the administrator. */
  Map<String, Object> client(HostsYaml site) throws IOException {
    Path files = folder.resolve(site.get("/cluster") + "-admin");
    released(site, "client", "admin", "-o", files.toString()).expectExit(0);
    return ClientSettings.read(files);
  }

  List<String> processes() {
    return UnitHistory.processes(lab, UNITS, Lab.NODES);
  }
}
