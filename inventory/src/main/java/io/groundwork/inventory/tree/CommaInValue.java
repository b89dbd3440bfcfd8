package io.groundwork.inventory.tree;

import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows the entries of one map in braces, to find a value with a comma but without quotes: in
 * <code>{policy: compact,delete}</code>, YAML takes the second word for a key.
 */
final class CommaInValue {
  private final ProblemList problems;
  private @Nullable YamlScalar previous;
  private boolean isReported;

  CommaInValue(ProblemList problems) {
    this.problems = problems;
  }

  /** Returns whether the entry counts. Of the words after a value, only the first one does. */
  boolean isEntry(String key, YamlMap.Entry entry, boolean hasColon) {
    if (hasColon) {
      previous = entry.value() instanceof YamlScalar scalar ? scalar : null;
      isReported = false;
      return true;
    }
    if (previous == null) {
      return true;
    }
    if (isReported) {
      return false;
    }
    isReported = true;
    // Only words are quoted: other values may be passwords.
    String whole = previous.text() + "," + key;
    String shown = whole.matches("[a-z.,/-]{1,60}") ? whole : "a,b";
    problems.suspect(
        List.of(entry.keyLocation(), entry.value().location()),
        "in braces, a comma ends the value before it",
        "write \"" + shown + "\" in quotes, or as a list: [" + shown.replace(",", ", ") + "]");
    return true;
  }
}
