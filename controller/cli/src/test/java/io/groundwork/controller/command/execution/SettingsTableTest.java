package io.groundwork.controller.command.execution;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.groundwork.controller.docs.Page;
import io.groundwork.inventory.schema.InventorySchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares docs/settings.md with the settings records. Every setting has a row. One with a default
 * is named in full, and the second column has the defaults in backticks, in the order of the names.
 * Empty lists and maps are left out, and a default that the program computes has no backticks.
 */
class SettingsTableTest {
  private final Page page = Page.read("docs/settings.md");
  private final List<String> names = page.firstColumn();
  private final Set<String> settings = new TreeSet<>();
  private final Map<String, String> defaults = new TreeMap<>();

  SettingsTableTest() throws IOException {
    JsonNode schema =
        new ObjectMapper().readTree(InventorySchema.generate(new ComponentRegistry().schemas()));
    collect(schema, schema, "");
  }

  @Test
  void everySettingHasARow() {
    assertThat(settings).contains("kafka.log_dirs", "kafka.id", "address", "baseline.disks.mount");
    assertThat(settings.stream().filter(setting -> !hasRow(setting)))
        .as("settings without a row in %s", page)
        .isEmpty();
  }

  @Test
  void aNewSettingOfAClusterHasNone() {
    assertThat(List.of("kafka.new", "kafka-controller.new", "zookeeper.new", "security.new", "new"))
        .noneMatch(this::hasRow);
  }

  @Test
  void everyNameIsASettingAndHasOneRow() {
    assertThat(names)
        .doesNotHaveDuplicates()
        .filteredOn(name -> settings.stream().noneMatch(setting -> covers(name, setting)))
        .as("names in %s that are no settings, except the map of the hosts", page)
        .containsExactly("hosts");
  }

  @Test
  void everySettingWithADefaultIsNamedInFull() {
    assertThat(defaults).containsEntry("kafka.log_dirs", "[/var/lib/kafka]");
    assertThat(defaults.keySet().stream().filter(setting -> !names.contains(setting)))
        .as("settings to name in full in %s, with their defaults", page)
        .isEmpty();
  }

  @Test
  void theDefaultsAreThoseOfTheRecords() {
    assertThat(page.rows())
        .allSatisfy(
            row ->
                assertThat(Page.code(row.get(1)))
                    .as("the defaults of%s", row.get(0))
                    .isEqualTo(
                        Page.code(row.get(0)).stream()
                            .map(defaults::get)
                            .filter(Objects::nonNull)
                            .toList()));
  }

  private boolean hasRow(String setting) {
    return names.stream().anyMatch(name -> covers(name, setting));
  }

  /** A name that ends with a star covers the setting before it, and all below. */
  private static boolean covers(String name, String setting) {
    return name.endsWith(".*")
        ? (setting + ".").startsWith(name.substring(0, name.length() - 1))
        : name.equals(setting);
  }

  /** Adds the settings that have no others below them, by their names in a host's block. */
  private void collect(JsonNode schema, JsonNode node, String path) {
    List<JsonNode> shapes = shapes(schema, node);
    shapes.stream()
        .flatMap(shape -> shape.path("properties").propertyStream())
        .forEach(each -> collect(schema, each.getValue(), path + "." + each.getKey()));
    if (shapes.stream().noneMatch(shape -> shape.has("properties"))) {
      String name = path.replaceFirst("^\\.((components|hosts|groups)\\.)?", "");
      settings.add(name);
      JsonNode value = node.path("default");
      if (value.isValueNode()) {
        defaults.put(name, value.asText());
      } else if (!value.isEmpty()) {
        defaults.put(
            name, value.valueStream().map(JsonNode::asText).collect(joining(", ", "[", "]")));
      }
    }
  }

  /** Returns a schema with its references and alternatives, and those of its elements. */
  private static List<JsonNode> shapes(JsonNode schema, JsonNode node) {
    List<JsonNode> inner =
        new ArrayList<>(List.of(node.path("items"), node.path("additionalProperties")));
    if (node.has("$ref")) {
      inner.add(schema.at(node.get("$ref").asText().substring(1)));
    }
    Stream.of("anyOf", "oneOf", "allOf").forEach(key -> node.path(key).forEach(inner::add));
    List<JsonNode> shapes = new ArrayList<>(List.of(node));
    inner.stream().filter(JsonNode::isObject).forEach(each -> shapes.addAll(shapes(schema, each)));
    return shapes;
  }
}
