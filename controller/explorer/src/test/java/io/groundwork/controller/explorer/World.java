package io.groundwork.controller.explorer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The cluster from which a sequence starts, as the inventories that are installed in turn. */
record World(String name, List<InventoryVersion> installs) {
  private static final Definitions DEFINITIONS = Yaml.resource("worlds.yaml", Definitions.class);

  record Definitions(
      Map<String, List<List<String>>> worlds,
      List<String> behind,
      List<Step> future,
      Map<String, String> layouts,
      Map<String, Map<String, JsonNode>> parts) {}

  static List<String> names() {
    return List.copyOf(DEFINITIONS.worlds().keySet());
  }

  static World named(String name) {
    if (!names().contains(name)) {
      throw new IllegalArgumentException(
          "there is no world '" + name + "'. The worlds: " + String.join(", ", names()));
    }
    List<InventoryVersion> installs = new ArrayList<>();
    InventoryVersion inventory = InventoryVersion.EMPTY;
    for (List<String> parts : DEFINITIONS.worlds().get(name)) {
      for (String part : parts) {
        inventory = inventory.with(part(part));
      }
      installs.add(inventory);
    }
    return new World(name, installs);
  }

  static Map<String, JsonNode> part(String name) {
    return Objects.requireNonNull(DEFINITIONS.parts().get(name), name);
  }

  /** Returns the cluster that a standby copies. */
  static InventoryVersion source() {
    return InventoryVersion.EMPTY.with(part("base")).with(part("source"));
  }

  InventoryVersion inventory() {
    return installs.get(installs.size() - 1);
  }

  /** Returns the steps that must succeed at the end of each sequence; none for most worlds. */
  List<Step> future() {
    return DEFINITIONS.behind().contains(name) ? DEFINITIONS.future() : List.of();
  }

  boolean isStandby() {
    return inventory().has("kafka-connect/mirrors");
  }

  /** Returns the layout of vagrant/handmade that runs before the first install. */
  Optional<String> layout() {
    return Optional.ofNullable(DEFINITIONS.layouts().get(name));
  }
}
