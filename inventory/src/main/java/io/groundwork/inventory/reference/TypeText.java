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
    return switch (type) {
      case SettingType.ListValue list -> "list of " + of(list.item(), field);
      case SettingType.MapValue map -> "map of " + of(map.value(), field);
      case SettingType.Choice choice -> String.join(" / ", choice.words());
      case SettingType.Parsed parsed -> format(parsed.type());
      case SettingType.IntegerValue _ ->
          (field.form() == Form.SECONDS ? "seconds" : "integer") + range(field);
      case SettingType.BooleanValue _ -> "true / false";
      case SettingType.Nested _ -> "block";
      case SettingType.Untyped _ -> "any YAML";
      default ->
          switch (field.form()) {
            case SHA512 -> "128 hex digits";
            case SHA256 -> "64 hex digits";
            case DIRECTORY -> "path";
            case PLAIN, PROPERTIES, SECONDS -> "text";
          };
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
