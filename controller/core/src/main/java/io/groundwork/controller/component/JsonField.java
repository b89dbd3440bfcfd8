package io.groundwork.controller.component;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    try (JsonParser json = FACTORY.createParser(document)) {
      while (values.isEmpty() && json.nextToken() != null) {
        if (json.currentToken().isScalarValue() && name.equals(json.currentName())) {
          values.add(json.getText());
        } else if (json.isExpectedStartArrayToken() && name.equals(json.currentName())) {
          while (json.nextToken().isScalarValue()) {
            values.add(json.getText());
          }
        }
      }
    }
    return values;
  }
}
