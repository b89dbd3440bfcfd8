package io.groundwork.controller.report;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.report.RecordFields.Field;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/**
 * Writes records as JSON, with the names that their annotations set. Components that are null are
 * left out. It replaces a general library for this, whose start alone would take longer than most
 * commands.
 */
final class RecordJson {
  private final JsonGenerator json;

  RecordJson(JsonGenerator json) {
    this.json = json;
  }

  /** Writes the record as an object. */
  void object(Record record) {
    json.writeStartObject();
    fields(record);
    json.writeEndObject();
  }

  /** Writes the components of the record as fields of the current object. */
  void fields(Record record) {
    for (Field field : RecordFields.of(record.getClass()).fields()) {
      Object value = field.get(record);
      if (field.inline() && value instanceof Record inner) {
        fields(inner);
      } else if (value != null && !field.omitted()) {
        json.writeName(field.name());
        value(value);
      }
    }
  }

  void value(Object value) {
    switch (value) {
      case Difference difference -> json.writeString(difference.what());
      case Check check -> json.writeString(check.id());
      case Record record -> object(record);
      case List<?> list -> {
        json.writeStartArray();
        for (Object each : list) {
          value(each);
        }
        json.writeEndArray();
      }
      case Map<?, ?> map -> {
        json.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          json.writeName(String.valueOf(entry.getKey()));
          value(entry.getValue());
        }
        json.writeEndObject();
      }
      case Number number -> json.writeNumber(number.longValue());
      case Boolean flag -> json.writeBoolean(flag);
      case Enum<?> constant ->
          json.writeString(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
      default -> json.writeString(value.toString());
    }
  }
}
