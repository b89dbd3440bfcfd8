package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.value.Version;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code {version}} in the archives of a component by its version, so that an upgrade
 * changes one line. An archive in a list can have a version of its own.
 */
final class ArchiveVersion {
  private static final String PLACEHOLDER = "{version}";

  private final ProblemList problems;

  ArchiveVersion(ProblemList problems) {
    this.problems = problems;
  }

  /** Returns the component's settings, after they have been merged for a host. */
  YamlMap fillIn(YamlMap settings) {
    return fillIn(settings, null, true);
  }

  /**
   * @param isComponent whether the version is read without a leading v; that of a single program is
   *     a text, and stays as written
   */
  private YamlMap fillIn(YamlMap settings, @Nullable YamlScalar outer, boolean isComponent) {
    YamlMap.Entry own = settings.entry("version");
    if (own != null && own.value() instanceof UnreadableNode) {
      return settings;
    }
    YamlScalar version =
        own != null && own.value() instanceof YamlScalar text
            ? (isComponent ? withoutPrefix(text) : text)
            : outer;
    return settings.withValues((key, value) -> {
      if (key.equals("archive") && value instanceof YamlScalar archive) {
        return fillIn(archive, version);
      }
      if (key.equals("archives") && value instanceof YamlMap one) {
        return fillIn(one, version, false);
      }
      if (key.equals("archives") && value instanceof YamlList list) {
        return new YamlList(
            list.location(),
            list.items().stream()
                .map(item -> item instanceof YamlMap map ? fillIn(map, version, false) : item)
                .toList());
      }
      return value;
    });
  }

  private static YamlScalar withoutPrefix(YamlScalar version) {
    return new YamlScalar(
        version.location(),
        Version.withoutPrefix(version.text()),
        version.kind(),
        version.isInterpolated());
  }

  private YamlScalar fillIn(YamlScalar archive, @Nullable YamlScalar version) {
    if (!archive.text().contains(PLACEHOLDER)) {
      return archive;
    }
    if (version == null) {
      problems.error(
          archive.location(),
          "archive: {version} has no value, because version is not set",
          "set version, or write the complete name");
      return archive;
    }
    return new YamlScalar(
        archive.location(),
        archive.text().replace(PLACEHOLDER, version.text()),
        archive.kind(),
        archive.isInterpolated() || version.isInterpolated());
  }
}
