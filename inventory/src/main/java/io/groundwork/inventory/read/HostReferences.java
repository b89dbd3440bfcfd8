package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fills in {@code ${host:name}} and {@code ${host:address}}. Hosts share their settings, so {@link
 * Interpolation} leaves a mark, which is replaced when the settings of a host are put together.
 */
final class HostReferences {
  /**
   * A noncharacter of Unicode, which tells a reference from an escaped one and from a secret's
   * text. It is part of the inventory's digest on the hosts, and must not change.
   */
  private static final String MARK = "\uFFFFhost:";

  private static final String NAME = MARK + "name";
  private static final String ADDRESS = MARK + "address";
  private static final Map<String, String> MARKS =
      Map.of("host:name", NAME, "host:address", ADDRESS);
  private static final Set<String> SETTINGS = Set.of("properties", "jvm_options");

  /** How many names stand between a key at the top and the settings of a component. */
  private static final Map<String, Integer> LEVELS =
      Map.of("components", 1, "groups", 2, "hosts", 2);

  /** Hosts that share a node search it only once. */
  private final IdentityHashMap<YamlNode, Boolean> marked = new IdentityHashMap<>();

  private long inserted;

  /** Returns the mark for the text between the braces; null if it is no reference to the host. */
  static @Nullable String mark(String reference) {
    return MARKS.get(reference);
  }

  /** Reports the references of a file that are in other settings, and makes these unreadable. */
  static YamlMap confine(YamlMap top, ProblemList problems) {
    return top.withValues((key, value) ->
        key.equals(Variables.KEY) ? value : confine(value, LEVELS.getOrDefault(key, -1), problems));
  }

  private static YamlNode confine(YamlNode node, int levels, ProblemList problems) {
    if (node instanceof YamlMap map) {
      return map.withValues((key, value) ->
          levels == 0 && SETTINGS.contains(key) ? value : confine(value, levels - 1, problems));
    }
    if (!hasMark(node)) {
      return node;
    }
    problems.error(
        node.location(),
        "${host:…} is filled in only in a service's properties and jvm_options",
        "write the value itself; advertised and keytab take {host}");
    return new UnreadableNode(node.location());
  }

  private static boolean hasMark(YamlNode node) {
    if (node instanceof YamlMap map) {
      return map.entries().values().stream().anyMatch(entry -> hasMark(entry.value()));
    }
    return node instanceof YamlList list
        ? list.items().stream().anyMatch(HostReferences::hasMark)
        : node instanceof YamlScalar scalar && scalar.text().contains(MARK);
  }

  /** Checks whether the block of a component has a reference. */
  boolean areIn(YamlMap block) {
    return SETTINGS.stream()
        .map(block::entry)
        .anyMatch(entry ->
            entry != null && marked.computeIfAbsent(entry.value(), HostReferences::hasMark));
  }

  /** Returns the block of a component with the values of a host. */
  YamlMap fill(YamlMap block, String name, String address) {
    return block.withValues((key, value) -> hasMark(value) ? filled(value, name, address) : value);
  }

  private YamlNode filled(YamlNode node, String name, String address) {
    if (node instanceof YamlList list) {
      return new YamlList(
          list.location(), list.items().stream().map(item -> filled(item, name, address)).toList());
    }
    if (node instanceof YamlScalar scalar && hasMark(scalar)) {
      String text = scalar.text().replace(NAME, name).replace(ADDRESS, address);
      inserted += text.length();
      InputLimit.INSERTED.check(inserted, scalar.location());
      return scalar.withText(text);
    }
    return node instanceof YamlMap map ? fill(map, name, address) : node;
  }
}
