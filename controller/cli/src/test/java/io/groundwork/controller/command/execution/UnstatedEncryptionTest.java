package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.SecretPrograms;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Inventories of open clusters, with settings that the default encryption excludes. */
class UnstatedEncryptionTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @TempDir private Path runs;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/components/zookeeper/dynamic_reconfig | true",
        "/components/kafka/listeners/office | {port: 9097, login: none}",
        "/components/kafka/listeners/office | {port: 9094, login: none}",
        "/components/zookeeper/client_port | 2182"
      })
  void theyMustStateItForAnInstallButNotForARepair(String path, String value) {
    HostsYaml yaml =
        HostsYaml.of(
                """
                cluster: lab
                components:
                  jdk: {archive: /dist/jdk.tar.gz}
                  zookeeper: {version: 3.8.6, archive: /dist/apache-zookeeper-3.8.6-bin.tar.gz}
                  kafka: {version: 3.9.2, archive: /dist/kafka_2.13-3.9.2.tgz}
                hosts:
                  node[1-3]: {address: 10.77.0.11-13, roles: [zookeeper, kafka]}
                """)
            .set(path, value);

    assertThat(load(yaml, Purpose.KEEP_CLUSTER).with(SecuritySettings.NAME)).isEmpty();
    assertThat(load(yaml, Purpose.FOLLOW_INVENTORY)).isNull();
    assertThat(printed.toString(StandardCharsets.UTF_8)).contains("security: {encryption: none}");

    yaml.set("/components/security", "{encryption: none}");
    assertThat(load(yaml, Purpose.FOLLOW_INVENTORY)).as("%s", printed).isNotNull();
  }

  @Test
  void anEncryptionThatPodsCannotApplyHoldsUpNoRepair() {
    HostsYaml yaml =
        HostsYaml.read(Path.of("../inventory/examples/kafka-on-kubernetes.yaml"))
            .set("/components/security", "{encryption: required}");

    assertThat(load(yaml, Purpose.FOLLOW_INVENTORY)).isNull();
    assertThat(load(yaml, Purpose.KEEP_CLUSTER)).as("%s", printed).isNotNull();
  }

  private Inventory load(HostsYaml yaml, Purpose purpose) {
    try (Report report =
        ReportFactory.open(
            CommandKind.VALIDATE,
            CurrentRun.of(CommandKind.VALIDATE, null),
            new ReportFactory.OutputOptions(true, false, false, false, null),
            new PrintStream(printed, true, StandardCharsets.UTF_8),
            runs,
            0)) {
      return new InventoryValidation(report, new ComponentRegistry(), purpose)
          .load(yaml.write(), SecretPrograms.NONE, false);
    }
  }
}
