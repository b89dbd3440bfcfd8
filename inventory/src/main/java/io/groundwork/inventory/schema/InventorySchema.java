package io.groundwork.inventory.schema;

import static io.groundwork.inventory.schema.SettingSchema.map;

import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.Host.Sudo;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.TemplateKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates the JSON Schema (draft 2020-12) of hosts.yaml. Every valid file also matches the schema.
 * The loader checks more: completeness after merging, addresses, duplicates.
 */
public final class InventorySchema {
  private static final String NAME = "^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$";
  private static final String HOST =
      "^(?=.*[A-Za-z-])([A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)"
          + "(\\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*$";
  private static final String HOST_RANGE =
      "^[A-Za-z0-9.-]*[\\[{][0-9][0-9,:. -]*[\\]}][A-Za-z0-9.-]*$";

  private final List<ComponentSchema> components;
  private final SettingSchema settings = new SettingSchema(new SettingTypes());

  private InventorySchema(List<ComponentSchema> components) {
    this.components = components;
  }

  /** Returns the schema for these components as JSON text. */
  public static String generate(List<ComponentSchema> components) {
    return new JsonMapper()
        .writerWithDefaultPrettyPrinter()
        .writeValueAsString(new InventorySchema(components).schema());
  }

  private Map<String, Object> schema() {
    Map<String, Object> schema = map("$schema", "https://json-schema.org/draft/2020-12/schema");
    schema.put("title", "Groundwork inventory");
    schema.put("type", "object");
    schema.put("additionalProperties", false);
    schema.put("required", List.of("cluster", "hosts"));
    Map<String, Object> properties = new LinkedHashMap<>();
    properties.put("cluster", described("Name of the cluster.", cluster()));
    properties.put("ssh", described("How to connect to the hosts by SSH.", ref("ssh")));
    properties.put("sudo", described("How to become root on the hosts.", ref("sudo")));
    properties.put(
        "components", described("Settings of the components, for all hosts.", clusterComponents()));
    properties.put(
        "groups", described("Settings that several hosts share, by name of the group.", groups()));
    properties.put("hosts", described("The hosts, by name, such as k1 or k[01-30].", hosts()));
    properties.put("variables", described("Texts that values refer to as ${NAME}.", variables()));
    properties.put(
        "secrets",
        described(
            "Programs with their arguments, whose output values insert as ${secret:NAME}.",
            secrets()));
    schema.put("properties", properties);
    schema.put("patternProperties", map("^" + TemplateKeys.PREFIX, Map.of()));
    schema.put("$defs", definitions());
    return schema;
  }

  private static Map<String, Object> cluster() {
    Map<String, Object> schema = map("type", List.of("string", "number"));
    schema.put("pattern", NAME);
    return schema;
  }

  private Map<String, Object> clusterComponents() {
    Map<String, Object> blocks = new LinkedHashMap<>();
    for (ComponentSchema component : components) {
      blocks.put(component.name(), settings.record(component.settings(), false, false));
    }
    return closed(blocks, List.of("object", "null"));
  }

  private static Map<String, Object> hosts() {
    Map<String, Object> schema = map("type", "object");
    schema.put("minProperties", 1);
    schema.put(
        "propertyNames", map("anyOf", List.of(map("pattern", HOST), map("pattern", HOST_RANGE))));
    schema.put("additionalProperties", ref("host"));
    return schema;
  }

  private static Map<String, Object> groups() {
    Map<String, Object> schema = map("type", List.of("object", "null"));
    schema.put("additionalProperties", ref("group"));
    return schema;
  }

  private static Map<String, Object> variables() {
    Map<String, Object> schema = map("type", List.of("object", "null"));
    schema.put("additionalProperties", map("type", List.of("string", "number", "boolean")));
    return schema;
  }

  private static Map<String, Object> secrets() {
    Map<String, Object> command = map("type", "array");
    command.put("minItems", 1);
    command.put("items", map("type", List.of("string", "number", "boolean")));
    Map<String, Object> schema = map("type", List.of("object", "null"));
    schema.put("additionalProperties", command);
    return schema;
  }

  private Map<String, Object> definitions() {
    Map<String, Object> definitions = new LinkedHashMap<>();
    definitions.put("ssh", settings.record(Ssh.class, false, true));
    definitions.put("sudo", settings.record(Sudo.class, false, true));
    definitions.put("group", closed(shared(), List.of("object", "null")));
    definitions.put("host", host());
    return definitions;
  }

  /** A host's address may stand in another block for the same host, so it is not required. */
  private Map<String, Object> host() {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put(
        "address",
        described("Address that other hosts and clients connect to.", map("type", "string")));
    keys.put("groups", described("Groups whose settings this host gets.", names()));
    keys.putAll(shared());
    return closed(keys, "object");
  }

  /** Returns the settings that a host and a group can have. */
  private Map<String, Object> shared() {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("roles", described("Components to install on this host.", roles()));
    keys.put("ssh", described("Overrides the cluster's ssh settings, key by key.", ref("ssh")));
    keys.put("sudo", described("Overrides the cluster's sudo settings, key by key.", ref("sudo")));
    keys.put("accept", described("Failed checks to accept on this host, by name.", names()));
    for (ComponentSchema component : components) {
      keys.put(component.name(), settings.record(component.settings(), false, true));
    }
    return keys;
  }

  private Map<String, Object> roles() {
    List<String> roles = new ArrayList<>();
    for (ComponentSchema component : components) {
      if (component.isRole()) {
        roles.add(component.name());
      }
    }
    Map<String, Object> schema =
        roles.isEmpty() ? names() : SettingSchema.listOrOne(map("enum", roles));
    schema.put("uniqueItems", true);
    return schema;
  }

  private static Map<String, Object> names() {
    return SettingSchema.listOrOne(map("type", "string"));
  }

  private static Map<String, Object> closed(Map<String, Object> properties, Object type) {
    Map<String, Object> schema = map("type", type);
    schema.put("additionalProperties", false);
    schema.put("properties", properties);
    return schema;
  }

  private static Map<String, Object> described(String doc, Map<String, Object> schema) {
    Map<String, Object> described = map("description", doc);
    described.putAll(schema);
    return described;
  }

  private static Map<String, Object> ref(String definition) {
    return map("$ref", "#/$defs/" + definition);
  }
}
