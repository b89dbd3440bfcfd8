package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Counts the settings that are put together for the hosts, because ranges and groups multiply them.
 * A map or list that hosts share unchanged counts once.
 */
final class SettingCount {
  private final Set<YamlNode> counted = Collections.newSetFromMap(new IdentityHashMap<>());
  private long settings;

  /**
   * Counts a block.
   *
   * @throws InputLimit.Exceeded if there are too many settings
   */
  void add(YamlNode node, SourceLocation host) {
    if (node instanceof YamlMap map && counted.add(map)) {
      settings += map.entries().size();
      map.entries().values().forEach(entry -> add(entry.value(), host));
    } else if (node instanceof YamlList list && counted.add(list)) {
      settings += list.items().size();
    }
    InputLimit.HOST_SETTINGS.check(settings, host);
  }
}
