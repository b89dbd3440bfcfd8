package io.groundwork.inventory.bind;

import io.groundwork.inventory.Setting;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the definitions of settings records from their annotations, each once. A mistake in a
 * definition (a component without annotation, an unsupported type) causes an
 * IllegalArgumentException.
 */
public final class SettingTypes {
  private final Map<Class<? extends Record>, SettingsRecordType> known = new HashMap<>();

  /** Returns the definition of a settings record. */
  public SettingsRecordType of(Class<? extends Record> type) {
    SettingsRecordType recordType = known.get(type);
    if (recordType == null) {
      recordType = learn(type);
      known.put(type, recordType);
    }
    return recordType;
  }

  private static SettingsRecordType learn(Class<? extends Record> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] parameters = new Class<?>[components.length];
    List<SettingField> fields = new ArrayList<>(components.length);
    for (int i = 0; i < components.length; i++) {
      parameters[i] = components[i].getType();
      fields.add(field(type, components[i]));
    }
    try {
      Constructor<? extends Record> constructor = type.getDeclaredConstructor(parameters);
      constructor.setAccessible(true);
      return new SettingsRecordType(type, fields, constructor);
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
    }
  }

  private static SettingField field(Class<?> owner, RecordComponent component) {
    Setting setting = component.getAnnotation(Setting.class);
    if (setting == null) {
      throw new IllegalArgumentException(
          owner.getName() + "." + component.getName() + " has no @Setting");
    }
    boolean primitive = component.getType().isPrimitive();
    SettingField settingField =
        SettingField.of(
            snake(component.getName().replaceFirst("_$", "")),
            typeOf(component.getGenericType()),
            primitive,
            setting);
    if (primitive && !settingField.required() && settingField.defaultValue().isEmpty()) {
      throw new IllegalArgumentException(
          owner.getName() + "." + component.getName() + " is neither required nor has a default");
    }
    return settingField;
  }

  private static SettingType typeOf(Type type) {
    if (type instanceof ParameterizedType generic) {
      return container(generic);
    }
    if (type == String.class) {
      return new SettingType.Text();
    }
    if (type == Object.class) {
      return new SettingType.Untyped();
    }
    if (type == int.class || type == Integer.class) {
      return new SettingType.IntegerValue(false);
    }
    if (type == long.class || type == Long.class) {
      return new SettingType.IntegerValue(true);
    }
    if (type == boolean.class || type == Boolean.class) {
      return new SettingType.BooleanValue();
    }
    if (type instanceof Class<?> other) {
      return ofClass(other);
    }
    throw unreadable(type);
  }

  private static SettingType container(ParameterizedType generic) {
    Type[] arguments = generic.getActualTypeArguments();
    if (generic.getRawType() == List.class) {
      return new SettingType.ListValue(typeOf(arguments[0]));
    }
    if (generic.getRawType() == Map.class && arguments[0] == String.class) {
      return new SettingType.MapValue(typeOf(arguments[1]));
    }
    throw unreadable(generic);
  }

  private static SettingType ofClass(Class<?> type) {
    if (type.isEnum()) {
      return choice(type);
    }
    try {
      Method parse = type.getDeclaredMethod("parse", String.class);
      if (Modifier.isStatic(parse.getModifiers()) && parse.getReturnType() == type) {
        parse.setAccessible(true);
        return new SettingType.Parsed(type, parse);
      }
    } catch (NoSuchMethodException e) {
      if (type.isRecord()) {
        return new SettingType.Nested(type.asSubclass(Record.class));
      }
      throw unreadable(type);
    }
    throw unreadable(type);
  }

  private static SettingType choice(Class<?> type) {
    List<String> words = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (Object value : type.getEnumConstants()) {
      words.add(((Enum<?>) value).name().toLowerCase(Locale.ROOT).replace('_', '-'));
      values.add(value);
    }
    return new SettingType.Choice(words, values);
  }

  private static IllegalArgumentException unreadable(Type type) {
    return new IllegalArgumentException(
        type.getTypeName() + " is not supported as the type of a setting");
  }

  /** Converts dataDir to data_dir. */
  private static String snake(String camel) {
    StringBuilder snake = new StringBuilder(camel.length() + 4);
    for (int i = 0; i < camel.length(); i++) {
      char c = camel.charAt(i);
      if (Character.isUpperCase(c)) {
        snake.append('_').append(Character.toLowerCase(c));
      } else {
        snake.append(c);
      }
    }
    return snake.toString();
  }
}
