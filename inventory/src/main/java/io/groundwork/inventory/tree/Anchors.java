package io.groundwork.inventory.tree;

import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The anchors of one file. An alias becomes a copy of its anchor's value at the place of the alias,
 * so that problems are reported there. Messages never quote a name, because an unquoted password
 * may look like an anchor or an alias.
 */
final class Anchors {
  /** A long text counts as several nodes, because each copy of it is checked. */
  private static final int CHARACTERS_OF_A_NODE = 256;

  private final ProblemList problems;
  private final Map<String, Anchor> byName = new HashMap<>();
  private final List<Anchor> all = new ArrayList<>();
  private long nodes;

  private static final class Anchor {
    final YamlNode value;
    final long nodes;
    final String topKey;
    boolean isUsed;

    Anchor(YamlNode value, long nodes, String topKey) {
      this.value = value;
      this.nodes = nodes;
      this.topKey = topKey;
    }
  }

  Anchors(ProblemList problems) {
    this.problems = problems;
  }

  /** Returns the number of nodes of the file so far, with all copies. */
  long nodes() {
    return nodes;
  }

  /** Counts a node of the file. */
  void count(YamlNode node) {
    nodes += 1 + (node instanceof YamlScalar s ? s.text().length() / CHARACTERS_OF_A_NODE : 0);
    InputLimit.NODES.check(nodes, node.location());
  }

  /**
   * Defines an anchor, after its value was read.
   *
   * @param nodesBefore {@link #nodes()} before the value
   * @param topKey the key at the top of the file below which it stands
   */
  void define(String name, YamlNode value, long nodesBefore, String topKey) {
    Anchor anchor = new Anchor(value, nodes - nodesBefore, topKey);
    byName.put(name, anchor);
    all.add(anchor);
  }

  /** Returns the value of an alias that stands at this depth. */
  YamlNode alias(String name, SourceLocation use, int depth) {
    Anchor anchor = byName.get(name);
    if (anchor == null) {
      problems.error(
          use,
          "this alias (*name) has no complete anchor (&name) above it in this file",
          "define the anchor first, or put text that starts with * in quotes");
      return new UnreadableNode(use);
    }
    anchor.isUsed = true;
    nodes += anchor.nodes;
    InputLimit.NODES.check(nodes, use);
    return copy(anchor.value, use, depth);
  }

  /** Returns the keys at the top of the file below which an anchor stands that is used. */
  Set<String> topKeys() {
    Set<String> keys = new HashSet<>();
    for (Anchor anchor : all) {
      if (anchor.isUsed) {
        keys.add(anchor.topKey);
      }
    }
    return keys;
  }

  /** Names unused anchors of single values, which may be meant as the first word of the value. */
  void reportUnused() {
    for (Anchor anchor : all) {
      if (!anchor.isUsed && anchor.value instanceof YamlScalar scalar) {
        problems.suspect(
            List.of(scalar.location()),
            "the word with & is an anchor that no alias uses, and not a part of the value",
            "remove it, or put text that starts with & in quotes");
      }
    }
  }

  private static YamlNode copy(YamlNode node, SourceLocation use, int depth) {
    InputLimit.DEPTH.check(depth, use);
    SourceLocation location = node.location().usedAt(use);
    if (node instanceof YamlScalar scalar) {
      return scalar.at(location);
    }
    if (node instanceof YamlList list) {
      List<YamlNode> items = new ArrayList<>(list.items().size());
      list.items().forEach(item -> items.add(copy(item, use, depth + 1)));
      return new YamlList(location, items);
    }
    if (node instanceof YamlMap map) {
      Map<String, YamlMap.Entry> entries = new LinkedHashMap<>();
      map.entries()
          .forEach((key, entry) ->
              entries.put(
                  key,
                  new YamlMap.Entry(
                      entry.keyLocation().usedAt(use), copy(entry.value(), use, depth + 1))));
      return new YamlMap(location, entries);
    }
    return new UnreadableNode(location);
  }
}
