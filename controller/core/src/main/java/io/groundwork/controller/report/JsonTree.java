package io.groundwork.controller.report;

import java.io.IOException;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.jr.ob.JSON;

/**
 * Converts between JSON and maps, lists, strings, numbers and booleans. The parser limits nesting
 * depth and the length of strings and numbers. It uses jackson-jr, because the start of the object
 * mapper takes 300 ms more processor time.
 */
public final class JsonTree {
  private static final JsonFactory FACTORY = new JsonFactory();
  private static final JSON READER =
      JSON.builder(FACTORY).disable(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS).build();

  private JsonTree() {}

  /**
   * Parses a text that contains exactly one value.
   *
   * @throws IOException if the text is not JSON, is truncated, or contains more than one value
   */
  public static @Nullable Object object(String text) throws IOException {
    try (JsonParser parser = READER.createParser(text)) {
      Object value = READER.anyFrom(parser);
      if (parser.nextToken() != null) {
        throw new IOException("unexpected content after the first value");
      }
      return value;
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  /** Returns such a value as one line. */
  public static String text(Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
      new RecordJson(json).value(value);
    }
    return text.toString();
  }
}
