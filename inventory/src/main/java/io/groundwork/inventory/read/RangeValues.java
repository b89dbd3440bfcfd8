package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.value.NumberRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Replaces the ranges in the block of a range of hosts: the first host gets the first value, and so
 * on. The hosts share the parts of the block that have no range.
 */
final class RangeValues {
  private static final Set<String> NUMBERED = Set.of("address", "id");

  private final String range;
  private final int count;
  private final ProblemList problems;
  private final IdentityHashMap<YamlNode, List<YamlNode>> values = new IdentityHashMap<>();
  private final Set<YamlNode> withoutRange = Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * @param range the names of the hosts, as written
   * @param count the number of the hosts
   */
  RangeValues(String range, int count, ProblemList problems) {
    this.range = range;
    this.count = count;
    this.problems = problems;
  }

  /** Returns the block of the host at an index. */
  YamlNode ofHost(YamlNode block, int index) {
    return in(block, index, true);
  }

  /**
   * @param isHost whether this is the host's own block, whose address must differ from host to host
   */
  @SuppressWarnings("ReferenceEquality") // The same instance means that nothing was replaced.
  private YamlNode in(YamlNode node, int index, boolean isHost) {
    if (!(node instanceof YamlMap map) || withoutRange.contains(map)) {
      return node;
    }
    YamlMap own =
        map.withValues((key, value) ->
            NUMBERED.contains(key)
                ? values.computeIfAbsent(value, v -> values(v, isHost)).get(index)
                : in(value, index, false));
    if (own == map) {
      withoutRange.add(map);
    }
    return own;
  }

  /** Returns one value for each host. */
  private List<YamlNode> values(YamlNode node, boolean mustDiffer) {
    YamlNode text = node instanceof YamlList list ? asText(list) : node;
    if (!(text instanceof YamlScalar scalar) || scalar.kind() != YamlScalar.Kind.TEXT) {
      return Collections.nCopies(count, node);
    }
    List<YamlNode> values = new ArrayList<>();
    try {
      NumberRange numbers = NumberRange.parse(scalar.text());
      if (numbers == null && !mustDiffer) {
        return Collections.nCopies(count, node);
      }
      (numbers == null ? List.of(scalar.text()) : numbers.texts())
          .forEach(value -> values.add(scalar.withText(value)));
      checkCount(scalar, values.size());
    } catch (IllegalArgumentException e) {
      problems.error(scalar.location(), String.valueOf(e.getMessage()), null);
    }
    while (values.size() < count) {
      values.add(new UnreadableNode(scalar.location()));
    }
    return List.copyOf(values.subList(0, count));
  }

  private void checkCount(YamlScalar written, int values) {
    if (values != count) {
      problems.error(
          written.location(),
          "%s has %s hosts, but %s has %s %s"
              .formatted(
                  range, count, written.forMessage(), values, values == 1 ? "value" : "values"),
          "write a range with " + count + " numbers");
    }
  }

  /** YAML reads {@code id: [1-30]} as a list, which is meant as a range. */
  private static YamlScalar asText(YamlList list) {
    List<String> parts = new ArrayList<>();
    for (YamlNode item : list.items()) {
      parts.add(item instanceof YamlScalar scalar ? scalar.text() : "");
    }
    String text = "[" + String.join(",", parts) + "]";
    return new YamlScalar(list.location(), text, YamlScalar.Kind.TEXT, false);
  }
}
