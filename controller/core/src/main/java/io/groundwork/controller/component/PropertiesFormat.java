package io.groundwork.controller.component;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Formats properties so that {@link java.util.Properties} reads back the same values. */
public final class PropertiesFormat {

  private PropertiesFormat() {}

  /** Returns one line for each property, sorted by name. */
  public static List<String> lines(Map<String, String> properties) {
    return new TreeMap<>(properties)
        .entrySet().stream().map(e -> line(e.getKey(), e.getValue())).toList();
  }

  /** Returns one line, without a line break. */
  public static String line(String name, String value) {
    return escape(name, true) + "=" + value(value);
  }

  /** Returns the value, escaped for a properties file. */
  static String value(String value) {
    return escape(value, false);
  }

  private static String escape(String text, boolean name) {
    StringBuilder out = new StringBuilder(text.length());
    boolean leading = true;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean special = name && (c == '=' || c == ':' || c == '#' || c == '!');
      switch (c) {
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        case '\f' -> out.append("\\f");
        default -> {
          if (c < ' ' || c > '~') {
            out.append(String.format("\\u%04x", (int) c));
          } else {
            out.append(special || (c == ' ' && (name || leading)) ? "\\" : "").append(c);
          }
        }
      }
      leading &= c == ' ';
    }
    return out.toString();
  }

  /** Reads a text that Groundwork has rendered, as its service will. */
  public static Properties parse(String text) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return properties;
  }
}
