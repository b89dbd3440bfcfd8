package io.groundwork.controller.command.execution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.groundwork.controller.command.CommandLineFactory;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.inventory.schema.InventorySchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Validates the example inventories, and what Kafka 4 does not allow, as a user does. */
class ExampleInventoriesTest {
  private static final Path EXAMPLES = Path.of("../inventory/examples");
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
          .getSchema(InventorySchema.generate(new ComponentRegistry().schemas()));

  /** Runs the command without its output, and returns its exit code. */
  private static int validate(Path file) {
    return validate(file, OutputStream.nullOutputStream());
  }

  private static int validate(Path file, OutputStream output) {
    PrintStream out = System.out;
    System.setOut(new PrintStream(output));
    try {
      return CommandLineFactory.run(System.nanoTime(), "validate", "-i", file.toString());
    } finally {
      System.setOut(out);
    }
  }

  /** Returns all examples except those with secrets from the environment. */
  static List<Path> examples() throws IOException {
    try (Stream<Path> files = Files.list(EXAMPLES)) {
      return files
          .filter(file -> !file.endsWith("sudo-password.yaml"))
          .map(file -> Files.isDirectory(file) ? file.resolve("hosts.yaml") : file)
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("examples")
  void everyExampleIsValid(Path example) {
    assertThat(validate(example)).isZero();
  }

  @ParameterizedTest
  @MethodSource("examples")
  void theSchemaForEditorsAcceptsEveryExample(Path example) throws IOException {
    assertThat(SCHEMA.validate(YamlValues.parse(Files.readString(example)))).isEmpty();
  }

  /** Each of these settings alone contradicts the others. */
  @ParameterizedTest
  @CsvSource({
    "/hosts/node2/kafka-controller/id, 0",
    "/components/kafka-controller/port, 9092",
    "/components/kafka/version, 3.9.2",
    "/components/kafka/features, 4.5",
    "/components/kafka/chroot, /kafka",
    "/components/kafka/metadata, zookeeper"
  })
  void aSettingThatDoesNotFitKafka4IsRefused(String path, String value) {
    HostsYaml inventory = HostsYaml.read(EXAMPLES.resolve("three-nodes.yaml"));
    assertThat(validate(inventory.set(path, value).write())).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "connectors | {lines: {class: FileStreamSource}}",
        "mirrors | {prod: {from: {brokers: k1:9092}, topics: [orders]}}"
      })
  void workWithoutAWorkerGetsAWarning(String setting, String value) {
    HostsYaml inventory = HostsYaml.read(EXAMPLES.resolve("three-nodes.yaml"));
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    int exit =
        validate(inventory.set("/components/kafka-connect/" + setting, value).write(), output);

    assertThat(exit).isZero();
    assertThat(output.toString(UTF_8).replaceAll("\\s+", " "))
        .contains("no host has the role kafka-connect: the " + setting + " do not run");
  }

  @Test
  void brokersOfKafka4WithoutControllersAreRefused() {
    HostsYaml inventory = HostsYaml.read(EXAMPLES.resolve("three-nodes.yaml"));
    for (String host : inventory.hosts()) {
      inventory
          .set("/hosts/" + host + "/roles", "[kafka]")
          .remove("/hosts/" + host + "/kafka-controller");
    }
    assertThat(validate(inventory.write())).isEqualTo(5);
  }

  @Test
  void aKubernetesThatIsNewerThanKnownIsAccepted() {
    HostsYaml inventory = HostsYaml.read(EXAMPLES.resolve("kubernetes-cluster.yaml"));
    assertThat(validate(inventory.set("/components/kubeadm/version", "1.99.0").write())).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "10.77.0.100:6443, 0",
    "10.77.0.100:8443, 5",
    "10.77.0.22:6443, 5",
    "api.example.com:6443, 5",
    "null, 5"
  })
  void aVirtualAddressIsAFreeIpv4AddressWithThePortOfTheApi(String endpoint, int exit) {
    HostsYaml inventory =
        HostsYaml.read(EXAMPLES.resolve("kubernetes-cluster.yaml"))
            .set("/components/kubeadm/cluster/virtual_address", "true")
            .set("/components/kubeadm/cluster/endpoint", endpoint);
    assertThat(validate(inventory.write())).isEqualTo(exit);
  }
}
