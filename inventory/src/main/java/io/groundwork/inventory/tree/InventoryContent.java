package io.groundwork.inventory.tree;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * What an inventory says about its cluster, in a form that comments, order, quotes, ranges and the
 * split into files do not change. It is no record, so that no message can print its secrets.
 */
public final class InventoryContent {

  /** The content of an inventory that was not read from a file. */
  public static final InventoryContent NONE =
      new InventoryContent(YamlMap.empty(SourceLocation.START), Map.of());

  private final YamlMap top;
  private final Map<String, Host> written;

  /**
   * @param top with its variables filled in, and with plain hosts that have their groups' settings
   */
  public InventoryContent(YamlMap top, Map<String, Host> written) {
    this.top = top;
    this.written = written;
  }

  /** Returns a host with the settings of the file, whatever the run has made of them. */
  public Host asWritten(Host host) {
    return written.getOrDefault(host.name(), host);
  }

  /** Checks whether the cluster or a host has a block for the component, even an empty one. */
  public boolean hasBlock(String component) {
    YamlMap hosts = block(top, "hosts");
    return block(top, "components").entry(component) != null
        || hosts.entries().keySet().stream()
            .anyMatch(host -> block(hosts, host).entry(component) != null);
  }

  /**
   * Returns the values from the environment, a file or a store in a setting of a component, by
   * their place in the file.
   *
   * @param keys the component, and the path of the setting
   */
  public Map<List<String>, String> inserted(String... keys) {
    Map<List<String>, String> found = new LinkedHashMap<>();
    addInserted(
        top, List.of(), Stream.concat(Stream.of("components"), Stream.of(keys)).toList(), found);
    for (String host : hosts()) {
      addInserted(
          top, List.of(), Stream.concat(Stream.of("hosts", host), Stream.of(keys)).toList(), found);
    }
    return found;
  }

  private static void addInserted(
      YamlNode node, List<String> place, List<String> wanted, Map<List<String>, String> found) {
    switch (node) {
      case YamlMap map ->
          map.entries()
              .forEach((key, entry) -> {
                if (place.size() >= wanted.size() || wanted.get(place.size()).equals(key)) {
                  addInserted(
                      entry.value(),
                      Stream.concat(place.stream(), Stream.of(key)).toList(),
                      wanted,
                      found);
                }
              });
      case YamlList list -> list.items().forEach(item -> addInserted(item, place, wanted, found));
      case YamlScalar scalar -> {
        if (scalar.isInterpolated() && place.size() >= wanted.size()) {
          found.put(place, scalar.text());
        }
      }
      case YamlNode.UnreadableNode _ -> {}
    }
  }

  private static YamlMap block(YamlMap in, String key) {
    YamlMap.Entry entry = in.entry(key);
    return entry != null && entry.value() instanceof YamlMap map ? map : NONE.top;
  }

  /**
   * Returns the content as one text, without secrets and without the operator's way to log in.
   * Hosts store digests of it, so the text of a given inventory must never change.
   *
   * @param hosts those to include
   * @param isSecret tells by its key and its text whether a value in the file is a secret
   */
  public String text(Set<String> hosts, BiPredicate<String, String> isSecret) {
    List<String> parts = new ArrayList<>();
    for (String key : List.of("cluster", "components")) {
      YamlMap.Entry entry = top.entry(key);
      parts.add(entry == null ? "" : text(key, entry.value(), isSecret));
    }
    YamlMap.Entry all = top.entry("hosts");
    if (all != null && all.value() instanceof YamlMap map) {
      YamlMap described =
          map.withValues((name, block) ->
              block instanceof YamlMap own ? own.without("ssh").without("sudo") : block);
      parts.add(text(described, hosts, isSecret));
    }
    return String.join("\n", parts);
  }

  /** Returns the names of all hosts in the files. */
  public Set<String> hosts() {
    YamlMap.Entry all = top.entry("hosts");
    return all != null && all.value() instanceof YamlMap map ? map.entries().keySet() : Set.of();
  }

  private static String text(String key, YamlNode node, BiPredicate<String, String> isSecret) {
    if (node instanceof YamlMap map) {
      return text(map, map.entries().keySet(), isSecret);
    }
    if (node instanceof YamlList list) {
      List<String> items =
          list.items().stream().map(item -> text(key, item, isSecret)).sorted().toList();
      return items.size() == 1 ? items.get(0) : "[" + String.join(",", items) + "]";
    }
    if (node instanceof YamlScalar scalar && scalar.kind() != YamlScalar.Kind.NULL) {
      boolean isHidden = scalar.isInterpolated() || isSecret.test(key, scalar.text());
      return isHidden ? "*" : withLength(scalar.text());
    }
    return "~";
  }

  private static String text(YamlMap map, Set<String> keys, BiPredicate<String, String> isSecret) {
    List<String> entries = new ArrayList<>();
    map.entries()
        .forEach((key, entry) -> {
          if (keys.contains(key)) {
            entries.add(withLength(key) + "=" + text(key, entry.value(), isSecret));
          }
        });
    entries.sort(null);
    return "{" + String.join(",", entries) + "}";
  }

  private static String withLength(String text) {
    return text.length() + ":" + text;
  }
}
