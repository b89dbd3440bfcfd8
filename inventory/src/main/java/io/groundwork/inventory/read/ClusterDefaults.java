package io.groundwork.inventory.read;

import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.Host.Sudo;
import io.groundwork.inventory.bind.Binder;
import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.bind.UnknownKeys;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The cluster's ssh, sudo and components blocks, which hosts inherit. They are validated once. */
final class ClusterDefaults {
  private static final YamlMap NOTHING = YamlMap.empty(SourceLocation.START);

  private final ComponentSchemas componentSchemas;
  private final SettingTypes settingTypes;
  private final Binder binder;
  private final ProblemList problems;
  private final Map<String, YamlMap> components = new HashMap<>();
  private final Set<String> misspelt = new HashSet<>();
  private final YamlMap top;
  private final YamlMap ssh;
  private final YamlMap sudo;

  ClusterDefaults(
      YamlMap top,
      ComponentSchemas componentSchemas,
      SettingTypes settingTypes,
      Binder binder,
      ProblemList problems) {
    this.top = top;
    this.componentSchemas = componentSchemas;
    this.settingTypes = settingTypes;
    this.binder = binder;
    this.problems = problems;
    this.ssh = block(top, "ssh");
    this.sudo = block(top, "sudo");
    binder.check(Ssh.class, ssh, "ssh");
    binder.check(Sudo.class, sudo, "sudo");
    readComponents(block(top, "components"));
  }

  YamlMap ssh() {
    return ssh;
  }

  YamlMap sudo() {
    return sudo;
  }

  /** Returns the component's block; empty if there is none. */
  YamlMap component(String name) {
    return components.getOrDefault(name, NOTHING);
  }

  /** Checks whether the component has a block, even an empty one. */
  boolean has(String name) {
    return components.containsKey(name);
  }

  /** Checks whether the component's block could not be read or is misspelt, which is reported. */
  boolean isUnreadable(String name) {
    YamlMap.Entry all = top.entry("components");
    YamlMap.Entry own = all != null && all.value() instanceof YamlMap map ? map.entry(name) : all;
    return own == null ? misspelt.contains(name) : own.value() instanceof UnreadableNode;
  }

  /**
   * Returns the place to report if a component lacks a setting: its block, or the nearest existing
   * parent.
   */
  SourceLocation placeOf(String component) {
    YamlMap.Entry all = top.entry("components");
    if (all == null) {
      return top.location();
    }
    YamlMap.Entry own = all.value() instanceof YamlMap map ? map.entry(component) : null;
    return own == null ? all.keyLocation() : own.keyLocation();
  }

  /** Returns the map at a key; empty if there is none, or if the value is not a map. */
  YamlMap block(YamlMap in, String key) {
    YamlMap.Entry entry = in.entry(key);
    @Nullable YamlMap map = entry == null ? null : binder.asMap(entry.value(), key);
    return map == null ? NOTHING : map;
  }

  /**
   * Checks whether a group has this block of settings. The hosts of a group may have different
   * roles, so not each of them needs all settings.
   */
  boolean isOfGroup(String component, YamlMap.Entry block) {
    for (YamlMap.Entry group : block(top, "groups").entries().values()) {
      YamlMap.Entry own = group.value() instanceof YamlMap map ? map.entry(component) : null;
      if (own != null && own.keyLocation().equals(block.keyLocation())) {
        return true;
      }
    }
    return false;
  }

  private void readComponents(YamlMap blocks) {
    for (Map.Entry<String, YamlMap.Entry> e : blocks.entries().entrySet()) {
      String name = e.getKey();
      ComponentSchema schema = componentSchemas.find(name);
      if (schema == null) {
        String meant = DidYouMean.suggest(name, componentSchemas.names());
        if (meant != null) {
          misspelt.add(meant);
        }
        UnknownKeys.report(
            name, e.getValue().keyLocation(), "components", componentSchemas.names(), problems);
        continue;
      }
      YamlMap block = block(blocks, name);
      binder.check(schema.settings(), block, name);
      components.put(name, withoutHostOnly(schema, block));
    }
  }

  /**
   * Rejects and removes settings that are only allowed for hosts. Otherwise, all hosts would get
   * the same id, for example.
   */
  private YamlMap withoutHostOnly(ComponentSchema schema, YamlMap block) {
    YamlMap rest = block;
    for (SettingField settingField : settingTypes.of(schema.settings()).fields()) {
      YamlMap.Entry entry = settingField.hostOnly() ? rest.entry(settingField.key()) : null;
      if (entry != null) {
        problems.error(
            entry.keyLocation(),
            schema.name() + ": " + settingField.key() + " must be set for each host",
            "set "
                + schema.name()
                + ": {"
                + settingField.key()
                + ": …} in the blocks of the hosts");
        rest = rest.without(settingField.key());
      }
    }
    return rest;
  }
}
