package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.groundwork.inventory.schema.InventorySchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Requires that docs/day-two.md says for every setting what its change does to a running cluster.
 */
class SettingChangesTableTest {
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  private final List<String> rows = rows();

  @Test
  void everySettingOfTheSchemaHasARow() throws IOException {
    JsonNode schema =
        new ObjectMapper().readTree(InventorySchema.generate(new ComponentRegistry().schemas()));
    Set<String> settings = new TreeSet<>();
    collect(schema, schema, "", settings);

    assertThat(settings).contains("kafka.log_dirs", "kafka.id", "address", "baseline.disks.mount");
    assertThat(settings.stream().filter(setting -> !hasRow(setting)))
        .as("settings without a row in docs/day-two.md")
        .isEmpty();
  }

  @Test
  void aNewSettingOfAClusterHasNone() {
    assertThat(List.of("kafka.new", "kafka-controller.new", "zookeeper.new", "security.new", "new"))
        .noneMatch(this::hasRow);
  }

  /** A name that ends with a star covers the setting before it, and all below. */
  private boolean hasRow(String setting) {
    return rows.stream()
        .anyMatch(
            row ->
                row.endsWith(".*")
                    ? (setting + ".").startsWith(row.substring(0, row.length() - 1))
                    : row.equals(setting));
  }

  /** Returns the names in the first column of the tables whose heading is "Setting". */
  private static List<String> rows() {
    List<String> names = new ArrayList<>();
    boolean isInTable = false;
    try {
      for (String line : Files.readAllLines(Path.of("../docs/day-two.md"))) {
        isInTable = line.startsWith("| Setting |") || (isInTable && line.startsWith("|"));
        if (isInTable) {
          NAME.matcher(line.split("\\|", -1)[1])
              .results()
              .forEach(name -> names.add(name.group(1)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return names;
  }

  /** Adds the settings that have no others below them, by their names in a host's block. */
  private static void collect(JsonNode schema, JsonNode node, String path, Set<String> settings) {
    List<JsonNode> shapes = shapes(schema, node);
    List<Map.Entry<String, JsonNode>> below =
        shapes.stream().flatMap(shape -> shape.path("properties").propertyStream()).toList();
    below.forEach(each -> collect(schema, each.getValue(), path + "." + each.getKey(), settings));
    if (below.isEmpty() && shapes.stream().noneMatch(shape -> shape.has("properties"))) {
      settings.add(path.replaceFirst("^\\.((components|hosts|groups)\\.)?", ""));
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
