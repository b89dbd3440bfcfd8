package io.groundwork.agent.query.objects;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.jr.ob.JSON;
import tools.jackson.jr.ob.ValueIterator;

/** Reads and writes JSON as maps, lists and scalars. */
final class JsonValues {
  private static final JSON MAPPER =
      JSON.builder()
          .disable(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS)
          .enable(JSON.Feature.WRITE_NULL_PROPERTIES)
          .build();

  private JsonValues() {}

  /** Returns the JSON objects that follow one another in a text. */
  static List<Map<?, ?>> read(String text) {
    if (text.isBlank()) {
      return List.of();
    }
    try (ValueIterator<Object> values = MAPPER.anySequenceFrom(text)) {
      return values.readAll().stream().<Map<?, ?>>map(JsonValues::map).toList();
    } catch (JacksonException e) {
      throw new UncheckedIOException(new IOException(e.getOriginalMessage(), e));
    }
  }

  static String write(@Nullable Object value) {
    return MAPPER.asString(value);
  }

  /** Returns the value as a map; an empty one for anything else. */
  static Map<?, ?> map(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? map : Map.of();
  }

  /** Returns the value as a list; an empty one for anything else. */
  static List<?> list(@Nullable Object value) {
    return value instanceof List<?> list ? list : List.of();
  }

  /** Returns a copy of a map in which a key has this value, or is missing for null. */
  static Map<?, ?> with(@Nullable Object map, String key, @Nullable Object value) {
    Map<Object, @Nullable Object> copy = new LinkedHashMap<>(map(map));
    copy.compute(key, (same, former) -> value);
    return copy;
  }
}
