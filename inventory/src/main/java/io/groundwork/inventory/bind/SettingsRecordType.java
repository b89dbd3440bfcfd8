package io.groundwork.inventory.bind;

import io.groundwork.inventory.Setting;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The definition of a settings record: its settings in order, and its constructor. */
public final class SettingsRecordType {
  private final Class<? extends Record> type;
  private final List<SettingField> fields;
  private final Constructor<? extends Record> constructor;

  SettingsRecordType(
      Class<? extends Record> type,
      List<SettingField> fields,
      Constructor<? extends Record> constructor) {
    this.type = type;
    this.fields = fields;
    this.constructor = constructor;
  }

  /** Returns the settings, in the order of the record. */
  public List<SettingField> fields() {
    return fields;
  }

  /** Returns the setting with a key, or null. */
  public @Nullable SettingField field(String key) {
    for (SettingField settingField : fields) {
      if (settingField.key().equals(key)) {
        return settingField;
      }
    }
    return null;
  }

  /** Checks whether any setting is required. */
  public boolean hasRequiredFields() {
    for (SettingField settingField : fields) {
      if (settingField.required()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Creates a record.
   *
   * @throws IllegalArgumentException if the record rejects its values
   */
  Record make(@Nullable Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalArgumentException refused) {
        throw refused;
      }
      throw new IllegalStateException("the constructor of " + type.getName() + " failed", e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type.getName() + " cannot be created", e);
    }
  }

  /** What a text or number stands for, which decides on its spellings. */
  public enum Form {
    PLAIN,
    SHA512,
    SHA256,
    DIRECTORY,
    PROPERTIES,
    SECONDS;

    private static Form of(String key, Setting setting) {
      return switch (key.substring(key.lastIndexOf('_') + 1)) {
        case "sha512" -> SHA512;
        case "sha256" -> SHA256;
        case "dir", "dirs", "directory", "mount", "chroot" -> DIRECTORY;
        case "properties" -> PROPERTIES;
        case "timeout" -> SECONDS;
        default -> setting.directory() ? DIRECTORY : PLAIN;
      };
    }
  }

  /**
   * One setting of a record.
   *
   * @param key as written in YAML
   * @param primitive whether its value cannot be null
   * @param elsewhere what other programs call it
   * @param unsupported see {@link Setting#unsupported}
   */
  public record SettingField(
      String key,
      SettingType settingType,
      Form form,
      boolean primitive,
      String doc,
      String defaultValue,
      boolean required,
      boolean hostOnly,
      long numberedFrom,
      long min,
      long max,
      List<String> elsewhere,
      List<String> unsupported) {
    private static final int HIGHEST_PORT = 65535;

    static SettingField of(
        String key, SettingType settingType, boolean primitive, Setting setting) {
      long min = setting.min();
      long max = setting.max();
      if (isPort(key, settingType)) {
        min = Math.max(1, min);
        max = Math.min(HIGHEST_PORT, max);
      }
      return new SettingField(
          key,
          settingType,
          Form.of(key, setting),
          primitive,
          setting.doc(),
          setting.value(),
          setting.required(),
          setting.hostOnly(),
          setting.numberedFrom(),
          min,
          max,
          List.of(setting.elsewhere()),
          List.of(setting.unsupported()));
    }

    private static boolean isPort(String key, SettingType settingType) {
      return settingType instanceof SettingType.IntegerValue
          && (key.equals("port") || key.endsWith("_port"));
    }
  }
}
