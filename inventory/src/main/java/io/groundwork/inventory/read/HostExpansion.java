package io.groundwork.inventory.read;

import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.SettingsRecordType.SettingField;
import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.value.NumberRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns ranges such as {@code k[01-30]} into one block for each host, and adds the settings of the
 * host's groups to it. Everything that reads the tree afterwards sees plain hosts, whose values
 * keep their positions in the file.
 */
final class HostExpansion {
  private final ComponentSchemas componentSchemas;
  private final SettingTypes settingTypes;
  private final HostGroups groups;
  private final SettingCount settingCount;
  private final ProblemList problems;
  private final Map<String, YamlMap.Entry> hosts = new LinkedHashMap<>();
  private final Map<String, Integer> numbers = new LinkedHashMap<>();

  HostExpansion(
      ComponentSchemas componentSchemas,
      SettingTypes settingTypes,
      HostGroups groups,
      SettingCount settingCount,
      ProblemList problems) {
    this.settingCount = settingCount;
    this.componentSchemas = componentSchemas;
    this.settingTypes = settingTypes;
    this.groups = groups;
    this.problems = problems;
  }

  /**
   * Returns the plain hosts.
   *
   * @param blocks the hosts as written, of each file
   */
  YamlMap expand(List<YamlMap> blocks) {
    for (YamlMap written : blocks) {
      for (Map.Entry<String, YamlMap.Entry> e : written.entries().entrySet()) {
        NumberRange range = range(e.getKey(), e.getValue().keyLocation());
        if (range == null) {
          add(e.getKey(), e.getValue());
        } else if (range.numbers().isEmpty()) {
          SourceLocation location = e.getValue().keyLocation();
          hosts.put(e.getKey(), new YamlMap.Entry(location, new UnreadableNode(location)));
        } else {
          add(e.getKey(), range, e.getValue());
        }
      }
    }
    hosts.replaceAll((name, entry) -> complete(name, entry));
    return new YamlMap(blocks.get(0).location(), hosts);
  }

  private @Nullable NumberRange range(String name, SourceLocation location) {
    try {
      return name.indexOf('[') < 0 && name.indexOf('{') < 0 ? null : NumberRange.parse(name);
    } catch (IllegalArgumentException e) {
      problems.error(location, String.valueOf(e.getMessage()), null);
      return new NumberRange("", List.of(), "");
    }
  }

  private void add(String written, NumberRange range, YamlMap.Entry entry) {
    List<String> names = range.texts();
    RangeValues values = new RangeValues(written, names.size(), problems);
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      problems.similarHost(name);
      numbers.putIfAbsent(name, Integer.parseInt(range.numbers().get(i)));
      YamlNode block = values.ofHost(entry.value(), i);
      add(name, new YamlMap.Entry(entry.keyLocation(), block));
    }
  }

  /** Adds a host. One of two blocks may lack the address: it adds to the other one. */
  private void add(String name, YamlMap.Entry entry) {
    YamlMap.Entry first = hosts.putIfAbsent(name, entry);
    InputLimit.HOSTS.check(hosts.size(), entry.keyLocation());
    if (first == null) {
      return;
    }
    settingCount.add(first.value(), entry.keyLocation());
    if (first.value() instanceof YamlMap one && entry.value() instanceof YamlMap other) {
      if (one.entry("address") == null) {
        hosts.put(name, new YamlMap.Entry(entry.keyLocation(), HostGroups.merge(other, one)));
        return;
      }
      if (other.entry("address") == null) {
        hosts.put(name, new YamlMap.Entry(first.keyLocation(), HostGroups.merge(one, other)));
        return;
      }
    }
    problems.error(
        entry.keyLocation(),
        name + " is already defined at " + first.keyLocation(),
        "define each host once; a second block without an address can change its settings");
  }

  private YamlMap.Entry complete(String name, YamlMap.Entry entry) {
    if (!(entry.value() instanceof YamlMap block)) {
      return entry;
    }
    YamlMap whole = groups.addTo(block);
    Integer number = numbers.get(name);
    if (number != null) {
      whole = withIds(whole, number, entry.keyLocation());
    }
    settingCount.add(whole, entry.keyLocation());
    return new YamlMap.Entry(entry.keyLocation(), whole);
  }

  /** Adds the ids that are not written: they follow from the number in the host's name. */
  private YamlMap withIds(YamlMap block, int number, SourceLocation location) {
    YamlMap whole = block;
    for (YamlScalar role : HostGroups.words(block.entry("roles"))) {
      ComponentSchema schema = componentSchemas.find(role.text());
      List<SettingField> fields =
          schema == null ? List.of() : settingTypes.of(schema.settings()).fields();
      for (SettingField field : fields) {
        if (field.numberedFrom() >= 0) {
          String id = Long.toString(field.numberedFrom() + number);
          YamlScalar value = new YamlScalar(location, id, YamlScalar.Kind.TEXT, false);
          YamlMap ids = map(location, field.key(), value);
          whole = map(location, role.text(), ids).overriddenBy(whole);
        }
      }
    }
    return whole;
  }

  private static YamlMap map(SourceLocation location, String key, YamlNode value) {
    return new YamlMap(location, Map.of(key, new YamlMap.Entry(location, value)));
  }
}
