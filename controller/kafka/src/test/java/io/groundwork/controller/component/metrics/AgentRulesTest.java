package io.groundwork.controller.component.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Checks the configuration of the JMX agent: the bound on its series, and a team's own rules. */
class AgentRulesTest {
  private static final String TOPIC =
      "kafka.server<type=BrokerTopicMetrics, name=%sPerSec, topic=a.b><>OneMinuteRate: %s";

  private final Path file;
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4().set("/components/metrics/jmx_agent", "{file: /srv/agent.jar}");

  AgentRulesTest(@TempDir Path folder) {
    this.file = folder.resolve("own.yaml");
  }

  private void writeRules(String text) throws IOException {
    Files.writeString(file, text);
    cluster.set("/components/metrics/rules", file.toString());
  }

  private JsonNode config() {
    return new YAMLMapper()
        .readTree(cluster.file("/etc/kafka/metrics.yaml", "kafka", "node1").content());
  }

  /** Returns the name in the first rule that matches, as the agent finds it. */
  private Optional<String> nameOf(String attribute) {
    return config()
        .get("rules")
        .valueStream()
        .filter(rule -> attribute.matches("^.*(?:" + rule.get("pattern").asString() + ").*$"))
        .map(rule -> rule.path("name").asString(""))
        .findFirst()
        .filter(name -> !name.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "0",
    "2.9e-314",
    "0.0005",
    "0.5",
    "9.99",
    "10",
    "9999.99",
    "10000",
    "9999999",
    "1e7",
    "3e10",
    "NaN"
  })
  void onlyBusyTopicsAndUsersHaveSeries(double rate) {
    assertThat(nameOf(TOPIC.formatted("BytesIn", rate)).isPresent()).isEqualTo(rate >= 10_000);
    assertThat(nameOf(TOPIC.formatted("BytesOut", rate)).isPresent()).isEqualTo(rate >= 10_000);
    assertThat(nameOf(TOPIC.formatted("MessagesIn", rate)).isPresent()).isEqualTo(rate >= 10);
    assertThat(nameOf("kafka.server<type=Produce, user=oauth%3Aa><>byte-rate: " + rate).isPresent())
        .isEqualTo(rate >= 10_000);
    assertThat(nameOf("kafka.server<type=Fetch, user=a, client-id=b><>byte-rate: " + rate))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0.0, false", "NaN, false", "1.0, true", "1500.5, true"})
  void onlyAThrottledUserHasASeriesOfThat(String millis, boolean isServed) {
    assertThat(nameOf("kafka.server<type=Request, user=a><>throttle-time: " + millis).isPresent())
        .isEqualTo(isServed);
  }

  @Test
  void ownRulesGetWhatOursLeaveAndCannotRenameTheMetricsOfAlerts() throws IOException {
    writeRules(
        """
        lowercaseOutputName: true
        includeObjectNames: kafka.server:type=KafkaServer,*
        rules:
          - pattern: kafka.server<type=(.+), name=(\\w+)><>Value
            name: own_$2
            type: gauge
            valueFactor: 1e-3
            labels: {"$1": 7}
        """);

    assertThat(cluster.validate("metrics").messages()).isEmpty();
    assertThat(config().get("includeObjectNames").toString()).contains("type=KafkaServer,*");
    assertThat(config().get("rules").toString())
        .endsWith("\"type\":\"GAUGE\",\"valueFactor\":0.001,\"labels\":{\"$1\":\"7\"}}]");
    assertThat(nameOf("kafka.server<type=KafkaServer, name=BrokerState><>Value: 3"))
        .hasValue("own_$2");
    assertThat(nameOf("kafka.server<type=ReplicaManager, name=PartitionCount><>Value: 3"))
        .hasValue("kafka_$1_$2");
    assertThat(new MetricsComponent().localFiles(cluster.inventory())).containsExactly(file);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rules: [{pattern: '(a'}]                             | 2:19: not a regular expression
          rules: [{pattern: '\\Qa'}]                           | not a regular expression
          rules: [{pattern: (a), name: b_$2}]                  | 'b_$2' does not fit the pattern: No group 2
          rules: [{pattern: a, name: b, labels: {c: 5$}}]      | '5$' does not fit the pattern
          rules: [{pattern: a, name: b, labels: [c]}]          | expected a map
          rules: [{pattern: a, name: b, labels: {c: }}]        | expected a text
          rules: [{pattern: a, labels: {c: d}}]                | needs a name
          rules: [{pattern: a, name: jvm_memory_used_bytes}]   | belong to the agent
          rules: [{name: b}]                                   | a rule needs a pattern
          rules: [{pattern: a, nmae: b}]                       | unknown key 'nmae'
          rules: [{pattern: a, type: HISTOGRAM}]               | expected GAUGE or COUNTER
          rules: [{pattern: a, valueFactor: half}]             | expected a number
          rules: [{pattern: a, type: GAUGE, type: GAUGE}]      | type
          rules: []                                            | there are no rules
          rules: [{pattern: a}                                 | own.yaml:
          hostPort: localhost:9999                             | 'hostPort' is not supported
          lowercaseOutputName: false                           | expected true
          whitelistObjectNames: [kafka.log]                    | not the name of an MBean
          """)
  void whatTheAgentCouldNotUseIsRefusedWithItsPlace(String line, String message)
      throws IOException {
    writeRules("includeObjectNames: ['a:b=c']\n" + line + "\n");
    assertThat(cluster.validate("metrics").messages())
        .anyMatch(each -> each.startsWith(file + ":") && each.contains(message));
    assertThat(config().toString()).doesNotContain("a:b=c");
  }

  @Test
  void rulesWithoutMBeansAreRefusedSinceTheyWouldMatchNothing() throws IOException {
    writeRules("rules: [{pattern: a}]");
    assertThat(cluster.validate("metrics").messages())
        .anyMatch(each -> each.contains("lists no MBeans"));
  }

  @Test
  void aMissingFileIsNamed() {
    cluster.set("/components/metrics/rules", file.toString());
    assertThat(cluster.validate("metrics").messages())
        .containsOnly(file + ": the file does not exist");
  }
}
