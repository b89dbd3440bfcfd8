package io.groundwork.controller.component;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Reads one value from a JSON document of another program. */
public final class JsonField {
  private static final JsonFactory FACTORY = new JsonFactory();

  private JsonField() {}

  /** Returns the first scalar of this name at any depth; empty if the valid part has none. */
  public static Optional<String> first(String name, String document) {
    try {
      return values(name, document).stream().findFirst();
    } catch (IOException e) {
      return Optional.empty(); // The program that owns the document cannot read it either.
    }
  }

  /**
   * Returns the first scalar or array of scalars of this name, at any depth.
   *
   * @throws IOException if the document is not valid up to there
   */
  public static List<String> values(String name, String document) throws IOException {
    List<String> values = new ArrayList<>();
    try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), document)) {
      while (values.isEmpty() && json.nextToken() != null) {
        if (json.currentToken().isScalarValue() && name.equals(json.currentName())) {
          values.add(json.getString());
        } else if (json.isExpectedStartArrayToken() && name.equals(json.currentName())) {
          while (json.nextToken().isScalarValue()) {
            values.add(json.getString());
          }
        }
      }
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
    return values;
  }
}
