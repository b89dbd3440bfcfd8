package io.groundwork.inventory.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.groundwork.inventory.read.InventoryFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class InventorySchemaTest {
  private static final String TEXT = InventorySchema.generate(InventoryFixture.COMPONENTS);
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(TEXT);

  private static List<String> violations(String yaml) throws IOException {
    return SCHEMA.validate(new JsonMapper().<JsonNode>valueToTree(new Yaml().load(yaml))).stream()
        .map(Object::toString)
        .toList();
  }

  @Test
  void theSchemaIsItselfValid() throws IOException {
    Schema draft =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(SchemaLocation.of("https://json-schema.org/draft/2020-12/schema"));

    assertThat(draft.validate(new JsonMapper().readTree(TEXT))).isEmpty();
  }

  @Test
  void settingsHaveDescriptionDefaultAndLimits() throws IOException {
    JsonNode zookeeper =
        new JsonMapper().readTree(TEXT).at("/properties/components/properties/zookeeper");
    JsonNode port = zookeeper.at("/properties/client_port");

    assertThat(port.path("description").asString("")).isEqualTo("Port for clients.");
    assertThat(port.path("default").asInt()).isEqualTo(2181);
    assertThat(port.path("minimum").asInt()).isEqualTo(1);
    assertThat(port.path("maximum").asInt()).isEqualTo(65535);
    assertThat(zookeeper.path("properties").has("id")).isFalse();
    assertThat(zookeeper.path("additionalProperties").asBoolean(true)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{hosts: {a: {address: 10.0.0.1}}}",
        "{cluster: c, hosts: {}}",
        "{cluster: c, groups: {g: {address: 10.0.0.1}}, hosts: {a: {address: 10.0.0.1}}}",
        "{cluster: c, hosts: {'k[a-c]': {address: 10.0.0.1-3}}}",
        "{cluster: c, hosts: {a: {address: 10.0.0.1, roles: [zookeper]}}}",
        "{cluster: c, hosts: {a: {address: 10.0.0.1, role: [kafka]}}}",
        "{cluster: c, hosts: {a: {address: 10.0.0.1, kafka: {id: two}}}}",
        "{cluster: c, hosts: {10.0.0.1: {address: 10.0.0.1}}}",
        "{cluster: c, ssh: {port: 70000}, hosts: {a: {address: 10.0.0.1}}}",
        "{cluster: c, ssh: {host_keys: never}, hosts: {a: {address: 10.0.0.1}}}",
        "{cluster: c, components: {kafka: {id: 1}}, hosts: {a: {address: 10.0.0.1}}}",
        "{cluster: c, components: {mysql: {}}, hosts: {a: {address: 10.0.0.1}}}",
        "{cluster: 'a b', hosts: {a: {address: 10.0.0.1}}}"
      })
  void theSchemaRejectsTheFormatErrorsThatTheLoaderRejects(String yaml) throws IOException {
    assertThat(violations(yaml)).isNotEmpty();
    assertThat(InventoryFixture.load(yaml).hasErrors()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{cluster: c, ssh: {port: '${env:PORT}', host_keys: accept_new}, hosts: {a: {address:"
            + " 10.0.0.1}}}",
        "{cluster: c, sudo: null, hosts: {a: {address: 10.0.0.1, roles: [], sudo: {password: ~}}}}",
        "{cluster: 7, hosts: {a: {address: '::2', baseline: {swap_off: true, clients:"
            + " [10.0.0.0/8]}}}}",
        "{cluster: c, variables: {port: 2222}, ssh: {port: '${port}'}, groups: {g: {baseline:"
            + " {swap_off: true}}}, hosts: {'k[1-3]': {address: 10.0.0.1-3, groups: [g]}, k2: {ssh:"
            + " {port: 22}}}}",
        "{cluster: c, components: {jdk: {archive: /j}, kafka: {version: 3.9.1, archive: /k}}, hosts:"
            + " {'k[1-3]': {address: 10.0.0.1-3, roles: [kafka], kafka: {id: [11-13]}}}}"
      })
  void theSchemaAcceptsWhatTheLoaderAccepts(String yaml) throws IOException {
    assertThat(violations(yaml)).isEmpty();
    assertThat(InventoryFixture.load(yaml).hasErrors()).isFalse();
  }
}
