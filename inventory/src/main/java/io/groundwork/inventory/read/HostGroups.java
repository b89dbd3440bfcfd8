package io.groundwork.inventory.read;

import io.groundwork.inventory.bind.Binder;
import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.bind.UnknownKeys;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The groups block: settings that several hosts share, such as those of a rack. */
final class HostGroups {
  /** Lists of a host that also contain what its groups say. Other lists replace each other. */
  private static final List<String> JOINED = List.of("groups", "roles", "accept");

  private final Map<String, YamlMap> groups = new LinkedHashMap<>();
  private final SettingsUnion union;
  private final ProblemList problems;

  HostGroups(YamlMap top, ComponentSchemas componentSchemas, Binder binder, ProblemList problems) {
    this.problems = problems;
    this.union =
        new SettingsUnion(
            "a host is in both groups: set it in one of them, or for the host itself", problems);
    List<String> keys = new ArrayList<>(ComponentSchemas.HOST_KEYS);
    keys.removeAll(List.of("address", "groups"));
    keys.addAll(componentSchemas.names());
    YamlMap.Entry entry = top.entry("groups");
    YamlMap written = entry == null ? null : binder.asMap(entry.value(), "groups");
    if (written != null) {
      written
          .entries()
          .forEach((name, group) -> {
            YamlMap block = binder.asMap(group.value(), name);
            groups.put(
                name,
                block == null ? YamlMap.empty(group.keyLocation()) : known(name, block, keys));
          });
    }
  }

  private YamlMap known(String name, YamlMap block, List<String> keys) {
    Map<String, YamlMap.Entry> known = new LinkedHashMap<>(block.entries());
    for (Map.Entry<String, YamlMap.Entry> e : block.entries().entrySet()) {
      if (!keys.contains(e.getKey())) {
        UnknownKeys.report(e.getKey(), e.getValue().keyLocation(), name, keys, problems);
        known.remove(e.getKey());
      }
    }
    return new YamlMap(block.location(), known);
  }

  /** Returns a host's block with the settings of its groups, which the host's own override. */
  YamlMap addTo(YamlMap host) {
    List<YamlMap> blocks = new ArrayList<>();
    YamlMap shared = YamlMap.empty(host.location());
    for (YamlScalar name : words(host.entry("groups"))) {
      YamlMap group = groups.get(name.text());
      if (group == null) {
        problems.error(name.location(), "unknown group " + name.forMessage(), hint(name.text()));
      } else {
        blocks.add(group);
        shared = union.of(shared, withoutLists(group), host);
      }
    }
    blocks.add(host);
    return blocks.size() == 1 ? host : withLists(shared.overriddenBy(host), blocks);
  }

  private String hint(String name) {
    return groups.isEmpty()
        ? "define it at the top of the file, with groups: {" + name + ": {…}}"
        : DidYouMean.hint(name, groups.keySet());
  }

  /** Returns the settings of two blocks of one host; those of the second override the first. */
  static YamlMap merge(YamlMap below, YamlMap over) {
    return withLists(below.overriddenBy(over), List.of(below, over));
  }

  private static YamlMap withoutLists(YamlMap block) {
    YamlMap rest = block;
    for (String key : JOINED) {
      rest = rest.without(key);
    }
    return rest;
  }

  private static YamlMap withLists(YamlMap merged, List<YamlMap> blocks) {
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(merged.entries());
    for (String key : JOINED) {
      Map<String, YamlNode> items = new LinkedHashMap<>();
      for (YamlMap block : blocks) {
        YamlMap.Entry entry = block.entry(key);
        if (entry != null && (entry.value() instanceof YamlList || !words(entry).isEmpty())) {
          entry.value().asItems().forEach(item -> items.putIfAbsent(text(item), item));
          YamlList all = new YamlList(entry.value().location(), List.copyOf(items.values()));
          entries.put(key, new YamlMap.Entry(entry.keyLocation(), all));
        }
      }
    }
    return new YamlMap(merged.location(), entries);
  }

  private static String text(YamlNode item) {
    return item instanceof YamlScalar scalar ? scalar.text() : item.location().toString();
  }

  /** Returns the texts of a list. Other items are reported elsewhere. */
  static List<YamlScalar> words(YamlMap.@Nullable Entry entry) {
    List<YamlScalar> words = new ArrayList<>();
    if (entry != null) {
      for (YamlNode item : entry.value().asItems()) {
        if (item instanceof YamlScalar scalar) {
          words.add(scalar);
        }
      }
    }
    return words;
  }
}
