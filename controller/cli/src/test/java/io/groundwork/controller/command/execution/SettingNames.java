package io.groundwork.controller.command.execution;

import io.groundwork.inventory.schema.InventorySchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Reads the names of all settings from the JSON Schema. */
public final class SettingNames {
  public final Set<String> settings = new TreeSet<>();

  public SettingNames() throws IOException {
    JsonNode schema =
        new ObjectMapper().readTree(InventorySchema.generate(new ComponentRegistry().schemas()));
    collect(schema, schema, "");
  }

  /** A name that ends with a star covers the setting before it, and all below. */
  public static boolean covers(String name, String setting) {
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
      settings.add(path.replaceFirst("^\\.((components|hosts|groups)\\.)?", ""));
    }
  }

  /** Returns a schema with its references and alternatives, and those of its elements. */
  private static List<JsonNode> shapes(JsonNode schema, JsonNode node) {
    List<JsonNode> inner =
        new ArrayList<>(List.of(node.path("items"), node.path("additionalProperties")));
    if (node.has("$ref")) {
      inner.add(schema.at(node.get("$ref").asString("").substring(1)));
    }
    Stream.of("anyOf", "oneOf", "allOf").forEach(key -> node.path(key).forEach(inner::add));
    List<JsonNode> shapes = new ArrayList<>(List.of(node));
    inner.stream().filter(JsonNode::isObject).forEach(each -> shapes.addAll(shapes(schema, each)));
    return shapes;
  }
}
