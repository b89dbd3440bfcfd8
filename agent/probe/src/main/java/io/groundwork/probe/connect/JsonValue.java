package io.groundwork.probe.connect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * A value of a JSON document. The probe has only Jackson's parser, because its object mapper is
 * several times as large.
 *
 * @param text of a string, number or boolean; otherwise null
 */
public record JsonValue(
    @Nullable String text, Map<String, JsonValue> members, List<JsonValue> elements) {
  /** JSON's null, or a member that is missing. */
  public static final JsonValue NONE = new JsonValue(null, Map.of(), List.of());

  /** With these defaults, characters beyond U+FFFF are written as escapes. */
  private static final JsonFactory FACTORY = JsonFactory.builderWithJackson2Defaults().build();

  /** Parses a document; an empty one is {@link #NONE}. */
  public static JsonValue parse(byte[] document) throws IOException {
    try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), document)) {
      return json.nextToken() == null ? NONE : read(json);
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  private static JsonValue read(JsonParser json) {
    if (json.hasToken(JsonToken.START_OBJECT)) {
      Map<String, JsonValue> members = new TreeMap<>();
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = json.currentName();
        json.nextToken();
        members.put(name, read(json));
      }
      return new JsonValue(null, members, List.of());
    }
    if (json.hasToken(JsonToken.START_ARRAY)) {
      List<JsonValue> elements = new ArrayList<>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        elements.add(read(json));
      }
      return new JsonValue(null, Map.of(), elements);
    }
    return json.hasToken(JsonToken.VALUE_NULL)
        ? NONE
        : new JsonValue(json.getString(), Map.of(), List.of());
  }

  /** Writes an object whose values are texts, or such objects. */
  public static byte[] write(Map<String, ?> object) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
      write(object, json);
    }
    return bytes.toByteArray();
  }

  private static void write(Map<?, ?> object, JsonGenerator json) {
    json.writeStartObject();
    for (Map.Entry<?, ?> member : object.entrySet()) {
      json.writeName(member.getKey().toString());
      if (member.getValue() instanceof Map<?, ?> inner) {
        write(inner, json);
      } else {
        json.writeString(member.getValue().toString());
      }
    }
    json.writeEndObject();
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
