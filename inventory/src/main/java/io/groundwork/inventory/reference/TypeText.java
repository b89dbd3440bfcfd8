package io.groundwork.inventory.reference;

import io.groundwork.inventory.ValueFormat;
import io.groundwork.inventory.bind.SettingType;
import io.groundwork.inventory.bind.SettingsRecordType.Form;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;

/** Names the type of a setting for a reader. */
final class TypeText {
  private TypeText() {}

  static String of(SettingField field) {
    return of(field.settingType(), field);
  }

  private static String of(SettingType type, SettingField field) {
    if (type instanceof SettingType.ListValue list) {
      return "list of " + of(list.item(), field);
    } else if (type instanceof SettingType.MapValue map) {
      return "map of " + of(map.value(), field);
    } else if (type instanceof SettingType.Choice choice) {
      return String.join(" / ", choice.words());
    } else if (type instanceof SettingType.Parsed parsed) {
      return format(parsed.type());
    } else if (type instanceof SettingType.IntegerValue) {
      return (field.form() == Form.SECONDS ? "seconds" : "integer") + range(field);
    } else if (type instanceof SettingType.BooleanValue) {
      return "true / false";
    } else if (type instanceof SettingType.Nested) {
      return "block";
    } else if (type instanceof SettingType.Untyped) {
      return "any YAML";
    }
    return switch (field.form()) {
      case SHA512 -> "128 hex digits";
      case SHA256 -> "64 hex digits";
      case DIRECTORY -> "path";
      case PLAIN, PROPERTIES, SECONDS -> "text";
    };
  }

  private static String format(Class<?> type) {
    ValueFormat format = type.getAnnotation(ValueFormat.class);
    if (format == null) {
      throw new IllegalArgumentException(type.getName() + " has no @ValueFormat");
    }
    return format.value();
  }

  private static String range(SettingField field) {
    String from = field.min() == Long.MIN_VALUE ? "" : " from " + field.min();
    return field.max() == Long.MAX_VALUE ? from : from + " to " + field.max();
  }
}
