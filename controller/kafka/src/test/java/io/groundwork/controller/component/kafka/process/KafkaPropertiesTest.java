package io.groundwork.controller.component.kafka.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.InterBrokerProtocol;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ProblemRecorder;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks properties of server.properties against the version that the inventory installs. */
class KafkaPropertiesTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private ProblemRecorder check() {
    Inventory inventory = cluster.inventory();
    ProblemRecorder problems = new ProblemRecorder();
    KafkaProperties.check(
        inventory,
        new SettingProblems(inventory, problems, Broker.NAME),
        host -> Broker.settings(host).version(),
        host -> Broker.settings(host).properties());
    return problems;
  }

  private List<String> problems(String version, String properties) {
    cluster.set("/components/kafka/version", "'" + version + "'");
    cluster.set("/components/kafka/properties", "{" + properties + "}");
    return check().messagesWithHint();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.9.1 | num.partions           | num.partitions
          3.9.1 | Num.Partitions         | num.partitions
          3.9.1 | log_retention_hours    | log.retention.hours
          3.9.1 | retention.ms           | log.retention.ms
          3.9.1 | max.message.bytes      | message.max.bytes
          4.4.0 | zookeeper.set.acl      | remove it: 4.0 was the first release without it
          4.4.0 | group.share.max.groups | remove it: 4.1 was the first release without it
          4.2.2 | cordoned.log.dirs      | it exists from 4.3 on
          """)
  void aNameThatTheVersionDoesNotHaveIsAnError(String version, String name, String hint) {
    assertThat(problems(version, name + ": 1"))
        .containsExactly("Kafka " + version + " does not have '" + name + "' [" + hint + "]");
  }

  @Test
  void anUnknownNameThatResemblesNoOtherIsAWarning() {
    assertThat(problems("3.9.1", "cache.size: 1"))
        .containsExactly("warning: Kafka 3.9.1 does not have 'cache.size'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          3.9.1 | num.partitions            | many          | a whole number from 1 to 2147483647
          3.9.1 | num.partitions            | 0             | a whole number from 1 to 2147483647
          3.9.1 | num.partitions            | 1.5           | a whole number from 1 to 2147483647
          3.9.1 | log.segment.bytes         | 4294967296    | from 14 to 2147483647; default: 10
          4.0.2 | log.segment.bytes         | 1000          | from 1048576 to 2147483647
          4.2.2 | num.replica.fetchers      | 0             | from 1 to 2147483647; default: 1
          3.9.1 | log.flush.interval.ms     | soon          | expected a whole number
          3.9.1 | remote.log.manager.task.retry.jitter | 2  | a number from 0 to 0.5; default: 0.2
          3.9.1 | auto.create.topics.enable | yes           | expected true or false; default: true
          3.9.1 | ssl.client.auth           | maybe         | one of: required, requested, none
          3.9.1 | log.cleanup.policy        | [compact,all] | a list of: compact, delete
          4.2.2 | group.consumer.assignors  | []            | it must not be empty; default: uniform,range
          """)
  void anInvalidValueIsAnError(String version, String name, String value, String hint) {
    String text = value.replaceAll("[\\[\\]]", "");
    assertThat(problems(version, name + ": '" + text + "'"))
        .singleElement()
        .satisfies(problem ->
            assertThat(problem)
                .startsWith("'" + text + "' is not valid for " + name + " [")
                .contains(hint));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "num.partitions: ' 3 '",
        "log.cleanup.policy: 'compact, delete'",
        "log.retention.ms: -1",
        "num.replica.fetchers: 0",
        "super.users: 'User:admin'",
        "authorizer.zookeeper.url: 'node1:2181'",
        "listener.name.internal.ssl.client.auth: required",
        "listener.name.internal.scram-sha-256.sasl.jaas.config: 'some.Module required;'",
        "listener.name.internal.oauthbearer.connections.max.reauth.ms: 1000",
        "config.providers: file, config.providers.file.class: some.Provider",
        "config.providers: file, num.partitions: '$${file:/etc/numbers:partitions}'",
        "metric.reporters: com.example.Reporter, com.example.reporter.topic: metrics"
      })
  void whatKafkaOrAPlugInReadsIsAccepted(String properties) {
    assertThat(problems("3.9.1", properties)).isEmpty();
  }

  @Test
  void aPropertyOfAListenerIsCheckedLikeTheGeneralOne() {
    assertThat(problems("3.9.1", "listener.name.internal.ssl.client.auth: maybe"))
        .singleElement()
        .satisfies(p -> assertThat(p).contains("expected one of: required, requested, none"));
    assertThat(problems("3.9.1", "listener.name.internal.ssl.keystor.type: PEM"))
        .singleElement()
        .satisfies(p -> assertThat(p).endsWith("[listener.name.internal.ssl.keystore.type]"));
    assertThat(problems("3.9.1", "listener.name.internal.plain.sasl.jass.config: x"))
        .singleElement()
        .satisfies(p -> assertThat(p).endsWith("[listener.name.internal.plain.sasl.jaas.config]"));
    assertThat(problems("3.9.1", "listener.name.INTERNAL.ssl.client.auth: none"))
        .singleElement()
        .satisfies(p -> assertThat(p).endsWith("[listener.name.internal.ssl.client.auth]"));
  }

  @Test
  void aSecretIsNotShown() {
    assertThat(problems("3.9.1", "num.partitions: '${env:PATH}'"))
        .singleElement()
        .satisfies(p -> assertThat(p).startsWith("the value is not valid for num.partitions ["));
  }

  @Test
  void aListOfReportersWithoutJmxIsAWarningFromKafka4On() {
    assertThat(problems("3.9.1", "metric.reporters: com.example.Reporter")).isEmpty();
    assertThat(problems("4.4.0", "metric.reporters: com.example.Reporter"))
        .containsExactly(
            "warning: without JmxReporter, some of Kafka's metrics are missing in JMX");
  }

  @Test
  void aProblemIsReportedWhereThePropertyIsSet() {
    cluster.set("/components/kafka/properties/num.partitions", "0");
    cluster.set("/hosts/node2/kafka/properties/num.io.thread", "4");
    assertThat(check().messagesWithPlace())
        .containsExactlyInAnyOrder(
            "components.kafka.properties.num.partitions: '0' is not valid for num.partitions",
            "hosts.node2.kafka.properties.num.io.thread: Kafka 3.9.1 does not have"
                + " 'num.io.thread'");
  }

  /** The templates and defaults of Groundwork must fit every version that they are used with. */
  @ParameterizedTest
  @ValueSource(strings = {"3.5.2", "3.6.2", "3.7.2", "3.8.1", "3.9.2"})
  void everyVersionKnowsWhatGroundworkWrites(String version) throws IOException {
    cluster.set("/components/kafka/version", version);
    cluster.set("/components/kafka/archive", "/dist/kafka_2.13-" + version + ".tgz");
    Properties written = new Properties();
    written.load(
        new StringReader(cluster.file("/etc/kafka/server.properties", "kafka", "node1").content()));
    written.setProperty(InterBrokerProtocol.SETTING, "3.5"); // only during an upgrade
    Map<String, String> properties = new TreeMap<>();
    written.stringPropertyNames().forEach(n -> properties.put(n, written.getProperty(n)));

    Inventory inventory = cluster.inventory();
    ProblemRecorder problems = new ProblemRecorder();
    KafkaProperties.check(
        inventory,
        new SettingProblems(inventory, problems, Broker.NAME),
        host -> Broker.settings(host).version(),
        host -> properties);
    assertThat(properties).containsKeys("broker.id", "zookeeper.connect", "min.insync.replicas");
    assertThat(problems.messages()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "4.0.2, kafka, /etc/kafka/server.properties",
    "4.4.0, kafka, /etc/kafka/server.properties",
    "4.0.2, kafka-controller, /etc/kafka-controller/controller.properties",
    "4.4.0, kafka-controller, /etc/kafka-controller/controller.properties"
  })
  void kafka4KnowsWhatGroundworkWrites(String version, String component, String file)
      throws IOException {
    PlanContextBuilder kafka4 =
        PlanContextBuilder.kafka4().set("/components/kafka/version", version);
    Properties written = new Properties();
    written.load(new StringReader(kafka4.file(file, component, "node1").content()));
    Map<String, String> properties = new TreeMap<>();
    written.stringPropertyNames().forEach(n -> properties.put(n, written.getProperty(n)));

    Inventory inventory = kafka4.inventory();
    ProblemRecorder problems = new ProblemRecorder();
    KafkaProperties.check(
        inventory,
        new SettingProblems(inventory, problems, component),
        host -> Broker.settings(host).version(),
        host -> properties);
    assertThat(problems.messages()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"port", "advertised.port", "quota.producer.default", "zookeeper.sync.time.ms"})
  void aNameFromBeforeTheOldestInstalledReleaseIsAnErrorOnlyIfAdopted(String name) {
    assertThat(problems("3.9.1", name + ": 2000"))
        .singleElement()
        .asString()
        .startsWith("warning: ");

    cluster.set("/components/kafka/adopted", "true");
    assertThat(problems("3.9.1", name + ": 2000"))
        .singleElement()
        .asString()
        .contains("was the first release without it");
  }
}
