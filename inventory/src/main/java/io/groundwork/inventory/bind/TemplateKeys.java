package io.groundwork.inventory.bind;

import io.groundwork.inventory.tree.YamlDocument;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Removes the keys at the top of a file that only hold values for aliases. */
public final class TemplateKeys {
  /** Begins such a key, as in Docker Compose. */
  public static final String PREFIX = "x-";

  private TemplateKeys() {}

  /**
   * Returns the root without keys that begin with {@value #PREFIX}, and without unknown keys whose
   * anchors are used. A misspelt key stays, so that it is reported.
   */
  public static YamlNode remove(YamlDocument document, Collection<String> known) {
    if (!(document.root() instanceof YamlMap top)) {
      return document.root();
    }
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(top.entries());
    entries
        .keySet()
        .removeIf(key ->
            key.startsWith(PREFIX)
                || (document.anchorKeys().contains(key) && DidYouMean.suggest(key, known) == null));
    return new YamlMap(top.location(), entries);
  }
}
