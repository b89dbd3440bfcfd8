package io.groundwork.controller.component.pulsar;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Reads the inventory from its text, because the quotes in it decide on the types. */
class PulsarValuesTest {
  @TempDir Path directory;

  private ManifestFile file(String settings) throws IOException {
    String text =
        """
        cluster: messages
        variables: {brokers: 2}
        components:
          kubeadm: {version: 1.34.1, cluster: {}}
          pulsar:
        %s
        hosts:
          cp1: {address: 10.77.0.31, roles: [kubeadm, pulsar], kubeadm: {node: control-plane}}
        """
            .formatted(settings.indent(4));
    Inventory inventory =
        InventoryLoader.load(
                Files.writeString(directory.resolve("hosts.yaml"), text),
                ServiceLoader.load(Component.class).stream()
                    .map(each -> each.get().schema())
                    .toList(),
                SecretSource.ofThisMachine())
            .inventory();
    return new PulsarComponent().manifests(inventory).get(1);
  }

  private JsonNode values(String settings) throws IOException {
    return YamlValues.parse(file(settings).text());
  }

  @ParameterizedTest
  @CsvSource({
    "registry.example.com/pulsar-all:4.0.8, registry.example.com/pulsar-all, 4.0.8",
    "registry:5000/pulsar:4.10, registry:5000/pulsar, 4.10",
    "registry:5000/pulsar, registry:5000/pulsar, ''",
    "pulsar:4.0.8@sha256:ab12, pulsar:4.0.8@sha256, ab12"
  })
  void theImageIsSplitAsTheChartJoinsIt(String image, String repository, String tag)
      throws IOException {
    JsonNode values = values("image: " + image);
    assertThat(values.get("defaultPulsarImageRepository").stringValue(null)).isEqualTo(repository);
    assertThat(values.get("defaultPulsarImageTag").stringValue(null)).isEqualTo(tag);
  }

  @Test
  void mapsAreMergedAndAllElseIsReplaced() throws IOException {
    JsonNode broker =
        values("values: {broker: {tolerations: [{operator: Exists}], configData: {a: b}}}")
            .get("broker");
    assertThat(broker.get("tolerations")).hasToString("[{\"operator\":\"Exists\"}]");
    assertThat(broker.at("/configData/a").asString("")).isEqualTo("b");
    assertThat(broker.at("/configData/managedLedgerDefaultAckQuorum").asString("")).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | false | "false"
          "false" | "false" | "false"
          yes | true | "yes"
          8 | 8 | "8"
          "8" | "8" | "8"
          !!str 8 | "8" | "8"
          0.5 | 0.5 | "0.5"
          3.10 | 3.1 | "3.10"
          0755 | 493 | "0755"
          512Mi | "512Mi" | "512Mi"
          ${brokers} | 2 | "2"
          "${brokers}" | "2" | "2"
          ~ | null | null
          """)
  void aValueHasItsTypeButAPropertyIsAText(String written, String value, String property)
      throws IOException {
    JsonNode broker =
        values("values:\n  broker:\n    a: %s\n    configData:\n      a: %1$s".formatted(written))
            .get("broker");
    assertThat(broker.get("a")).hasToString(value);
    assertThat(broker.at("/configData/a")).hasToString(property);
  }

  @Test
  void aKeyWithoutAValueChangesNothing() throws IOException {
    assertThat(values("values:\n  broker:\n    configData:\n  proxy:").at("/broker/configData"))
        .isEqualTo(values("").at("/broker/configData"));
  }

  @Test
  void ownCommandsAndVolumesDoNotReplaceTheGuard() throws IOException {
    JsonNode member =
        values(
                "values: {zookeeper: {additionalCommand: 'date;', extraVolumes: [{name: own}], extraVolumeMounts: null}}")
            .get("zookeeper");

    assertThat(member.get("additionalCommand").asString(""))
        .endsWith("empty-volume.sh || exit 1; date;");
    assertThat(member.get("extraVolumes"))
        .map(each -> each.get("name").asString(""))
        .containsExactly("groundwork", "own");
    assertThat(member.get("extraVolumeMounts")).hasSize(1);
  }

  @Test
  void furtherObjectsDoNotReplaceTheMarker() throws IOException {
    JsonNode objects = values("values: {extraDeploy: [{kind: Service}]}").get("extraDeploy");
    assertThat(objects.findValuesAsString("kind")).containsExactly("ConfigMap", "Service");
  }

  @Test
  void eachValueAndTheImageChangeTheRevision() throws IOException {
    assertThat(
            List.of(
                values("").findValue("revision"),
                values("image: pulsar:4.0.8").findValue("revision"),
                values("values: {proxy: {gracePeriod: 1}}").findValue("revision"),
                values("values: {proxy: {gracePeriod: 2}}").findValue("revision")))
        .doesNotHaveDuplicates();
  }

  @Test
  void podsRestartForChangedPropertiesOnlyIfThereAreValues() throws IOException {
    String key = "restartPodsOnConfigMapChange";
    assertThat(values("").findValues(key)).isEmpty();
    assertThat(values("values: {broker: {configData: {a: b}}}").at("/broker/" + key).asBoolean())
        .isTrue();
  }

  @Test
  void valuesWithASecretAreNeverShown() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "correct-horse");
    assertThat(file("values: {labels: {a: b}}").isSecret()).isFalse();
    assertThat(file("values: {labels: {a: '${file:" + secret + "}'}}").isSecret()).isTrue();
    assertThat(file("values: {pulsar_manager: {admin: {ui_password: x}}}").isSecret()).isTrue();
    assertThat(file("values: {extraDeploy: [{kind: Secret, data: {a: b}}]}").isSecret()).isTrue();
  }
}
