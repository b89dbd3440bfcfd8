package io.groundwork.controller.component.nodeexporter;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeExporterComponentTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.threeNodes()
          .set("/hosts/node1/roles", "[node-exporter, zookeeper, kafka]")
          .set(
              "/components/node-exporter",
              "{version: 1.12.0, archive: /srv/node_exporter-1.12.0.linux-amd64.tar.gz}");

  private String unit() {
    return cluster.resource(Unit.class, "node-exporter", "node1").content();
  }

  @Test
  void theUnitRunsTheProgramAsItsOwnUser() {
    assertThat(unit())
        .contains("User=node-exporter\n")
        .contains("ExecStart=/opt/node-exporter/1.12.0/node_exporter --web.listen-address=:9100 ")
        .doesNotContain("JAVA_HOME", "SuccessExitStatus");
  }

  @Test
  void crashesAreCountedUnlessThatAloneWouldRestartTheService() {
    assertThat(unit()).contains("--collector.systemd.enable-restarts-metrics");

    String released =
        ServiceUnit.ofProgram(
                "node-exporter",
                "Prometheus node_exporter",
                "https://github.com/prometheus/node_exporter",
                List.of("/opt/node-exporter/1.12.0/node_exporter", "--web.listen-address=:9100"),
                List.of("CapabilityBoundingSet=", "ProtectSystem=full", "ProtectHome=read-only"),
                List.of(
                    cluster
                        .planContext()
                        .archive("/srv/node_exporter-1.12.0.linux-amd64.tar.gz")
                        .digest()))
            .unit()
            .content();
    cluster.facts("node1").file(ServiceStartRecord.path("node-exporter.service"), released);
    assertThat(unit()).isEqualTo(released);

    cluster.set("/components/node-exporter/port", "9101");
    assertThat(unit()).contains("--collector.systemd.enable-restarts-metrics");
  }

  @Test
  void aReleaseWithoutTheFilterOfUnitsDoesNotGetIt() {
    cluster.set("/components/node-exporter/version", "1.0.1");
    assertThat(unit()).contains("/1.0.1/").doesNotContain("--collector.systemd");
  }

  @Test
  void argumentsReachTheProgramAsWritten() {
    cluster.set(
        "/components/node-exporter/arguments",
        "['--collector.systemd', '--collector.filesystem.mount-points-exclude=^/(dev|run)($|/)"
            + " 5%']");
    assertThat(unit())
        .contains(
            " --collector.systemd"
                + " \"--collector.filesystem.mount-points-exclude=^/(dev|run)($$|/) 5%%\"\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "port; 9092; port 9092 is also Kafka's port",
        "port; 2181; port 2181 is also ZooKeeper's client_port",
        "arguments; ['--web.listen-address=:1']; this argument is not supported",
        "arguments; [\"a\\nExecStartPre=/bin/x\"]; this argument is not supported",
        "version; v1.12; version 1.12 lacks its last number",
      })
  void invalidSettingsAreReported(String setting, String value, String message) {
    cluster.set("/components/node-exporter/" + setting, value);
    assertThat(cluster.validate().messages()).singleElement().asString().contains(message);
  }

  @Test
  void aTarballForAnotherProcessorIsRefused() {
    assertThat(cluster.preflight("node-exporter")).allMatch(f -> f.level() == Level.PASS);
    cluster.set(
        "/components/node-exporter/archive", "/srv/node_exporter-1.12.0.linux-arm64.tar.gz");
    assertThat(cluster.preflight("node-exporter"))
        .filteredOn(f -> f.level() == Level.ERROR)
        .extracting(Finding::why)
        .containsExactly("this machine is x86_64");
  }
}
