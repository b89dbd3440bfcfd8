package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which encryption a run works with, given what the inventory states and the cluster has. */
class DefaultEncryptionTest {
  private static final String SECURITY = "/components/security";
  private static final String ENCRYPTION = SECURITY + "/encryption";

  @TempDir private Path folder;

  private PlanContextBuilder installed(String encryption) {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .set(ENCRYPTION, encryption)
            .set(SECURITY + "/authority", folder.resolve("authority").toString());
    var _ = cluster.preflight("security");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    return cluster;
  }

  /** Returns the one error of a command, which must have changed nothing. */
  private static Finding refusal(PlanContextBuilder cluster, Operation command) {
    RunScenario scenario = new RunScenario(cluster);
    List<Resource> applied = new ArrayList<>();
    scenario.nodes.values().forEach(node -> node.onApplied = applied::add);
    scenario.run(command);
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(applied).isEmpty();
    List<Finding> errors =
        scenario.events(Finding.class).stream()
            .filter(finding -> finding.level() == Event.Level.ERROR)
            .toList();
    assertThat(errors).extracting(Finding::id).containsExactly("encryption");
    return errors.getFirst();
  }

  /** Returns the stage that a repair would configure, which nothing may keep it from. */
  private static EncryptionStage ofRepair(PlanContextBuilder cluster) {
    List<EncryptionStage> stages = new ArrayList<>();
    new RunScenario(cluster)
        .run(context -> {
          PlanContext hosts = new ClusterReader(context).read(Access.REPAIR_PREVIEW);
          assertThat(context.runInputs().settled().unstated()).isEmpty();
          assertThat(context.runInputs().inventory()).isEqualTo(hosts.inventory());
          stages.add(KafkaListeners.of(hosts).wanted());
        });
    return stages.getFirst();
  }

  @Test
  void kafkaRequiresTlsUnlessTheInventorySaysOtherwise() {
    for (PlanContextBuilder cluster :
        List.of(PlanContextBuilder.kafka4(), PlanContextBuilder.threeNodes())) {
      assertThat(SecuritySettings.wanted(cluster.remove(SECURITY).planContext().inventory()))
          .isEqualTo(EncryptionStage.REQUIRED);
    }
  }

  @Test
  void aZooKeeperWithoutKafkaStaysReachableForItsClients() {
    PlanContextBuilder ensemble = PlanContextBuilder.threeNodes().remove(SECURITY);
    for (String host : ensemble.hosts()) {
      ensemble.set("/hosts/" + host + "/roles", "[zookeeper]").remove("/hosts/" + host + "/kafka");
    }

    assertThat(ensemble.inventory().with(SecuritySettings.NAME)).isEmpty();
  }

  @Test
  void aClusterThatKeepsItsListenersNeedsNoLine() {
    PlanContextBuilder adopted =
        PlanContextBuilder.threeNodes()
            .remove(SECURITY)
            .set("/components/kafka/adopted", "true")
            .set("/components/kafka/properties/listeners", "'SSL://:9093'");

    assertThat(adopted.inventory().with(SecuritySettings.NAME)).isEmpty();
  }

  @Test
  void anOpenClusterWithoutTheLineStopsPlanAndInstallAndNamesBothWays() {
    PlanContextBuilder cluster = Kafka4Install.complete().remove(SECURITY);

    for (Operation command : List.of(new PlanCommand(), new InstallCommand())) {
      assertThat(refusal(cluster, command).action())
          .contains("'security: {encryption: none}' under components; nothing restarts")
          .contains("'security: {encryption: both}' under components");
    }
  }

  @Test
  void onlyOneComponentOfAnOpenClusterIsNotSwitchedEither() {
    RunScenario scenario = new RunScenario(Kafka4Install.complete().remove(SECURITY));
    scenario.only = List.of("kafka");

    scenario.run(new InstallCommand());

    assertThat(scenario.events(Finding.class)).extracting(Finding::id).contains("encryption");
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @Test
  void theLineNoneChangesNoResourceAndNeedsNoAuthority() {
    PlanContextBuilder cluster = Kafka4Install.complete().remove(SECURITY);
    List<Resource> unstated = cluster.resources("kafka", "node1");

    cluster
        .set(ENCRYPTION, "none")
        .set(SECURITY + "/authority", folder.resolve("authority").toString());

    assertThat(cluster.preflight("security")).isEmpty();
    assertThat(cluster.resources("kafka", "node1")).isEqualTo(unstated);
    assertThat(unstated).noneMatch(resource -> resource.id().endsWith(".pem"));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aClusterWithBothMustStateItToo() {
    PlanContextBuilder cluster = installed("both").remove(ENCRYPTION);

    assertThat(refusal(cluster, new InstallCommand()).action())
        .contains("'encryption: both' under components.security");
    assertThat(ofRepair(cluster)).isEqualTo(EncryptionStage.PREFERRED);
  }

  @Test
  void aRepairOfAnOpenClusterNeedsNoLine() {
    assertThat(ofRepair(Kafka4Install.complete().remove(SECURITY))).isEqualTo(EncryptionStage.OFF);
  }

  @Test
  void verifyNeedsNoLineButComparesWithALowerOne() {
    new RunScenario(Kafka4Install.complete().remove(SECURITY))
        .run(context -> {
          var _ = new ClusterReader(context).forComparison(Access.VERIFY);
          assertThat(context.runInputs().settled().unstated()).isEmpty();
        });
    new RunScenario(installed("required").set(ENCRYPTION, "both"))
        .run(context ->
            assertThat(
                    KafkaListeners.of(
                            new ClusterReader(context).forComparison(Access.VERIFY).hosts())
                        .wanted())
                .isEqualTo(EncryptionStage.PREFERRED));
  }

  @ParameterizedTest
  @CsvSource({"required, both, REQUIRED", "required, none, REQUIRED", "both, none, PREFERRED"})
  void aRepairNeverLowersTheEncryption(String running, String stated, EncryptionStage kept) {
    assertThat(ofRepair(installed(running).set(ENCRYPTION, stated))).isEqualTo(kept);
  }

  @Test
  void dataOnNewSystemsIsNotClosedOrOpenedOnAGuess() {
    PlanContextBuilder cluster = Kafka4Install.complete().remove(SECURITY);
    cluster.hosts().forEach(host -> cluster.facts(host).wipe("/var/lib/groundwork"));

    assertThat(refusal(cluster, new InstallCommand()).seen()).contains("the brokers have data");
  }

  @Test
  void anInventoryWithoutTheBlockDeletesNoUsers() {
    PlanContextBuilder cluster = installed("required").remove(SECURITY);
    cluster
        .facts("node1")
        .file(
            "/var/lib/groundwork/credentials",
            "format=1\ngeneration=1 renewal=1 base=1\naccount=0 1 password orders\nend\n");

    assertThat(refusal(cluster, new InstallCommand()).seen()).contains("has the users orders");
    assertThat(ofRepair(cluster)).isEqualTo(EncryptionStage.REQUIRED);
  }
}
