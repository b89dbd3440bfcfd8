package io.groundwork.controller.component.kubeadm.machine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads TOML, and writes it in tables: Jackson writes dotted keys, which containerd 1.4 refuses.
 */
final class TomlText {
  private static final TomlMapper MAPPER = new TomlMapper();

  private TomlText() {}

  static ObjectNode parse(String text) throws JsonProcessingException {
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
    sorted.forEach(
        (name, value) -> {
          String key = name.matches("[\\w-]+") ? name : new TextNode(name).toString();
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
