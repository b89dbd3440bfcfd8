package io.groundwork.inventory.reference;

import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.RestartedBy;
import io.groundwork.inventory.bind.SettingType;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists every setting of an inventory. A setting whose effect no {@link OnChange} describes causes
 * an IllegalArgumentException.
 */
public final class SettingReference {
  private final SettingTypes types = new SettingTypes();
  private final List<ComponentSchema> schemas;
  private final Comparator<String> unitOrder;
  private final List<SettingDescription> general;
  private final Map<String, List<SettingDescription>> components = new LinkedHashMap<>();

  /** Holds the effect that all digests have. */
  @OnChange(
      value = OnChange.Effect.DEPENDS,
      note = "Refused unless it matches the file. Other content acts like another file.",
      see = "docs/guides/inventory.md#archives-and-their-digests")
  private interface Digest {}

  /** An {@link OnChange} with the setting or component that has it. Inner settings inherit both. */
  private record DeclaredEffect(String owner, OnChange onChange) {}

  /**
   * @param unitOrder in which the units are listed that a setting restarts
   */
  public SettingReference(List<ComponentSchema> schemas, Comparator<String> unitOrder) {
    this.schemas = schemas;
    this.unitOrder = unitOrder;
    general = describe(GeneralSettings.class, "", null);
    for (ComponentSchema schema : schemas) {
      OnChange common = schema.settings().getAnnotation(OnChange.class);
      DeclaredEffect outer = common == null ? null : new DeclaredEffect(schema.name(), common);
      List<SettingDescription> settings = describe(schema.settings(), schema.name() + ".", outer);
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
      Class<? extends Record> type, String prefix, @Nullable DeclaredEffect outer) {
    List<SettingField> fields = types.of(type).fields();
    RecordComponent[] declared = type.getRecordComponents();
    List<SettingDescription> settings = new ArrayList<>();
    for (int i = 0; i < declared.length; i++) {
      SettingField field = fields.get(i);
      String name = prefix + field.key();
      OnChange own = effect(field, declared[i]);
      DeclaredEffect effect = own == null ? outer : new DeclaredEffect(name, own);
      if (effect == null) {
        throw new IllegalArgumentException(name + " has no @OnChange in " + type.getName());
      }
      Class<? extends Record> block = block(field.settingType());
      List<SettingDescription> inner =
          block == null ? List.of() : describe(block, name + ".", effect);
      settings.add(new SettingDescription(name, field, effect.onChange(), restarts(effect), inner));
    }
    return settings;
  }

  private List<String> restarts(DeclaredEffect effect) {
    List<String> named = List.of(effect.onChange().of());
    boolean restartsDependants =
        named.isEmpty() && effect.onChange().value() == OnChange.Effect.RESTART;
    String component = effect.owner().split("\\.", 2)[0];
    Set<String> units = new TreeSet<>(unitOrder);
    units.addAll(named);
    for (ComponentSchema schema : schemas) {
      RestartedBy settings = schema.settings().getAnnotation(RestartedBy.class);
      if ((restartsDependants && schema.needs().contains(component))
          || (settings != null && List.of(settings.value()).contains(effect.owner()))) {
        units.add(schema.name());
      }
    }
    return List.copyOf(units);
  }

  private static @Nullable OnChange effect(SettingField field, RecordComponent declared) {
    OnChange own = declared.getAnnotation(OnChange.class);
    Class<?> value = SettingDescription.isDigest(field) ? Digest.class : declared.getType();
    return own != null ? own : value.getAnnotation(OnChange.class);
  }

  /** Returns the record of a block, or of the blocks in a list or map; null for other types. */
  private static @Nullable Class<? extends Record> block(SettingType type) {
    return switch (type) {
      case SettingType.ListValue list -> block(list.item());
      case SettingType.MapValue map -> block(map.value());
      case SettingType.Nested nested -> nested.type();
      case SettingType.Text _,
          SettingType.IntegerValue _,
          SettingType.BooleanValue _,
          SettingType.Choice _,
          SettingType.Parsed _,
          SettingType.Untyped _ ->
          null;
    };
  }
}
