package io.groundwork.inventory.bind;

import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.value.NamedUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports unknown keys, with the key that was probably meant. */
public final class UnknownKeys {
  /** The settings for Ansible's variables, by their names without ansible_ or ansible_ssh_. */
  private static final Map<String, String> ANSIBLE =
      Map.of(
          "host", "address",
          "user", "ssh: {user: …}",
          "port", "ssh: {port: …}",
          "private_key_file", "ssh: {key: …}",
          "password", "ssh: {password: …}",
          "pass", "ssh: {password: …}",
          "become_password", "sudo: {password: …}",
          "become_pass", "sudo: {password: …}");

  private UnknownKeys() {}

  static void report(
      YamlMap map, SettingsRecordType recordType, String name, ProblemList problems) {
    for (var e : map.entries().entrySet()) {
      if (recordType.field(e.getKey()) == null) {
        String meant = calledElsewhere(e.getKey(), recordType);
        SourceLocation location = e.getValue().keyLocation();
        if (meant == null) {
          report(e.getKey(), location, name, keys(recordType), problems);
        } else {
          problems.error(location, name + ": unknown key '" + e.getKey() + "'", meant);
        }
      }
    }
  }

  private static @Nullable String calledElsewhere(String key, SettingsRecordType recordType) {
    for (SettingField field : recordType.fields()) {
      if (key.matches("[\\w.-]+") && DidYouMean.suggest(key, field.elsewhere(), 2) != null) {
        return field.key();
      }
    }
    return null;
  }

  /**
   * Returns the key that was probably meant, but never one whose unit differs without saying so.
   */
  private static String hint(String key, Collection<String> known) {
    if (known.contains("logging") && key.matches("logs?_?[dD]ir")) {
      return "for the service's own log, write logging: {directory: …}"
          + (known.contains("log_dirs") ? "; for Kafka's partitions, write log_dirs" : "");
    }
    NamedUnit unit = NamedUnit.in(key);
    String meant = DidYouMean.suggest(key, known);
    for (String each : known) {
      if (NamedUnit.stem(each).equals(NamedUnit.stem(key))) {
        meant = each;
      }
    }
    if (meant == null) {
      return DidYouMean.hint(key, known);
    }
    if (meant.equals("id") && key.matches("[ug]id")) {
      return "remove it: the ids of the service's user and group are not settings";
    }
    if (NamedUnit.in(meant) == unit) {
      return meant;
    }
    return "write " + meant + ", and convert the value: the units differ";
  }

  /** Returns the keys of a record, in its order. */
  static List<String> keys(SettingsRecordType recordType) {
    List<String> keys = new ArrayList<>();
    for (SettingField settingField : recordType.fields()) {
      keys.add(settingField.key());
    }
    return keys;
  }

  /**
   * Checks whether an unknown key of the map is probably a misspelling of this one. It is then
   * already reported, so the missing key is not.
   */
  public static boolean isMisspelled(String key, YamlMap map, Collection<String> known) {
    for (String written : map.entries().keySet()) {
      boolean joined =
          written.startsWith(key + ":")
              || written.startsWith(key + "=")
              || key.equals(forAnsible(written));
      if (!known.contains(written) && (joined || key.equals(DidYouMean.suggest(written, known)))) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable String forAnsible(String key) {
    return key.startsWith("ansible_") ? ANSIBLE.get(key.replaceFirst("ansible_(ssh_)?", "")) : null;
  }

  /** Reports a key that is not one of the known ones. */
  public static void report(
      String key,
      SourceLocation location,
      String name,
      Collection<String> known,
      ProblemList problems) {
    if (known.isEmpty()) {
      problems.error(location, name + ": no settings are supported here", "remove the key");
      return;
    }
    String where = name.isEmpty() ? "" : name + ": ";
    if (key.startsWith("ansible_") && key.matches("\\w+")) {
      String own = forAnsible(key);
      problems.error(
          location,
          where + key + " is a variable of Ansible",
          own == null ? "remove it" : "write " + own);
      return;
    }
    int equals = key.indexOf('=');
    if (equals > 0 && key.lastIndexOf(':', equals) < 0) {
      String before = key.substring(0, equals).strip();
      problems.error(
          location, where + "'" + before + "' is followed by =", "write " + before + ": value");
      return;
    }
    int colon = key.indexOf(':');
    if (colon > 0) {
      // The text after the colon may be a password, so it is not quoted.
      problems.error(
          location,
          where + "a space is missing after '" + key.substring(0, colon) + ":'",
          "write " + key.substring(0, colon) + ": value");
      return;
    }
    problems.error(location, where + "unknown key '" + key + "'", hint(key, known));
  }
}
