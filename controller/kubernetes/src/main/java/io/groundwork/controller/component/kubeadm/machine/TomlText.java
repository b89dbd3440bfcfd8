package io.groundwork.controller.component.kubeadm.machine;

import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.dataformat.toml.TomlMapper;

/**
 * Reads TOML, and writes it in tables: Jackson writes dotted keys, which containerd 1.4 refuses.
 */
final class TomlText {
  private static final TomlMapper MAPPER = TomlMapper.builder().configureForJackson2().build();

  private TomlText() {}

  /**
   * @throws JacksonException if the text is not valid TOML
   */
  static ObjectNode parse(String text) {
    return MAPPER.readValue(text, ObjectNode.class);
  }

  /** Returns the text with sorted keys, so that equal settings give equal files. */
  static String of(JsonNode settings) {
    return table("", "", settings);
  }

  private static String table(String header, String prefix, JsonNode table) {
    Map<String, JsonNode> sorted = new TreeMap<>();
    table.forEachEntry(sorted::put);
    StringBuilder values = new StringBuilder();
    StringBuilder tables = new StringBuilder();
    sorted.forEach((name, value) -> {
      String key = name.matches("[\\w-]+") ? name : new StringNode(name).toString();
      String path = prefix + key;
      if (value.isObject()) {
        tables.append(table("\n[" + path + "]\n", path + ".", value));
      } else if (value.path(0).isObject()) {
        value.forEach(each -> tables.append(table("\n[[" + path + "]]\n", path + ".", each)));
      } else {
        // JSON's strings and arrays are also TOML's. A float must keep its point.
        Object text = value.isFloatingPointNumber() ? value.doubleValue() : value;
        values.append(prefix.isEmpty() ? "" : "  ").append(key + " = " + text + "\n");
      }
    });
    return header + values + tables;
  }
}
