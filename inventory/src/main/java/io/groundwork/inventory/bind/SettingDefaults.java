package io.groundwork.inventory.bind;

import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.tree.YamlReader;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Provides the default values of settings, and reads each only once from its annotation. */
final class SettingDefaults {
  private final SettingTypes settingTypes;
  private final IdentityHashMap<SettingField, Object> known = new IdentityHashMap<>();

  SettingDefaults(SettingTypes settingTypes) {
    this.settingTypes = settingTypes;
  }

  /** Returns the default. Without one, returns an empty list or map, or null for other settings. */
  @Nullable Object of(SettingField settingField) {
    if (settingField.defaultValue().isEmpty()) {
      return empty(settingField.settingType());
    }
    Object value = known.get(settingField);
    if (value == null) {
      value = read(settingField);
      known.put(settingField, value);
    }
    return value;
  }

  private static @Nullable Object empty(SettingType settingType) {
    if (settingType instanceof SettingType.ListValue) {
      return List.of();
    }
    return settingType instanceof SettingType.MapValue ? Map.of() : null;
  }

  private Object read(SettingField settingField) {
    ProblemList problems = new ProblemList(Path.of("default"));
    Object value =
        new Binder(settingTypes, problems).read(settingField, node(settingField, problems));
    if (value == null || problems.hasErrors()) {
      throw new IllegalArgumentException(
          "the default of " + settingField.key() + " is not valid: " + problems.all());
    }
    return value;
  }

  private static YamlNode node(SettingField settingField, ProblemList problems) {
    String text = settingField.defaultValue();
    boolean single =
        !(settingField.settingType() instanceof SettingType.ListValue
            || settingField.settingType() instanceof SettingType.MapValue
            || settingField.settingType() instanceof SettingType.Nested);
    if (single) {
      return new YamlScalar(SourceLocation.START, text, YamlScalar.Kind.TEXT, true);
    }
    YamlNode read = YamlReader.read(text, problems);
    return read != null ? read : YamlMap.empty(SourceLocation.START);
  }
}
