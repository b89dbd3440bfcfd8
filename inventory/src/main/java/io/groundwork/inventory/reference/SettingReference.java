package io.groundwork.inventory.reference;

import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.bind.SettingType;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists every setting of an inventory. A setting whose effect no {@link OnChange} describes causes
 * an IllegalArgumentException.
 */
public final class SettingReference {
  private final SettingTypes types = new SettingTypes();
  private final List<SettingDescription> general;
  private final Map<String, List<SettingDescription>> components = new LinkedHashMap<>();

  /** Holds the effect that all digests have. */
  @OnChange(
      value = OnChange.Effect.DEPENDS,
      note = "Refused unless it matches the file. Other content acts like another file.",
      see = "docs/guides/inventory.md#archives-and-their-digests")
  private interface Digest {}

  public SettingReference(List<ComponentSchema> schemas) {
    general = describe(GeneralSettings.class, "", null);
    for (ComponentSchema schema : schemas) {
      OnChange common = schema.settings().getAnnotation(OnChange.class);
      List<SettingDescription> settings = describe(schema.settings(), schema.name() + ".", common);
      if (!settings.isEmpty()) {
        components.put(schema.name(), settings);
      }
    }
  }

  /** Returns the outermost settings that belong to no component. */
  public List<SettingDescription> general() {
    return general;
  }

  /** Returns the outermost settings of each component that has any, by its name. */
  public Map<String, List<SettingDescription>> components() {
    return components;
  }

  /** Returns all settings and blocks, each block before its settings. */
  public List<SettingDescription> all() {
    return Stream.concat(general.stream(), components.values().stream().flatMap(List::stream))
        .flatMap(SettingDescription::withInner)
        .toList();
  }

  private List<SettingDescription> describe(
      Class<? extends Record> type, String prefix, @Nullable OnChange outer) {
    List<SettingField> fields = types.of(type).fields();
    RecordComponent[] declared = type.getRecordComponents();
    List<SettingDescription> settings = new ArrayList<>();
    for (int i = 0; i < declared.length; i++) {
      SettingField field = fields.get(i);
      String name = prefix + field.key();
      OnChange own = effect(field, declared[i]);
      OnChange effect = own == null ? outer : own;
      if (effect == null) {
        throw new IllegalArgumentException(name + " has no @OnChange in " + type.getName());
      }
      Class<? extends Record> block = block(field.settingType());
      List<SettingDescription> inner =
          block == null ? List.of() : describe(block, name + ".", effect);
      settings.add(new SettingDescription(name, field, effect, inner));
    }
    return settings;
  }

  private static @Nullable OnChange effect(SettingField field, RecordComponent declared) {
    OnChange own = declared.getAnnotation(OnChange.class);
    Class<?> value = SettingDescription.isDigest(field) ? Digest.class : declared.getType();
    return own != null ? own : value.getAnnotation(OnChange.class);
  }

  /** Returns the record of a block, or of the blocks in a list or map; null for other types. */
  private static @Nullable Class<? extends Record> block(SettingType type) {
    if (type instanceof SettingType.ListValue list) {
      return block(list.item());
    } else if (type instanceof SettingType.MapValue map) {
      return block(map.value());
    }
    return type instanceof SettingType.Nested nested ? nested.type() : null;
  }
}
