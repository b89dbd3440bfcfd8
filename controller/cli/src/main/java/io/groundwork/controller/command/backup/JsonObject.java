package io.groundwork.controller.command.backup;

import io.groundwork.controller.report.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An object in the JSON of a backup. A field that is missing, or has another type, is an {@link
 * IOException}.
 */
record JsonObject(Map<?, ?> fields) {
  /** Converts one value. */
  interface Reader<F, T> {
    T read(F value) throws IOException;
  }

  static JsonObject parse(String text) throws IOException {
    return new JsonObject(as(Map.class, JsonTree.object(text), "a line"));
  }

  boolean has(String name) {
    return fields.containsKey(name);
  }

  String text(String name) throws IOException {
    return as(String.class, fields.get(name), name);
  }

  long number(String name) throws IOException {
    return as(Number.class, fields.get(name), name).longValue();
  }

  boolean flag(String name) throws IOException {
    return as(Boolean.class, fields.get(name), name);
  }

  JsonObject object(String name) throws IOException {
    return new JsonObject(as(Map.class, fields.get(name), name));
  }

  List<String> texts(String name) throws IOException {
    List<String> texts = new ArrayList<>();
    for (Object each : as(List.class, fields.get(name), name)) {
      texts.add(as(String.class, each, name));
    }
    return texts;
  }

  Map<String, String> textsByName(String name) throws IOException {
    JsonObject map = object(name);
    return map.values(key -> key, map::text);
  }

  /** Returns all fields, sorted by their converted names. */
  <K, V> Map<K, V> values(Function<String, K> key, Reader<String, V> value) throws IOException {
    Map<K, V> values = new TreeMap<>();
    for (Object name : fields.keySet()) {
      values.put(key.apply(name.toString()), value.read(name.toString()));
    }
    return values;
  }

  private static <T> T as(Class<T> type, @Nullable Object value, String name) throws IOException {
    if (value == null || !type.isInstance(value)) {
      throw new IOException(name + " is missing, or has another type");
    }
    return type.cast(value);
  }
}
