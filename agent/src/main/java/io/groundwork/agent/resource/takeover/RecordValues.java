package io.groundwork.agent.resource.takeover;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of a record on the node, in the format of Java's properties, sorted by name. */
final class RecordValues {
  private final String path;
  private final Properties values = new Properties();

  /**
   * @param path of the record, for messages
   */
  RecordValues(String path) {
    this.path = path;
  }

  static RecordValues parse(String path, String text) throws IOException {
    RecordValues parsed = new RecordValues(path);
    try {
      parsed.values.load(new StringReader(text));
    } catch (IllegalArgumentException e) {
      throw parsed.damaged("it has an invalid escape");
    }
    return parsed;
  }

  String text() throws IOException {
    StringWriter text = new StringWriter();
    values.store(text, null);
    return text.toString()
        .lines()
        .filter(line -> !line.startsWith("#"))
        .sorted()
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /** Sets a value, unless it is null. */
  void put(String name, @Nullable Object value) {
    if (value != null) {
      values.setProperty(name, value.toString());
    }
  }

  void putList(String name, List<String> list) {
    for (int i = 0; i < list.size(); i++) {
      put(name + "." + i, list.get(i));
    }
  }

  void putMap(String name, Map<String, ?> map) {
    map.forEach((key, value) -> put(name + "." + key, value));
  }

  @Nullable String optional(String name) {
    return values.getProperty(name);
  }

  String get(String name) throws IOException {
    String value = optional(name);
    if (value == null) {
      throw damaged("it has no " + name);
    }
    return value;
  }

  long number(String name) throws IOException {
    String value = get(name);
    if (!value.matches("-?[0-9]{1,19}")) {
      throw damaged(name + " is not a number");
    }
    return Long.parseLong(value);
  }

  <E extends Enum<E>> E constant(String name, Class<E> type) throws IOException {
    try {
      return Enum.valueOf(type, get(name));
    } catch (IllegalArgumentException e) {
      throw damaged(name + " has an unknown value");
    }
  }

  List<String> list(String name) throws IOException {
    List<String> list = new ArrayList<>();
    while (optional(name + "." + list.size()) != null) {
      list.add(get(name + "." + list.size()));
    }
    return list;
  }

  Map<String, String> map(String name) {
    Map<String, String> map = new TreeMap<>();
    values.stringPropertyNames().stream()
        .filter(key -> key.startsWith(name + "."))
        .forEach(key -> map.put(key.substring(name.length() + 1), values.getProperty(key)));
    return map;
  }

  IOException damaged(String why) {
    return new IOException(path + " is damaged: " + why + "; restore it from a backup");
  }
}
