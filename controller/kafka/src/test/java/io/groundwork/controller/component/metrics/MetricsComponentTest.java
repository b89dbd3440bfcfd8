package io.groundwork.controller.component.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Checks how services serve their metrics, and the files for Prometheus and Grafana. */
class MetricsComponentTest {
  private static final String AGENT = "{file: /srv/jmx_prometheus_javaagent-1.0.1.jar}";

  private final PlanContextBuilder kafka4 =
      PlanContextBuilder.kafka4().set("/components/metrics/jmx_agent", AGENT);
  private final PlanContextBuilder zookeeper =
      PlanContextBuilder.threeNodes().set("/components/metrics/jmx_agent", AGENT);

  @ParameterizedTest
  @CsvSource({"kafka, 7071", "kafka-controller, 7072"})
  void theAgentRunsInTheJvmOfTheService(String component, int port) {
    ProgramFile jar = kafka4.resource(ProgramFile.class, "metrics", "node1");
    String config = "/etc/" + component + "/metrics.yaml";
    assertThat(kafka4.resource(Unit.class, component, "node1").content())
        .contains(
            " -javaagent:/opt/jmx-agent/abababababab/jmx_prometheus_javaagent.jar="
                + port
                + ":"
                + config
                + " ");
    assertThat(jar.path() + "/" + jar.program())
        .isEqualTo("/opt/jmx-agent/abababababab/jmx_prometheus_javaagent.jar");
    assertThat(kafka4.file(config, component, "node1").content()).contains("ReplicaManager");
    assertThat(kafka4.resource(Service.class, component, "node1").inputs())
        .as("the agent reloads its rules")
        .doesNotContain(config);
    assertThat(kafka4.gates(component)).extracting(Gate::name).contains("metrics served");
  }

  @Test
  void theJarIsReadAsAJavaAgent() {
    assertThat(
            new MetricsComponent()
                .requirements(kafka4.inventory(), kafka4.host("node1"))
                .archives())
        .extracting(ArchiveSpec::content)
        .containsExactly(ArchiveInfo.Content.JAVA_AGENT);
  }

  @Test
  void anAgentBeforeVersion1GetsAWarning() {
    assertThat(FindingText.problems(kafka4.preflight("metrics"))).isEmpty();
    kafka4.set("/components/metrics/jmx_agent", AGENT.replace("1.0.1", "0.20.0"));
    assertThat(FindingText.problems(kafka4.preflight("metrics")))
        .contains("W node1 jmx-agent: the JMX agent has version 0.20.0");
  }

  @Test
  void withoutTheSettingNothingChanges() {
    PlanContextBuilder plain = PlanContextBuilder.kafka4();
    assertThat(plain.resource(Unit.class, "kafka", "node1").content()).doesNotContain("javaagent");
    assertThat(plain.phases("metrics")).isEmpty();
  }

  @Test
  void anEmptyBlockIsRefusedInsteadOfIgnored() {
    PlanContextBuilder empty = PlanContextBuilder.kafka4().set("/components/metrics", "{}");
    assertThatThrownBy(empty::inventory).hasMessageContaining("metrics has no settings");
  }

  @Test
  void zookeeperServesItsMetricsItself() {
    assertThat(zookeeper.file("/etc/zookeeper/zoo.cfg", "zookeeper", "node1").content())
        .contains("PrometheusMetricsProvider\n", "metricsProvider.httpPort=7070\n");
    zookeeper.set("/components/zookeeper/properties", "{metricsProvider.httpPort: 7000}");
    assertThat(zookeeper.validate("zookeeper").messagesWithHint())
        .containsExactly(
            "'metricsProvider.httpPort' cannot be set as a property [set metrics.zookeeper_port]");
  }

  @Test
  void anOldZooKeeperHasNoMetrics() {
    zookeeper.set("/components/zookeeper/version", "3.5.10");
    assertThat(zookeeper.validate("zookeeper").messages())
        .containsExactly("ZooKeeper 3.5.10 cannot serve metrics");
  }

  @Test
  void theAgentIsNotRemovedWhileKafkaNeedsIt() {
    assertThat(PlanContextBuilder.component("kafka").needs(kafka4.host("node1")))
        .contains("jdk", "metrics");
  }

  @ParameterizedTest
  @CsvSource({"9092, port 9092 is also Kafka's port", "7072, the same port as controller_port"})
  void portsOfOtherServicesAreRefused(String port, String message) {
    kafka4.set("/components/metrics/kafka_port", port);
    assertThat(kafka4.validate("metrics").messagesWithPlace())
        .contains("components.metrics.kafka_port: " + message);
  }

  @Test
  void aPortThatIsTakenIsFoundBeforeAnyChange() {
    kafka4.facts("node2").listener("", 7071, 99, "perl", "own.service");
    assertThat(kafka4.preflight("metrics"))
        .filteredOn(finding -> finding.level() == Level.ERROR)
        .extracting(Finding::host, Finding::seen)
        .singleElement()
        .asString()
        .contains("node2", "port 7071 is in use by perl");
  }

  @Test
  void aReducedJdkIsRefused() {
    kafka4.jdkModules("java.base java.se");
    assertThat(kafka4.preflight("metrics"))
        .filteredOn(finding -> finding.level() == Level.ERROR)
        .extracting(Finding::seen)
        .containsOnly("jdk.tar.gz has no module jdk.httpserver");
  }

  @Test
  void theFilesForPrometheusAndGrafanaAreValid() throws IOException {
    kafka4.set("/hosts/node1/roles", "[kafka, kafka-controller, node-exporter]");
    kafka4.set(
        "/components/node-exporter",
        "{version: 1.12.0, archive: /srv/node_exporter-1.12.0.linux-amd64.tar.gz}");
    Map<String, String> texts = MonitoringFiles.of(kafka4.inventory()).texts();
    YAMLMapper yaml = new YAMLMapper();
    JsonNode targets = yaml.readTree(texts.get("targets.yaml"));
    assertThat(targets).hasSize(7);
    assertThat(targets.get(0).toString())
        .isEqualTo(
            "{\"targets\":[\"10.77.0.11:9100\"],"
                + "\"labels\":{\"job\":\"node-exporter\",\"cluster\":\"lab\",\"host\":\"node1\"}}");
    assertThat(yaml.readTree(texts.get("alerts.yaml")).at("/groups/0/rules"))
        .allSatisfy(rule -> {
          assertThat(rule.path("expr").asString(""))
              .containsPattern("\\{(groundwork_)?cluster=\"lab\"");
          assertThat(rule.at("/annotations/summary").asString("")).isNotEmpty();
          assertThat(rule.at("/annotations/action").asString("")).isNotEmpty();
        });
    assertThat(yaml.readTree(texts.get("alerts.yaml")).findValuesAsString("runbook"))
        .contains(
            "docs/runbooks/runbook-broker.md",
            "docs/runbooks/runbook-disk.md",
            "docs/runbooks/runbook-quorum.md")
        .allSatisfy(page -> assertThat(Path.of("..", page.replaceAll("#.*", ""))).exists());
    JsonNode dashboard = yaml.readTree(texts.get("dashboard.json"));
    assertThat(dashboard.path("panels")).hasSizeGreaterThan(5);
    assertThat(dashboard.at("/panels/0/datasource/uid").asString("")).isEqualTo("${source}");
    assertThat(dashboard.path("panels"))
        .filteredOn(panel -> panel.path("title").asString("").equals("Heap"))
        .extracting(panel -> panel.at("/targets/0/legendFormat").asString(""))
        .containsExactly("{{host}} {{job}}");
  }
}
