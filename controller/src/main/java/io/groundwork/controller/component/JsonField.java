package io.groundwork.controller.component;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.Optional;

/** Reads one value from a JSON document of another program. */
public final class JsonField {
  private static final JsonFactory FACTORY = new JsonFactory();

  private JsonField() {}

  /** Returns the first scalar of this name at any depth; empty if the valid part has none. */
  public static Optional<String> first(String name, String document) {
    try (JsonParser json = FACTORY.createParser(document)) {
      while (json.nextToken() != null) {
        if (json.currentToken().isScalarValue() && name.equals(json.currentName())) {
          return Optional.of(json.getText());
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The program that owns the document cannot read it either.
    }
  }
}
