package io.groundwork.controller.lab.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.UnitHistory;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs clusters with version 1.6.0, and takes the changelog's steps with today's code. */
@UnderLoad
@Tag(Suite.RELEASE)
@OnLab(value = LabState.BARE, eachTest = true)
class LastReleaseIT {
  private static final String SECURITY = "/components/security";
  private static final String USERS = SECURITY + "/users";
  private static final String UNITS = "kafka kafka-controller kafka-connect zookeeper";
  private static final String COPY = "/var/lib/kafka-connect/orders";
  private static final String TEXT = "org.apache.kafka.connect.storage.StringConverter";

  private final Lab lab;
  @TempDir private Path folder;

  LastReleaseIT(Lab lab) {
    this.lab = lab;
  }

  /** The standby has a worker, a connector with a secret, and a mirror. */
  @Test
  void anEncryptedClusterAndItsStandbyContinueWithoutARestartAndFailOver() throws Exception {
    MirrorSites sites = new MirrorSites(lab, folder);
    for (HostsYaml site : List.of(sites.prod, sites.standby)) {
      lab.onJava17(site)
          .set(SECURITY + "/encryption", "required")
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
  void anOpenClusterIsRepairedWithoutTheLineAndNeedsNoRestartWithIt() throws Exception {
    HostsYaml inventory = lab.onJava17(lab.kafka4Inventory()).remove(SECURITY);
    released(inventory, "install").expectExit(0);

    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), slow("open"))) {
      List<String> before = processes();
      for (String command : List.of("plan", "install")) {
        CommandOutput refused = ConnectWorkers.run(inventory, command).expectExit(3);
        assertThat(refused.text()).contains("encryption: none");
        assertThat(refused.count("changed")).isZero();
      }
      ConnectWorkers.run(inventory, "status").expectExit(0);
      assertThat(processes()).isEqualTo(before);

      lab.asRoot("node3", "systemctl stop kafka");
      ConnectWorkers.run(inventory, "start").expectExit(0);
      List<String> repaired = processes();

      Groundwork.install(inventory.set(SECURITY + "/encryption", "none")).expectExit(0);
      assertThat(processes()).isEqualTo(repaired);
      lab.endWithoutRefusal(load, "an open cluster of 1.6.0");
    }
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
  }

  @Test
  void aClusterWithBothLimitsClientsWithoutALoginAndLosesNoneOfTheirMessages() throws Exception {
    HostsYaml inventory =
        lab.onJava17(lab.kafka4Inventory())
            .set(SECURITY, "{encryption: both, users: {admin: {administrator: true}}}")
            .set(SECURITY + "/authority", folder.resolve("authority").toString());
    released(inventory, "install").expectExit(0);
    grantWithoutALogin("before").get();

    try (KafkaLoad plain = KafkaLoad.start(lab.brokers(), slow("plain"));
        KafkaLoad encrypted = KafkaLoad.start(client(inventory), slow("encrypted"))) {
      Groundwork.install(inventory).expectExit(0);
      lab.endWithoutRefusal(plain, "a client of 1.6.0 without a login");
      lab.endWithoutRefusal(encrypted, "a client of 1.6.0 with a password");
    }

    assertThatThrownBy(grantWithoutALogin("after")::get)
        .hasCauseInstanceOf(AuthorizationException.class);
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
  }

  private KafkaFuture<Void> grantWithoutALogin(String user) {
    AclBinding acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "plain", PatternType.LITERAL),
            new AccessControlEntry(
                "User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW));
    try (Admin anybody = Admin.create(Map.of("bootstrap.servers", lab.brokers().getFirst()))) {
      return anybody.createAcls(List.of(acl)).all();
    }
  }

  private static LoadSettings slow(String topic) {
    return new LoadSettings(topic, 3, 20, 100, Duration.ofMinutes(15));
  }

  /** Runs the release with the inventory in a file that is named after its cluster. */
  private CommandOutput released(HostsYaml inventory, String... arguments) throws IOException {
    Path file = folder.resolve(inventory.get("/cluster") + ".yaml");
    Files.copy(inventory.write(), file, StandardCopyOption.REPLACE_EXISTING);
    return ReleasedVersion.V1_6_0.run(
        Stream.concat(Stream.of(arguments), Stream.of("-i", file.toString()))
            .toArray(String[]::new));
  }

  /** Returns the settings that the release writes for the administrator. */
  private Map<String, Object> client(HostsYaml site) throws IOException {
    Path files = folder.resolve(site.get("/cluster") + "-admin");
    released(site, "client", "admin", "-o", files.toString()).expectExit(0);
    return ClientSettings.read(files);
  }

  private List<String> processes() {
    return UnitHistory.processes(lab, UNITS, Lab.NODES);
  }
}
