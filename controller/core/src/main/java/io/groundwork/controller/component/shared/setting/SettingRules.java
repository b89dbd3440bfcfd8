package io.groundwork.controller.component.shared.setting;

import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates settings that several components have. Each method returns the problem, or null. */
public final class SettingRules {

  private static final Pattern DIRECTORY = Pattern.compile("(/[A-Za-z0-9._@+-]+)+");

  private SettingRules() {}

  /** Requires an absolute, normalized path that needs no quoting. */
  public static @Nullable Violation directory(String path) {
    boolean plain =
        DIRECTORY.matcher(path).matches() && Path.of(path).normalize().toString().equals(path);
    return plain
        ? null
        : new Violation(
            "'" + path + "' is not a valid directory",
            "expected an absolute path of letters, digits and . _ @ + -, without '..'");
  }

  /** Requires a heap of at least {@code atLeast} bytes. */
  public static @Nullable Violation heap(Heap heap, long atLeast) {
    return heap.bytes() >= atLeast
        ? null
        : new Violation(
            "heap " + heap + " is too small", "expected at least " + (atLeast >> 20) + "m");
  }

  /**
   * Requires a supported release line: the major version, and a minor version between the bounds.
   */
  public static @Nullable Violation version(
      Version version, int major, int from, int to, String more) {
    boolean known =
        version.number(0) == major && version.number(1) >= from && version.number(1) <= to;
    return known
        ? null
        : new Violation(
            "version " + version + " is not supported" + more,
            "expected a version from " + major + "." + from + " to " + major + "." + to);
  }

  /** Requires the three numbers of a release, which the name of its tarball has. */
  public static @Nullable Violation release(Version version) {
    return version.isComplete()
        ? null
        : new Violation(
            "version " + version + " lacks its last number",
            "write it as in the name of the tarball, such as "
                + version.number(0)
                + "."
                + version.number(1)
                + ".0");
  }

  /** Requires at most one digest. The reader of the inventory checks their digits. */
  public static @Nullable Violation digests(@Nullable String sha512, @Nullable String sha256) {
    return sha512 != null && sha256 != null
        ? new Violation("both sha512 and sha256 are set", "set only one of them")
        : null;
  }

  /**
   * Rejects properties that Groundwork manages itself.
   *
   * @param ours reasons by property name, or by prefix if the name ends in '*'
   */
  public static @Nullable Violation property(String name, Map<String, String> ours) {
    String why = ours.get(name);
    for (Map.Entry<String, String> one : ours.entrySet()) {
      String key = one.getKey();
      if (why == null && key.endsWith("*") && name.startsWith(key.substring(0, key.length() - 1))) {
        why = one.getValue();
      }
    }
    return why == null ? null : new Violation("'" + name + "' cannot be set as a property", why);
  }

  /** Returns the first number that occurs twice, or null. */
  public static @Nullable Integer firstDuplicate(Collection<Integer> numbers) {
    Set<Integer> seen = new HashSet<>();
    for (Integer number : List.copyOf(numbers)) {
      if (!seen.add(number)) {
        return number;
      }
    }
    return null;
  }
}
