package io.groundwork.controller.component.playbook;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values for {@code {{ NAME }}} on one host: host, address, cluster, the settings of its
 * components (kafka.port), the user's own variables, and the names of all hosts with a role
 * (hosts.kafka, or hosts.kafka:9092 with a port after each name). A text in quotes stands for
 * itself, and an expression of a Go template stays as it is.
 */
record PlaybookVariables(Inventory inventory, Map<String, String> values) {
  private static final Pattern REFERENCE =
      Pattern.compile("\\{\\{\\s*('[^']*+'|\"[^\"]*+\"|[^{}]*?)\\s*}}");
  private static final Pattern QUOTED = Pattern.compile("'[^']*+'|\"[^\"]*+\"");

  /** A word that begins with a dot or a dollar sign, as in .State.Running or $labels.instance. */
  private static final Pattern OF_GO = Pattern.compile("(^|[\\s(])[.$]");

  private static final Pattern HOSTS = Pattern.compile("hosts\\.([\\w-]+)(:\\d+)?");

  static PlaybookVariables of(Inventory inventory, Host host) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("host", host.name());
    values.put("address", host.address());
    values.put("cluster", inventory.cluster());
    SettingTypes types = new SettingTypes();
    host.settings().forEach((component, settings) -> add(component, settings, types, values));
    values.putAll(host.settings(PlaybookSettings.COMPONENT, PlaybookSettings.class).variables());
    return new PlaybookVariables(inventory, values);
  }

  /** Adds the settings that are single values or lists of them, without secrets. */
  private static void add(
      String component, Record settings, SettingTypes types, Map<String, String> values) {
    List<SettingField> fields = types.of(settings.getClass()).fields();
    RecordComponent[] components = settings.getClass().getRecordComponents();
    for (int i = 0; i < components.length; i++) {
      Object value = value(settings, components[i]);
      if (value instanceof List<?> list && list.stream().noneMatch(Record.class::isInstance)) {
        value = list.stream().map(String::valueOf).collect(Collectors.joining(","));
      }
      if (value != null
          && !(value instanceof Secret)
          && !(value instanceof Map)
          && !(value instanceof List)) {
        values.put(component + "." + fields.get(i).key(), value.toString());
      }
    }
  }

  private static @Nullable Object value(Record settings, RecordComponent component) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(settings);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("cannot read " + component, e);
    }
  }

  /**
   * Returns the text with all references filled in.
   *
   * @param unknown gets the name and position of each variable that does not exist
   */
  String fill(String text, ObjIntConsumer<String> unknown) {
    Matcher references = REFERENCE.matcher(text);
    return references.replaceAll(reference -> {
      String name = reference.group(1);
      String value = value(name);
      if (value == null && QUOTED.matcher(name).matches()) {
        value = name.substring(1, name.length() - 1);
      } else if (value == null && OF_GO.matcher(name).find()) {
        value = reference.group();
      } else if (value == null) {
        unknown.accept(name, reference.start());
      }
      return Matcher.quoteReplacement(String.valueOf(value));
    });
  }

  private @Nullable String value(String name) {
    Matcher hosts = HOSTS.matcher(name);
    if (!values.containsKey(name) && hosts.matches()) {
      return hostNames(hosts.toMatchResult());
    }
    return values.get(name);
  }

  private @Nullable String hostNames(MatchResult reference) {
    String port = reference.group(2) == null ? "" : reference.group(2);
    List<Host> hosts = inventory.with(reference.group(1));
    return hosts.isEmpty()
        ? null
        : hosts.stream().map(host -> host.name() + port).collect(Collectors.joining(","));
  }

  /** Returns what was probably meant, or where variables come from. */
  String hint(String name) {
    String meant = DidYouMean.suggest(name, values.keySet());
    String literal = "for the braces themselves, write {{ '{{' }} " + name + " }}";
    return meant == null
        ? "set it in the inventory: components: {playbook: {variables: {"
            + name
            + ": …}}}; "
            + literal
        : "did you mean {{ " + meant + " }}? Or, " + literal;
  }
}
