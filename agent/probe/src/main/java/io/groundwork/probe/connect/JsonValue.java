package io.groundwork.probe.connect;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.jr.ob.JSON;

/**
 * A value of a JSON document. The probe has only jackson-jr, because the start of Jackson's object
 * mapper takes 300 ms more processor time.
 *
 * @param text of a string, number or boolean; otherwise null
 */
public record JsonValue(
    @Nullable String text, Map<String, JsonValue> members, List<JsonValue> elements) {
  /** JSON's null, or a member that is missing. */
  public static final JsonValue NONE = new JsonValue(null, Map.of(), List.of());

  /** With these defaults, characters beyond U+FFFF are written as escapes. */
  private static final JSON JACKSON =
      JSON.builder(JsonFactory.builderWithJackson2Defaults().build())
          .enable(JSON.Feature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS)
          .build();

  /** Parses a document; an empty one is {@link #NONE}. */
  public static JsonValue parse(byte[] document) throws IOException {
    try (JsonParser json = JACKSON.createParser(document)) {
      return json.nextToken() == null ? NONE : of(JACKSON.anyFrom(json));
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  private static JsonValue of(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<String, JsonValue> members = new TreeMap<>();
      map.forEach((name, member) -> members.put(name.toString(), of(member)));
      return new JsonValue(null, members, List.of());
    }
    if (value instanceof List<?> list) {
      return new JsonValue(null, Map.of(), list.stream().map(JsonValue::of).toList());
    }
    return value == null ? NONE : new JsonValue(value.toString(), Map.of(), List.of());
  }

  /** Writes an object whose values are texts, numbers, or such objects. */
  public static byte[] write(Map<String, ?> object) {
    return JACKSON.asBytes(object);
  }

  public JsonValue get(String name) {
    return members.getOrDefault(name, NONE);
  }

  public String textOr(String missing) {
    return text == null ? missing : text;
  }

  /** Returns the members that are strings, numbers or booleans. */
  public Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    members.forEach((name, value) -> {
      if (value.text != null) {
        texts.put(name, value.text);
      }
    });
    return texts;
  }
}
