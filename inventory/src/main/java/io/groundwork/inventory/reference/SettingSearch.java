package io.groundwork.inventory.reference;

import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the setting that a user names, or those that they may have meant. */
public final class SettingSearch {
  private final Set<String> components;
  private final Map<String, SettingDescription> settings = new LinkedHashMap<>();

  public SettingSearch(SettingReference reference) {
    components = reference.components().keySet();
    reference.all().forEach(setting -> settings.put(setting.name(), setting));
  }

  /**
   * Returns the full name of a setting or component; null if there is none. It also takes a place
   * in a file, such as {@code hosts.k1.kafka.id} or {@code components.kafka.topics.orders.cleanup}.
   */
  public @Nullable String resolve(String written) {
    List<String> words = words(written);
    String name = walk(words);
    if (name == null) {
      return null;
    }
    // A last word that was skipped as the name of an item may be a misspelt key of that item.
    String word = words.get(words.size() - 1);
    String path = String.join(".", words);
    List<SettingDescription> inner =
        last(name).equals(word) || !settings.containsKey(name)
            ? List.of()
            : settings.get(name).settings();
    boolean misspelt =
        inner.stream().anyMatch(setting -> isCalled(setting, path))
            || DidYouMean.suggest(word, inner.stream().map(each -> each.field().key()).toList())
                != null;
    return misspelt ? null : name;
  }

  /** Returns the names that are nearest to an unknown one; empty if none is near. */
  public List<String> near(String written) {
    List<String> words = words(written);
    String path = String.join(".", words);
    String word = last(path);
    String whole =
        DidYouMean.suggest(
            path, Stream.concat(components.stream(), settings.keySet().stream()).toList(), 2);
    String key =
        DidYouMean.suggest(word, settings.keySet().stream().map(SettingSearch::last).toList());
    return Stream.of(
            names(setting -> isCalled(setting, path)),
            Stream.ofNullable(word.length() > 2 ? whole : null).toList(),
            names(setting -> word.length() > 2 && setting.field().key().equals(key)),
            names(setting -> word.length() > 2 && setting.field().key().contains(word)))
        .filter(names -> !names.isEmpty())
        .findFirst()
        .map(names -> preferringBlock(words.get(0), names))
        .orElse(List.of());
  }

  /**
   * Checks whether a path ends with another spelling of the key, or another program's name for it.
   */
  private static boolean isCalled(SettingDescription setting, String path) {
    String end = "_" + path.replace('.', '_').replace('-', '_');
    SettingField field = setting.field();
    return Stream.concat(field.elsewhere().stream(), Stream.of(field.key()))
        .map(name -> name.toLowerCase(Locale.ROOT).replace('.', '_'))
        .anyMatch(name -> name.contains("_") && end.endsWith("_" + name));
  }

  private static List<String> preferringBlock(String block, List<String> names) {
    List<String> within = names.stream().filter(name -> name.startsWith(block + ".")).toList();
    return within.isEmpty() ? names : within;
  }

  /** Follows the words from block to block, and skips those that name an item of a list or map. */
  private @Nullable String walk(List<String> words) {
    String name = words.get(0);
    if (!settings.containsKey(name) && !components.contains(name)) {
      return null;
    }
    for (String word : words.subList(1, words.size())) {
      SettingDescription reached = settings.get(name);
      if (settings.containsKey(name + "." + word)) {
        name += "." + word;
      } else if (reached == null || !reached.hasItems()) {
        return null;
      }
    }
    return name;
  }

  /** Splits a name, and drops the keys that only say for which hosts the setting is. */
  private List<String> words(String written) {
    String name = written.strip().toLowerCase(Locale.ROOT).replaceAll("\\[[^]]*]|:$", "");
    List<String> words = List.of(name.split("\\.", -1));
    if (words.size() > 1 && words.get(0).equals("components")) {
      return words.subList(1, words.size());
    }
    if (words.size() > 2 && List.of("hosts", "groups").contains(words.get(0))) {
      // The name of a host may have dots.
      for (int i = 2; i < words.size(); i++) {
        if (settings.containsKey(words.get(i)) || components.contains(words.get(i))) {
          return words.subList(i, words.size());
        }
      }
      return words.subList(2, words.size());
    }
    return words;
  }

  private List<String> names(Predicate<SettingDescription> wanted) {
    return settings.values().stream().filter(wanted).map(SettingDescription::name).toList();
  }

  private static String last(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
