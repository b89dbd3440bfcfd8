package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The variables block: texts that other values refer to as {@code ${NAME}}. */
final class Variables {
  static final String KEY = "variables";

  private Variables() {}

  /** Returns the variables of all files as they are written. A value may use any of them. */
  static Map<String, YamlNode> of(List<YamlMap> tops) {
    Map<String, YamlNode> variables = new HashMap<>();
    for (YamlMap top : tops) {
      YamlMap.Entry entry = top.entry(KEY);
      if (entry != null && entry.value() instanceof YamlMap map) {
        map.entries().forEach((name, value) -> variables.putIfAbsent(name, value.value()));
      }
    }
    return variables;
  }

  /** Reports variables that are not texts. */
  static void check(YamlMap written, ProblemList problems) {
    written
        .entries()
        .forEach((name, entry) -> {
          boolean text =
              entry.value() instanceof YamlScalar scalar && scalar.kind() == YamlScalar.Kind.TEXT;
          if (!text && !(entry.value() instanceof UnreadableNode)) {
            problems.error(
                entry.keyLocation(),
                name + ": a variable is a single value",
                "put settings that several hosts share under groups");
          }
        });
  }
}
