package io.groundwork.inventory.read;

import io.groundwork.inventory.SecretPrograms;
import io.groundwork.inventory.bind.Binder;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import java.nio.file.Path;
import java.util.List;

/**
 * Fills in the variables and secrets of all files of an inventory.
 *
 * @param directory where relative paths start
 */
record References(
    SecretSource source,
    SecretPrograms programs,
    Path directory,
    Binder binder,
    ProblemList problems) {

  /**
   * Returns the tree of each file with its values, without the secrets block.
   *
   * @param needed the keys of the only block whose stored secrets are read; empty for all
   */
  List<YamlMap> fill(List<YamlMap> tops, List<String> needed) {
    InsertedSecrets inserted = new InsertedSecrets(source, directory, problems);
    StoredSecrets stored = new StoredSecrets(programs, directory, problems);
    Interpolation interpolation = new Interpolation(inserted, stored, Variables.of(tops), problems);
    stored.define(HostReferences.confine(interpolation.fill(secretsBlock(tops)), problems));
    if (!needed.isEmpty()) {
      tops.forEach(top -> fillBlock(top, needed, interpolation));
      stored.readNoMore();
    }
    return tops.stream()
        .map(top -> interpolation.fill(top.without(StoredSecrets.KEY)))
        .map(top -> HostReferences.confine(top, problems))
        .toList();
  }

  private YamlMap secretsBlock(List<YamlMap> tops) {
    SettingsUnion union = new SettingsUnion("set it in one of the files", problems);
    YamlMap none = YamlMap.empty(SourceLocation.START);
    YamlMap all = none;
    for (YamlMap top : tops) {
      YamlMap.Entry entry = top.entry(StoredSecrets.KEY);
      YamlMap block = entry == null ? null : binder.asMap(entry.value(), StoredSecrets.KEY);
      all = block == null ? all : union.of(all, block, none);
    }
    return all;
  }

  /** Fills in one block ahead of the rest. The interpolation remembers the values. */
  private static void fillBlock(YamlMap top, List<String> keys, Interpolation interpolation) {
    YamlNode block = top;
    for (String key : keys) {
      YamlMap.Entry entry = block instanceof YamlMap map ? map.entry(key) : null;
      if (entry == null) {
        return;
      }
      block = entry.value();
    }
    var _ = interpolation.fill(block);
  }
}
