package io.groundwork.controller.component.kafkaconnect.plugins;

import io.groundwork.inventory.bind.DidYouMean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A class that a setting of a connector or of the workers names.
 *
 * @param user who needs it: {@code connector shop}
 * @param name as written: complete, simple, or without the suffix of its kind
 */
public record UsedClass(String user, String setting, String name) {
  private static final Pattern SETTING =
      Pattern.compile(
          "connector\\.class|(key|value|header)\\.converter|(?<list>transforms|predicates)\\.(?<item>.+)\\.type");
  private static final List<String> SUFFIXES =
      List.of("", "Connector", "Converter", "HeaderConverter", "Transformation", "Predicate");

  /** Returns the classes in settings, except those that a configuration provider fills in. */
  static List<UsedClass> in(String user, Map<String, String> settings) {
    List<UsedClass> used = new ArrayList<>();
    new TreeMap<>(settings)
        .forEach((setting, value) -> {
          if (namesClass(setting, settings) && !value.isBlank() && !value.contains("${")) {
            used.add(new UsedClass(user, setting, value.strip()));
          }
        });
    return used;
  }

  /** A transformation counts only if it is listed, and may have settings that end in type. */
  private static boolean namesClass(String setting, Map<String, String> settings) {
    Matcher matcher = SETTING.matcher(setting);
    return matcher.matches()
        && (matcher.group("list") == null
            || Stream.of(settings.getOrDefault(matcher.group("list"), "").split(",", -1))
                .anyMatch(item -> item.strip().equals(matcher.group("item"))));
  }

  /** Checks whether it means the class with this complete name. */
  public boolean means(String className) {
    String simple = simpleName(className);
    return name.equals(className)
        || SUFFIXES.stream().anyMatch(suffix -> simple.equals(name + suffix));
  }

  /** Returns the class that was probably meant, or null. */
  public @Nullable String nearest(Collection<String> classes) {
    Map<String, String> bySimpleName = new TreeMap<>();
    classes.forEach(each -> bySimpleName.putIfAbsent(simpleName(each), each));
    String simple = simpleName(name);
    String similar =
        bySimpleName.containsKey(simple)
            ? simple
            : DidYouMean.suggest(simple, bySimpleName.keySet(), simple.length() / 4);
    return similar == null ? null : bySimpleName.get(similar);
  }

  private static String simpleName(String className) {
    return className.replaceFirst(".*[.$]", "");
  }
}
