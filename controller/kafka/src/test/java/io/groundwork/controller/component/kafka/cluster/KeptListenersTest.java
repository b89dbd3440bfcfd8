package io.groundwork.controller.component.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks adopted brokers whose listeners are defined by Kafka's own properties. */
class KeptListenersTest {
  private static final String TWO =
      """
      listeners: "INTERNAL://:9092,BROKER://0.0.0.0:9091"
      advertised.listeners: "INTERNAL://{host}:9092,BROKER://{address}:9091"
      listener.security.protocol.map: "INTERNAL:SASL_SSL,BROKER:SSL"
      inter.broker.listener.name: BROKER
      """;

  private static PlanContextBuilder adopted(String properties) {
    return PlanContextBuilder.nodes(3)
        .set("/components/kafka/adopted", "true")
        .set("/components/kafka/properties", properties);
  }

  private static Broker second(PlanContextBuilder cluster) {
    return Brokers.of(cluster.planContext()).orElseThrow().brokerOn("node2");
  }

  private static String file(PlanContextBuilder cluster) {
    return cluster.file(Broker.PROPERTIES, Broker.NAME, "node2").content();
  }

  @Test
  void theLinesAreWrittenAsTheyAre() {
    PlanContextBuilder cluster = adopted(TWO);

    assertThat(cluster.validate(Broker.NAME).messages()).isEmpty();
    assertThat(FindingText.problems(cluster.preflight(Broker.NAME))).isEmpty();
    assertThat(file(cluster).lines().filter(line -> line.contains("listener")))
        .containsExactly(
            "listeners=INTERNAL://:9092,BROKER://0.0.0.0:9091",
            "advertised.listeners=INTERNAL://node2:9092,BROKER://10.77.0.12:9091",
            "inter.broker.listener.name=BROKER",
            "listener.security.protocol.map=INTERNAL:SASL_SSL,BROKER:SSL");
  }

  @Test
  void aBrokerIsReachedAtTheListenerBetweenBrokers() {
    Broker broker = second(adopted(TWO));

    assertThat(broker.servers()).isEqualTo("login:BROKER://10.77.0.12:9091");
    assertThat(broker.isRegisteredAt("BROKER://10.77.0.12:9091")).isTrue();
    assertThat(broker.isRegisteredAt("BROKER://10.77.0.13:9091")).isFalse();
  }

  @Test
  void aBrokerThatAdvertisesNothingRegistersWithTheNameOfItsMachine() {
    PlanContextBuilder cluster = adopted("{listeners: 'PLAINTEXT://:6667'}");

    assertThat(file(cluster)).contains("\nlisteners=PLAINTEXT://:6667\nlog.dirs=");
    assertThat(second(cluster).servers()).isEqualTo("10.77.0.12:6667");
    assertThat(second(cluster).isRegisteredAt("PLAINTEXT://node2.example.com:6667")).isTrue();
    assertThat(second(cluster).isRegisteredAt("PLAINTEXT://node2.example.com:9092")).isFalse();
  }

  @Test
  void aRunEndsWithTheAddressesOfEachListener() {
    assertThat(PlanContextBuilder.component(Broker.NAME).endpoints(adopted(TWO).planContext()))
        .containsExactly(
            "Kafka  node1:9092,node2:9092,node3:9092 (INTERNAL, SASL_SSL)",
            "Kafka  10.77.0.11:9091,10.77.0.12:9091,10.77.0.13:9091 (BROKER, SSL)");
  }

  @Test
  void groundworksEncryptionNeedsANewerKafka() {
    PlanContextBuilder cluster =
        adopted("{}")
            .set("/components/kafka/version", "2.8.2")
            .set("/components/security", "{encryption: both}");

    assertThat(cluster.validate(Broker.NAME).messages())
        .containsExactly("components.security does not support Kafka 2.8.2");
  }

  @Test
  void everyListenerIsOpenedAndChecked() {
    PlanContextBuilder cluster = adopted(TWO);
    cluster.facts("node1").listener("127.0.0.1", 9091, 5, "nginx", "nginx.service");

    assertThat(
            PlanContextBuilder.component(Broker.NAME)
                .requirements(cluster.inventory(), cluster.host("node1"))
                .ports())
        .map(RequiredPort::first)
        .containsExactly(9092, 9091);
    assertThat(FindingText.problems(cluster.preflight(Broker.NAME)))
        .containsExactly(
            "E node1 port-free: port 9091 is in use by nginx (pid 5) of nginx.service");
  }

  @Test
  void aClusterThatIsNotAdoptedCannotSetThem() {
    assertThat(
            adopted("{listeners: 'PLAINTEXT://:9092'}")
                .set("/components/kafka/adopted", "false")
                .validate(Broker.NAME)
                .messages())
        .containsExactly("'listeners' cannot be set as a property");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {listeners: 'PLAINTEXT:9092'} | 'PLAINTEXT:9092' is not a valid listener
          {listeners: 'PLAINTEXT://:1,plaintext://:2'} | listeners has PLAINTEXT twice
          {listeners: 'PLAINTEXT://:9092,OFFICE://:9094'} | listener OFFICE has no security protocol
          {listeners: 'PLAINTEXT://0.0.0.0:9092'} | listener PLAINTEXT advertises 0.0.0.0
          {listeners: 'SSL://:9093'} | the listener between brokers, PLAINTEXT, is not advertised
          {listeners: 'PLAINTEXT://:2181'} | port 2181 is also ZooKeeper's client_port
          {listeners: 'PLAINTEXT://:9092', advertised.listeners: 'SSL://a:1'} | advertised listener SSL is not among
          {listeners: 'SASL_SSL://:9092', security.inter.broker.protocol: SASL_SSL} | the brokers log in with GSSAPI
          """)
  void listenersWithWhichNoBrokerWorksAreRefused(String properties, String message) {
    assertThat(adopted(properties).validate(Broker.NAME).messages())
        .singleElement()
        .asString()
        .startsWith(message);
  }

  @Test
  void brokersWithKerberosAreReachedAtAListenerWithoutLogin() {
    PlanContextBuilder cluster =
        adopted(
            "{listeners: 'SASL_SSL://:9093,PLAINTEXT://:9092', security.inter.broker.protocol: SASL_SSL}");

    assertThat(second(cluster).servers()).isEqualTo("10.77.0.12:9092");
  }

  private static PlanContextBuilder migrating(String properties) {
    return adopted(properties)
        .set("/components/kafka/version", "3.9.2")
        .set("/components/kafka/metadata", "migrating")
        .set("/hosts/node1/roles", "[zookeeper, kafka, kafka-controller]")
        .set("/hosts/node1/kafka-controller", "{id: 3000}");
  }

  @Test
  void controllersOfAMigrationUseTheListenerBetweenBrokers() {
    PlanContextBuilder cluster = migrating(TWO.replace("BROKER:SSL", "BROKER:PLAINTEXT"));

    assertThat(cluster.validate(Broker.NAME).messages()).isEmpty();
    assertThat(cluster.file(Controllers.PROPERTIES, Controllers.NAME, "node1").content())
        .contains("inter.broker.listener.name=BROKER\n", ",BROKER:PLAINTEXT\n");
  }

  @Test
  void protectedBrokersGetNoControllersWithoutProtection() {
    PlanContextBuilder cluster = migrating(TWO);
    assertThat(cluster.validate(Broker.NAME).messages())
        .singleElement()
        .asString()
        .startsWith("the brokers use SSL among themselves");

    cluster.set(
        "/components/kafka-controller/properties",
        "{listeners: 'CONTROLLER://:9093', listener.security.protocol.map: 'CONTROLLER:SSL,BROKER:SSL'}");
    assertThat(cluster.validate(Broker.NAME, Controllers.NAME).messages()).isEmpty();
  }

  @Test
  void theNamesThatKafka3IgnoresAreTranslated() {
    Map<String, String> former =
        Map.of("host.name", "10.77.0.11", "port", "6667", "advertised.host.name", "node1");

    assertThat(KeptListeners.of(former, Version.parse("2.4.1")).forInventory("node1", "10.77.0.11"))
        .isEqualTo(
            Map.of(
                "listeners", "PLAINTEXT://{address}:6667",
                "advertised.listeners", "PLAINTEXT://{host}:6667"));
    assertThat(KeptListeners.of(former, Version.parse("3.1.2")).properties())
        .isEqualTo(Map.of("listeners", "PLAINTEXT://:9092"));
  }

  @Test
  void onlyAnAdoptedClusterMayBeOlderThan35() {
    PlanContextBuilder cluster = adopted("{}").set("/components/kafka/version", "2.4.1");
    assertThat(cluster.validate(Broker.NAME).messages()).isEmpty();

    assertThat(cluster.set("/components/kafka/version", "2.3.1").validate(Broker.NAME).messages())
        .containsExactly("version 2.3.1 is too old to be taken over");

    cluster.set("/components/kafka/version", "3.4.1").set("/components/kafka/adopted", "false");
    assertThat(cluster.validate(Broker.NAME).messages())
        .containsExactly("version 3.4.1 is not supported");
  }

  @Test
  void theAddressesAfterAnInstallIncludeFurtherListeners() {
    PlanContextBuilder own =
        PlanContextBuilder.kafka4()
            .set(
                "/components/kafka/listeners",
                "{office: {port: 9192, advertised: '{host}.example.com'}}");
    assertThat(PlanContextBuilder.component("kafka").endpoints(own.planContext()))
        .last()
        .isEqualTo(
            "Kafka  node1.example.com:9192,node2.example.com:9192,node3.example.com:9192 (OFFICE)");
  }
}
