package io.groundwork.inventory.bind;

import io.groundwork.inventory.bind.SettingsRecordType.Form;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.tree.YamlNode.YamlScalar.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts YAML nodes into settings records. Problems are reported at their place in the file. An
 * invalid setting is replaced by its default, so that later checks can find further problems.
 */
public final class Binder {
  private static final String ASSIGNMENT =
      ": expected keys and values, not name=value as in a properties file";

  private final SettingTypes settingTypes;
  private final ProblemList problems;
  private final ScalarParser scalarParser;
  private final SettingDefaults defaults;

  /** The maps and lists that were read, so that hosts that inherit one share the result. */
  private final IdentityHashMap<SettingType, IdentityHashMap<YamlNode, Object>> shared =
      new IdentityHashMap<>();

  public Binder(SettingTypes settingTypes, ProblemList problems) {
    this.settingTypes = settingTypes;
    this.problems = problems;
    this.scalarParser = new ScalarParser(problems);
    this.defaults = new SettingDefaults(settingTypes);
  }

  /**
   * Binds a map to a record.
   *
   * @param owner the place to report if a setting is missing
   * @param name the record's name in messages
   * @return null if a required value is missing, or if the record rejects its values
   */
  public @Nullable Record bind(
      Class<? extends Record> type, YamlMap map, SourceLocation owner, String name) {
    return bind(settingTypes.of(type), map, owner, name, true);
  }

  /** Validates keys and values that are present, without requiring others. */
  public void check(Class<? extends Record> type, YamlMap map, String name) {
    bind(settingTypes.of(type), map, map.location(), name, false);
  }

  /** Returns one setting's value; null if it is invalid. */
  @Nullable Object read(SettingField settingField, YamlNode node) {
    return value(settingField.settingType(), settingField, node, settingField.key());
  }

  private @Nullable Record bind(
      SettingsRecordType recordType,
      YamlMap map,
      SourceLocation owner,
      String name,
      boolean requireAll) {
    UnknownKeys.report(map, recordType, name, problems);
    List<SettingField> slots = recordType.fields();
    @Nullable Object[] values = new @Nullable Object[slots.size()];
    boolean complete = true;
    boolean isValid = true;
    for (int i = 0; i < values.length; i++) {
      SettingField settingField = slots.get(i);
      YamlMap.Entry entry = map.entry(settingField.key());
      Object value = null;
      if (entry != null && !absent(entry.value())) {
        value = value(settingField.settingType(), settingField, entry.value(), settingField.key());
        isValid &= value != null;
        if (value == null && settingField.required()) {
          problems.leftOut(entry.value().location());
        }
      } else if (settingField.required()
          && requireAll
          && !UnknownKeys.isMisspelled(settingField.key(), map, UnknownKeys.keys(recordType))) {
        problems.error(owner, name + ": " + settingField.key() + " is missing", settingField.doc());
      }
      values[i] = value != null ? value : defaults.of(settingField);
      complete &= values[i] != null || !(settingField.required() || settingField.primitive());
    }
    return complete && requireAll ? make(recordType, values, owner, name, isValid) : null;
  }

  private @Nullable Record make(
      SettingsRecordType recordType,
      @Nullable Object[] values,
      SourceLocation owner,
      String name,
      boolean isValid) {
    try {
      return recordType.make(values);
    } catch (IllegalArgumentException e) {
      // If an invalid value was replaced by a default, the record's complaint may be wrong.
      if (isValid) {
        problems.error(owner, name + ": " + e.getMessage(), null);
      }
      return null;
    }
  }

  private static boolean absent(YamlNode node) {
    return node instanceof YamlScalar scalar && scalar.kind() == Kind.NULL;
  }

  private @Nullable Object value(
      SettingType settingType, SettingField settingField, YamlNode node, String label) {
    if (node instanceof UnreadableNode) {
      return null;
    }
    if (settingType instanceof SettingType.Untyped) {
      return UntypedValues.of(node);
    }
    if (settingType instanceof SettingType.ListValue listValue) {
      return results(listValue).computeIfAbsent(node, n -> list(listValue, settingField, n, label));
    }
    if (settingType instanceof SettingType.MapValue mapValue) {
      return results(mapValue).computeIfAbsent(node, n -> map(mapValue, settingField, n, label));
    }
    if (settingType instanceof SettingType.Nested nested) {
      YamlMap map = asMap(node, label);
      return map == null
          ? null
          : bind(settingTypes.of(nested.type()), map, map.location(), label, true);
    }
    if (node instanceof YamlScalar scalar) {
      if (scalar.kind() == Kind.TEXT) {
        return scalarParser.read(settingType, settingField, scalar, label);
      }
      problems.error(node.location(), label + " has no value", "set a value, or remove the key");
      return null;
    }
    boolean isProperty = settingField.form() == Form.PROPERTIES;
    if (isProperty && node instanceof YamlList list) {
      return joined(settingType, settingField, list, label);
    }
    String what = node instanceof YamlMap ? "a map" : "a list";
    problems.error(
        node.location(),
        label + ": expected a single value, not " + what,
        isProperty ? "write the whole name with its dots as one key; put braces in quotes" : null);
    return null;
  }

  private IdentityHashMap<YamlNode, Object> results(SettingType type) {
    return shared.computeIfAbsent(type, key -> new IdentityHashMap<>());
  }

  /** Returns a list as the value of a property, with commas between the items. */
  private @Nullable String joined(
      SettingType type, SettingField settingField, YamlList list, String label) {
    List<String> items = new ArrayList<>();
    for (YamlNode item : list.items()) {
      Object value = value(type, settingField, item, label);
      if (value == null) {
        return null;
      }
      items.add(value.toString());
    }
    return String.join(",", items);
  }

  private @Nullable Object list(
      SettingType.ListValue shape, SettingField settingField, YamlNode node, String label) {
    List<Object> items = new ArrayList<>();
    for (YamlNode item : node.asItems()) {
      if (node instanceof YamlScalar
          && item instanceof YamlScalar text
          && text.text().contains(" ")) {
        problems.error(
            node.location(),
            label + ": expected a list, but this is one text with several words",
            "write [a, b], or [\"a b\"] for one item with a space");
        return null;
      }
      for (YamlNode part : parts(shape, item)) {
        Object value = value(shape.item(), settingField, part, label);
        if (value != null) {
          items.add(value);
        }
      }
    }
    return Collections.unmodifiableList(items);
  }

  /** Splits choices that a plus sign joins, such as compact+delete. */
  private static List<YamlNode> parts(SettingType.ListValue shape, YamlNode item) {
    return shape.item() instanceof SettingType.Choice
            && item instanceof YamlScalar scalar
            && scalar.text().contains("+")
        ? Arrays.stream(scalar.text().split("\\+", -1)).<YamlNode>map(scalar::withText).toList()
        : List.of(item);
  }

  private @Nullable Object map(
      SettingType.MapValue shape, SettingField settingField, YamlNode node, String label) {
    YamlMap map = asMap(node, label);
    if (map == null) {
      return null;
    }
    Map<String, Object> values = new LinkedHashMap<>();
    for (Map.Entry<String, YamlMap.Entry> e : map.entries().entrySet()) {
      if (isAssignment(e.getKey(), e.getValue().value())) {
        problems.error(e.getValue().keyLocation(), label + ASSIGNMENT, "write name: value");
      } else if (!absent(e.getValue().value())) {
        Object value = value(shape.value(), settingField, e.getValue().value(), e.getKey());
        if (value != null) {
          values.put(e.getKey(), value);
        }
      }
    }
    return Collections.unmodifiableMap(values);
  }

  /** Checks for <code>{name=value}</code>, which YAML reads as a key without a value. */
  private static boolean isAssignment(String key, YamlNode value) {
    return key.indexOf('=') > 0 && value instanceof YamlScalar text && text.kind() == Kind.EMPTY;
  }

  /** Checks for lines such as name=value, as one text or as a list. */
  private static boolean hasAssignments(YamlNode node) {
    return node.asItems().stream()
        .anyMatch(item -> item instanceof YamlScalar s && s.text().matches("(?s)[\\w.-]++ ?=.*"));
  }

  /** Returns the node as a map, an empty one for an empty node; null for any other node. */
  public @Nullable YamlMap asMap(YamlNode node, String label) {
    if (node instanceof YamlMap map) {
      return map;
    }
    if (node instanceof YamlScalar scalar && scalar.kind() != Kind.TEXT) {
      return YamlMap.empty(node.location());
    }
    if (hasAssignments(node)) {
      problems.error(node.location(), label + ASSIGNMENT, "write name: value, one in each line");
    } else if (!(node instanceof UnreadableNode)) {
      boolean list = node instanceof YamlList;
      problems.error(
          node.location(),
          label + ": expected keys and values, not " + (list ? "a list" : "a single value"),
          list
              ? "write key: value, without a - before it or brackets around it"
              : "write key: value, with a space after the colon, indented below " + label + ":");
    }
    return null;
  }
}
