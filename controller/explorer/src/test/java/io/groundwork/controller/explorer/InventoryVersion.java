package io.groundwork.controller.explorer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One version of the operator's inventory, with {@link Placeholders} for what depends on the lab. A
 * path starts below {@code components}, unless it begins with a slash.
 */
record InventoryVersion(ObjectNode tree) {
  static final InventoryVersion EMPTY = new InventoryVersion(Yaml.MAPPER.createObjectNode());

  /** Returns a copy with these values by path. A null removes the setting. */
  InventoryVersion with(Map<String, JsonNode> edits) {
    ObjectNode copy = tree.deepCopy();
    edits.forEach((path, value) -> {
      JsonPointer at = pointer(path);
      String name = at.last().getMatchingProperty();
      if (!value.isNull()) {
        copy.withObject(at.head(), JsonNode.OverwriteMode.ALL, false).set(name, value.deepCopy());
      } else if (copy.at(at.head()) instanceof ObjectNode parent) {
        parent.remove(name);
      }
    });
    return new InventoryVersion(copy);
  }

  /** Returns the edits that lead from this version to another. */
  Map<String, JsonNode> editsTo(InventoryVersion other) {
    Map<String, JsonNode> edits = new TreeMap<>();
    compare("", tree, other.tree, edits);
    return edits;
  }

  /** Returns these edits by the component or the top-level setting that they change. */
  Collection<Map<String, JsonNode>> editsByPartTo(InventoryVersion other) {
    Map<String, Map<String, JsonNode>> parts = new TreeMap<>();
    editsTo(other)
        .forEach((path, value) ->
            parts
                .computeIfAbsent(path.replaceFirst("(.)/.*", "$1"), part -> new TreeMap<>())
                .put(path, value));
    return parts.values();
  }

  private static void compare(
      String path, JsonNode from, JsonNode to, Map<String, JsonNode> edits) {
    if (from.isObject() && to.isObject()) {
      Stream.concat(from.propertyStream(), to.propertyStream())
          .map(Map.Entry::getKey)
          .distinct()
          .forEach(name -> compare(path + "/" + name, from.path(name), to.path(name), edits));
    } else if (!from.equals(to)) {
      edits.put(
          path.replaceFirst("^/components/", ""), to.isMissingNode() ? NullNode.instance : to);
    }
  }

  JsonNode at(String path) {
    return tree.at(pointer(path));
  }

  /** Evaluates {@code PATH}, {@code !PATH} or {@code PATH=VALUE}. */
  boolean has(String condition) {
    if (condition.startsWith("!")) {
      return !has(condition.substring(1));
    }
    String[] parts = condition.split("=", 2);
    return parts.length == 1
        ? !at(parts[0]).isMissingNode()
        : at(parts[0]).asString("").equals(parts[1]);
  }

  List<String> names(String path) {
    return at(path).propertyStream().map(Map.Entry::getKey).toList();
  }

  List<String> hostsWith(String role) {
    return names("/hosts").stream()
        .filter(host -> Yaml.texts(at("/hosts/" + host + "/roles")).contains(role))
        .toList();
  }

  boolean hasTls() {
    return has("security") && has("!security/encryption=none");
  }

  /** Returns the topics that the mirror copies under their own names. */
  List<String> mirroredTopics() {
    JsonNode mirror = at("kafka-connect/mirrors/east");
    return mirror.has("names")
        ? List.of()
        : Yaml.texts(mirror.path("topics")).stream()
            .filter(topic -> !Yaml.texts(mirror.path("exclude")).contains(topic))
            .toList();
  }

  private static JsonPointer pointer(String path) {
    return JsonPointer.compile(path.startsWith("/") ? path : "/components/" + path);
  }
}
