package io.groundwork.controller.report.history;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A line of a log. The log may come from another version or may have been edited, so fields that
 * are missing or have another type read as empty values.
 */
public record LogEntry(Map<String, Object> fields) {

  /** Returns the kind of event. */
  public String kind() {
    return text("event");
  }

  /** Returns when it was written; null if unknown. */
  public @Nullable Instant at() {
    return instant("at");
  }

  /** Returns the host; "" if the event does not belong to a single host. */
  public String host() {
    return text("host");
  }

  /** Returns a text field; "" if missing. */
  public String text(String name) {
    Object value = fields.get(name);
    return value instanceof String || value instanceof Number || value instanceof Boolean
        ? value.toString()
        : "";
  }

  /** Returns a number field; 0 if missing. */
  public long number(String name) {
    return fields.get(name) instanceof Number number ? number.longValue() : 0;
  }

  /** Returns whether the field exists. */
  public boolean has(String name) {
    return fields.get(name) != null;
  }

  /** Returns a list of texts; empty if missing. */
  public List<String> list(String name) {
    List<String> texts = new ArrayList<>();
    if (fields.get(name) instanceof List<?> values) {
      values.forEach(value -> texts.add(String.valueOf(value)));
    }
    return texts;
  }

  /** Returns a list of objects; empty if missing. */
  public List<LogEntry> objects(String name) {
    List<LogEntry> entries = new ArrayList<>();
    if (fields.get(name) instanceof List<?> values) {
      for (Object value : values) {
        if (value instanceof Map<?, ?> map) {
          entries.add(of(map));
        }
      }
    }
    return entries;
  }

  /** Returns a time; null if missing. */
  @Nullable Instant instant(String name) {
    try {
      return Instant.parse(text(name));
    } catch (DateTimeParseException e) {
      return null;
    }
  }

  static LogEntry of(Map<?, ?> map) {
    Map<String, Object> fields = new java.util.LinkedHashMap<>();
    map.forEach((name, value) -> {
      if (value != null) {
        fields.put(String.valueOf(name), value);
      }
    });
    return new LogEntry(fields);
  }
}
