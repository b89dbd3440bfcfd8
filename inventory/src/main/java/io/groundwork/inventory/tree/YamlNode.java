package io.groundwork.inventory.tree;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A node of the YAML tree, with its position in the file. */
public sealed interface YamlNode {

  /** Returns the position where the node begins. */
  SourceLocation location();

  /**
   * Returns the items of a node that stands where a list is expected. A single value is a list of
   * one. A text with commas is the list of its parts, unless it is an option or a secret.
   */
  default List<YamlNode> asItems() {
    if (this instanceof YamlList list) {
      return list.items();
    }
    if (!(this instanceof YamlScalar scalar)) {
      return List.of(this);
    }
    if (scalar.kind() != YamlScalar.Kind.TEXT) {
      return List.of();
    }
    return scalar.isInterpolated() || scalar.text().startsWith("-")
        ? List.of(this)
        : Arrays.stream(scalar.text().split(",", -1))
            .<YamlNode>map(part -> scalar.withText(part.strip()))
            .toList();
  }

  /** A list. */
  record YamlList(SourceLocation location, List<YamlNode> items) implements YamlNode {}

  /**
   * A text as written in the file; {@code 3.10} stays 3.10.
   *
   * @param isInterpolated whether it contains a value from the environment or a file, so that it
   *     must not be shown
   * @param isPlain whether it has no quotes, so that other programs may read it as a number
   */
  record YamlScalar(
      SourceLocation location, String text, Kind kind, boolean isInterpolated, boolean isPlain)
      implements YamlNode {
    /** How messages call a value that must not be shown. */
    static final String INSERTED = "the inserted value";

    private static final int SHOWN = 60;

    /** Creates a value that is not written in the file. */
    public YamlScalar(SourceLocation location, String text, Kind kind, boolean isInterpolated) {
      this(location, text, kind, isInterpolated, false);
    }

    /** The kind of a scalar. */
    public enum Kind {
      TEXT,
      /** No value after the colon. */
      EMPTY,
      /** {@code null} or {@code ~}, which has the same effect as no key. */
      NULL
    }

    /** Returns the same value at another position. */
    public YamlScalar at(SourceLocation other) {
      return new YamlScalar(other, text, kind, isInterpolated, isPlain);
    }

    /** Returns another text at the same position. */
    public YamlScalar withText(String other) {
      return new YamlScalar(location, other, kind, isInterpolated, isPlain);
    }

    /**
     * Returns the text for use in a message: shortened, without control characters, never a secret.
     */
    public String forMessage() {
      if (isInterpolated) {
        return INSERTED;
      }
      StringBuilder shown = new StringBuilder("'");
      for (int i = 0; i < text.length() && i < SHOWN; i++) {
        char c = text.charAt(i);
        shown.append(Character.isISOControl(c) ? ' ' : c);
      }
      return shown.append(text.length() > SHOWN ? "…'" : "'").toString();
    }
  }

  /**
   * A node that could not be read. The problem is already reported, so later checks ignore the
   * node.
   */
  record UnreadableNode(SourceLocation location) implements YamlNode {}

  /** A map with its keys in the order of the file. */
  record YamlMap(SourceLocation location, Map<String, Entry> entries) implements YamlNode {

    /** A value and the position of its key. */
    public record Entry(SourceLocation keyLocation, YamlNode value) {

      /**
       * Returns the position to report for this entry: that of the value if it is a text, else of
       * its key.
       */
      public SourceLocation sourceLocation() {
        if (value instanceof YamlScalar scalar && scalar.kind() == YamlScalar.Kind.TEXT) {
          return scalar.location();
        }
        return keyLocation;
      }
    }

    /** Returns an empty map. */
    public static YamlMap empty(SourceLocation location) {
      return new YamlMap(location, Map.of());
    }

    /** Returns the entry of a key, or null. */
    public @Nullable Entry entry(String key) {
      return entries.get(key);
    }

    /**
     * Merges another map over this one: maps merge key by key, lists and texts replace the value,
     * {@code null} removes it. A key without a value does not change a map below it. Every value
     * keeps its position in the file.
     */
    public YamlMap overriddenBy(YamlMap over) {
      if (over.entries.isEmpty()) {
        return this;
      }
      if (entries.isEmpty()) {
        return over;
      }
      Map<String, Entry> merged = new LinkedHashMap<>(entries);
      for (Map.Entry<String, Entry> e : over.entries.entrySet()) {
        Entry below = merged.get(e.getKey());
        merged.put(e.getKey(), below == null ? e.getValue() : merge(below, e.getValue()));
      }
      return new YamlMap(location, merged);
    }

    /** Returns this map with another value for a key, which keeps its position. */
    public YamlMap with(String key, YamlNode value) {
      Entry before = entries.get(key);
      Map<String, Entry> all = new LinkedHashMap<>(entries);
      all.put(key, new Entry(before == null ? value.location() : before.keyLocation(), value));
      return new YamlMap(location, all);
    }

    /** Returns this map with each value replaced; the same instance if none changes. */
    @SuppressWarnings("ReferenceEquality") // Comparing whole trees would be slow.
    public YamlMap withValues(BiFunction<String, YamlNode, YamlNode> replacement) {
      Map<String, Entry> changed = entries;
      for (Map.Entry<String, Entry> e : entries.entrySet()) {
        YamlNode value = replacement.apply(e.getKey(), e.getValue().value());
        if (value != e.getValue().value()) {
          changed = changed == entries ? new LinkedHashMap<>(entries) : changed;
          changed.put(e.getKey(), new Entry(e.getValue().keyLocation(), value));
        }
      }
      return changed == entries ? this : new YamlMap(location, changed);
    }

    /** Returns this map without a key. */
    public YamlMap without(String key) {
      Map<String, Entry> rest = new LinkedHashMap<>(entries);
      rest.remove(key);
      return new YamlMap(location, rest);
    }

    private static Entry merge(Entry below, Entry over) {
      if (!(below.value() instanceof YamlMap lower)) {
        return over;
      }
      if (over.value() instanceof YamlMap upper) {
        return new Entry(below.keyLocation(), lower.overriddenBy(upper));
      }
      boolean empty =
          over.value() instanceof YamlScalar scalar && scalar.kind() == YamlScalar.Kind.EMPTY;
      return empty ? below : over;
    }
  }
}
