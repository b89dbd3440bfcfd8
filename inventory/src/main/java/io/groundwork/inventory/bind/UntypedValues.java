package io.groundwork.inventory.bind;

import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.value.PlainScalar;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts YAML of any shape into maps, lists, texts and {@link PlainScalar}s. */
final class UntypedValues {
  private UntypedValues() {}

  /** Returns null for a node without a value, and for an unreadable one. */
  static @Nullable Object of(YamlNode node) {
    if (node instanceof YamlMap map) {
      Map<String, Object> values = new LinkedHashMap<>();
      map.entries().forEach((key, entry) -> values.compute(key, (k, none) -> part(entry.value())));
      return Collections.unmodifiableMap(values);
    }
    if (node instanceof YamlList list) {
      return list.items().stream().map(UntypedValues::part).filter(Objects::nonNull).toList();
    }
    if (!(node instanceof YamlScalar scalar)) {
      return null;
    }
    return switch (scalar.kind()) {
      case EMPTY -> null;
      case NULL -> PlainScalar.NULL;
      case TEXT -> {
        PlainScalar plain = new PlainScalar(scalar.text());
        // A password such as 007 or 1e5 must not become another number.
        boolean mayBeTyped =
            scalar.isInterpolated() ? plain.isUnambiguous() : !plain.equals(PlainScalar.EMPTY);
        yield scalar.isPlain() && mayBeTyped ? plain : scalar.text();
      }
    };
  }

  private static @Nullable Object part(YamlNode node) {
    return node instanceof YamlScalar scalar && scalar.kind() == YamlScalar.Kind.EMPTY
        ? PlainScalar.EMPTY
        : of(node);
  }
}
