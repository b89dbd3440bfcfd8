package io.groundwork.controller.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the inventory asks for takes effect, or validate says why it does not. */
class IgnoredSettingsTest {
  @TempDir private Path folder;

  /** Validates two hosts, and returns the problems with their hints. */
  private List<String> validate(int exit, String encryption, String component, String settings)
      throws IOException {
    Files.writeString(folder.resolve("a.tgz"), "archive");
    String yaml =
        """
        cluster: test
        components:
          jdk: {archive: a.tgz}
          kafka: {version: 3.9.2, archive: a.tgz, metadata: migrating}
          zookeeper: {version: 3.8.6, archive: a.tgz}
          security: {encryption: %s}
        groups:
          every: {%s: {%s}}
        hosts:
          n1:
            address: 10.0.0.1
            groups: [every]
            roles: [kafka, kafka-controller, zookeeper, kafka-connect]
          n2: {address: 10.0.0.2, groups: [every], roles: [kafka]}
        """
            .formatted(encryption, component, settings);
    return validate(exit, yaml);
  }

  private List<String> validate(int exit, String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("hosts.yaml"), yaml);
    PrintStream former = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      int ended =
          CommandLineFactory.run(
              System.nanoTime(),
              new String[] {"validate", "-i", file.toString(), "--output", "json"});
      assertThat(ended).as(output.toString(UTF_8)).isEqualTo(exit);
    } finally {
      System.setOut(former);
    }
    return output.toString(UTF_8).lines().filter(line -> line.contains("\"problem\"")).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          required | kafka | properties: {ssl.client.auth: requested} | on the listener certificate, 'ssl.client.auth' has no effect: Groundwork sets required
          both | kafka | properties: {sasl.enabled.mechanisms: SCRAM-SHA-256} | security.mechanisms
          required | kafka | listeners: {apps: {port: 9200, network: 10.9.0.0/16}}, properties: {listener.name.apps.sasl.enabled.mechanisms: PLAIN} | sets SCRAM-SHA-512
          required | kafka | properties: {listener.name.scram.plain.sasl.jaas.config: x} | does not offer this mechanism
          required | kafka | properties: {listener.name.inner.max.connections: 5} | use one of certificate, scram
          required | kafka | properties: {sasl.mechanism.inter.broker.protocol: PLAIN} | with certificates
          none | kafka | properties: {ssl.client.auth: required} | security.encryption
          required | kafka-controller | properties: {super.users: 'User:me'} | Groundwork sets its own value
          required | kafka-controller | properties: {ssl.client.auth: none} | on the listener controller_tls
          required | kafka | listeners: {apps: {port: 9200, network: 0.0.0.0/0}} | not on all
          none | kafka | jvm_options: [-Xss1m, -Dkafka.logs.dir=/data/logs] | kafka.logging sets the directory
          none | kafka-connect | jvm_options: ['-Djava.rmi.server.hostname={host}'] | ${host:name}
          none | kafka-connect | properties: {tag: '{address}'} | {address} is not filled in
          none | kafka-connect | properties: {rest.port: 8084} | kafka-connect.port
          none | security | mechanisms: [PLAIN] | only inside TLS
          none | zookeeper | properties: {peerType: observer} | every member votes
          none | zookeeper | jvm_options: [-Dzookeeper.admin.enableServer=true] | under zookeeper.properties
          required | zookeeper | jvm_options: [-Dzookeeper.ssl.enabledProtocols=TLSv1.3] | sets TLSv1.2,TLSv1.3
          """)
  void aValueWithoutEffectGetsOneWarning(
      String encryption, String component, String settings, String text) throws IOException {
    assertThat(validate(0, encryption, component, settings))
        .singleElement()
        .asString()
        .contains(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kafka | properties: {sasl.enabled.mechanisms: SCRAM-SHA-512, ssl.enabled.protocols: TLSv1.3}
          kafka | listeners: {apps: {port: 9200, network: 10.9.0.0/16}}, properties: {listener.name.apps.max.connections: 5}
          kafka | properties: {listener.name.scram.scram-sha-512.connections.max.reauth.ms: 60000}
          kafka-connect | jvm_options: ['-Da=${host:name}', '-Db=$${host}']
          zookeeper | properties: {peerType: participant}, jvm_options: [-Dzookeeper.forceSync=yes]
          """)
  void aValueThatIsInForceGetsNoWarning(String component, String settings) throws IOException {
    assertThat(validate(0, "required", component, settings)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kafka | log_dir: /var/log/kafka | write logging: {directory
          security | mechanisms: [GSSAPI] | use SCRAM-SHA-512, SCRAM-SHA-256, PLAIN
          security | sasl_protocol: plain | mechanisms
          security | scram_port: 9093, controller_port: 9093 | the same port as
          kafka | jvm_options: ['-Dlog4j.configuration=file:/my.properties'] | logging sets levels
          kafka | uid: 900 | user and group
          zookeeper | id: 1001 | only an adopted ensemble
          zookeeper | version: 3.4.14, properties: {admin.enableServer: true} | 3.4.14 is not supported
          kafka | rack: '${host:name}' | only in a service's properties and jvm_options
          kafka | topics: {a: {properties: {b: '${host:name}'}}} | only in a service's properties and jvm_options
          kafka | jvm_options: ['-Da=${host:ip}'] | ${host:address}
          """)
  void aRefusalSaysWhatHelps(String component, String settings, String text) throws IOException {
    assertThat(validate(5, "required", component, settings))
        .anyMatch(each -> each.contains(text))
        .noneMatch(each -> each.contains("does not have"));
  }

  @Test
  void tlsGetsTheUsualPortsOnceThePlainOnesHaveMoved() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .set(
                "/components/security",
                "{encryption: required, scram_port: 9092, controller_port: 9093}")
            .set("/components/kafka/port", "19092")
            .set("/components/kafka-controller/port", "19093");
    assertThat(cluster.validate().messages()).isEmpty();
  }

  @Test
  void thePropertiesOfARefusedReleaseAreNotJudged() {
    PlanContextBuilder cluster =
        PlanContextBuilder.threeNodes()
            .set("/components/kafka/version", "3.2.3")
            .set("/components/kafka/properties", "{inter.broker.protocol.version: '3.2'}");
    assertThat(cluster.validate().messages()).containsExactly("version 3.2.3 is not supported");
  }

  @Test
  void anAdoptedMemberKeepsAnIdOfFourDigits() {
    PlanContextBuilder cluster =
        PlanContextBuilder.threeNodes()
            .set("/components/zookeeper/adopted", "true")
            .set("/hosts/node1/zookeeper/id", "1001")
            .remove("/hosts/node2/zookeeper");
    cluster.facts("node2").file("/var/lib/zookeeper/myid", "1002\n");
    assertThat(cluster.validate().messages()).isEmpty();
    assertThat(cluster.file("/etc/zookeeper/zoo.cfg", "zookeeper", "node1").content())
        .contains("server.1001=", "server.1002=");
  }

  @Test
  void aStorageClassThatNothingDefinesGetsAWarning() throws IOException {
    String yaml =
        """
        cluster: test
        components:
          kubeadm: {version: 1.34.3, cluster: {}}
          kubernetes-kafka: {version: 4.4.0, storage_class: fast}
        hosts:
          n1: {address: 10.0.0.1, roles: [kubeadm], kubeadm: {node: control-plane}}
          n2: {address: 10.0.0.2, roles: [kubeadm, kubernetes-kafka]}
        """;
    assertThat(validate(0, yaml))
        .anyMatch(each -> each.contains("does not define the storage class fast"));

    Path manifest =
        Files.writeString(
            folder.resolve("class.yaml"),
            "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}}");
    String listed =
        yaml.replace("cluster: {}", "cluster: {manifests: {a: {file: %s}}}".formatted(manifest));
    assertThat(validate(0, listed)).noneMatch(each -> each.contains("storage class"));
    assertThat(validate(0, listed.replace("class: fast", "class: fas")))
        .anyMatch(each -> each.contains("does not define the storage class fas"));
  }

  @Test
  void aMissingPlugInIsNamedOnceWhereItIsWritten() throws IOException {
    String yaml =
        """
        cluster: test
        components:
          jdk: {archive: a.tgz}
          kafka: {version: 4.4.0, archive: a.tgz, plugins: [{file: gone.jar}]}
        hosts:
          n1: {address: 10.0.0.1, roles: [kafka, kafka-controller], kafka: {id: 1}}
          n2: {address: 10.0.0.2, roles: [kafka]}
        """;
    assertThat(validate(0, yaml))
        .filteredOn(each -> each.contains("gone.jar"))
        .singleElement()
        .asString()
        .contains("\"line\":4");
  }

  @Test
  void eachHostGetsItsOwnNameAndAddress() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .set("/variables", "{me: '${host:name}'}")
            .remove("/hosts/node3/kafka")
            .set(
                "/components/kafka/properties",
                "{a: '${me}@${host:address}', b: '{host} $${host:name}', c: [x, '${me}']}")
            .set("/components/kafka/jvm_options", "['-Da=${host:address}']");
    for (String name : cluster.hosts()) {
      String address = cluster.host(name).address();
      assertThat(Broker.settings(cluster.host(name)).properties())
          .isEqualTo(
              Map.of("a", name + "@" + address, "b", "{host} ${host:name}", "c", "x," + name));
      assertThat(Broker.settings(cluster.host(name)).jvmOptions())
          .containsExactly("-Da=" + address);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, zookeeper, zoo.cfg",
    "3, kafka, server.properties",
    "4, kafka, server.properties",
    "4, kafka-controller, controller.properties",
    "4, kafka-connect, worker.properties"
  })
  void everyGeneratedLineCanBeSetOrIsAnswered(int kafka, String component, String file)
      throws IOException {
    PlanContextBuilder cluster =
        kafka == 3
            ? PlanContextBuilder.threeNodes()
            : PlanContextBuilder.kafka4()
                .set("/hosts/node1/roles", "[kafka, kafka-controller, kafka-connect]");
    cluster.set(
        "/components/security", "{encryption: required, authority: " + folder.resolve("ca") + "}");
    var _ = cluster.preflight("security");
    for (String name : lines(cluster, component, file).stringPropertyNames()) {
      cluster.set("/hosts/node1/" + component + "/properties", "{" + name + ": 1}");
      if (cluster.validate().messages().stream()
          .noneMatch(
              each -> each.contains(name + "' has no effect") || each.contains("cannot be set"))) {
        assertThat(lines(cluster, component, file).getProperty(name).split(",", -1))
            .as(name)
            .contains("1");
      }
    }
  }

  private static Properties lines(PlanContextBuilder cluster, String component, String file)
      throws IOException {
    Properties lines = new Properties();
    lines.load(
        new StringReader(
            cluster.file("/etc/" + component + "/" + file, component, "node1").content()));
    return lines;
  }
}
