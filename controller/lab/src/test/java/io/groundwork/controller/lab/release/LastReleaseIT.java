package io.groundwork.controller.lab.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
class LastReleaseIT extends NoRestartScenarios {
  private final Path authority;

  LastReleaseIT(Lab lab, @TempDir Path folder) {
    super(lab, folder);
    authority = folder.resolve("authority");
  }

  @Override
  ReleasedVersion release() {
    return ReleasedVersion.V1_6_0;
  }

  @Test
  void anOpenClusterIsRepairedWithoutTheLineAndNeedsNoRestartWithIt() throws Exception {
    HostsYaml inventory = lab.kafka4Inventory().remove(SECURITY);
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
        lab.kafka4Inventory()
            .set(SECURITY, "{encryption: both, users: {admin: {administrator: true}}}")
            .set(SECURITY + "/authority", authority.toString());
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
}
