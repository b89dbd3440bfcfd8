package io.groundwork.agent.resource.packages;

import java.util.regex.Pattern;

/** Compares package versions with versions in the inventory. */
public final class PackageVersion {
  /** What may follow the upstream version: a revision, or an addition of the distribution. */
  private static final Pattern REST = Pattern.compile("(?!~(?:alpha|beta|rc|pre))[-~+].*");

  private static final Pattern EPOCH = Pattern.compile("^\\d+:");

  private PackageVersion() {}

  /**
   * Returns whether the version of a package matches the wanted one: either the text or the
   * upstream version is the same. 1.29.6 matches 1.29.6-1.1 and 5:1.29.6~3-0, but not 1.29.60 or
   * 1.29.6~rc1.
   *
   * @param wanted empty for any version
   */
  public static boolean matches(String version, String wanted) {
    if (wanted.isEmpty() || version.equals(wanted)) {
      return true;
    }
    String plain = EPOCH.matcher(version).replaceFirst("");
    return plain.startsWith(wanted)
        && (plain.length() == wanted.length()
            || REST.matcher(plain.substring(wanted.length())).matches());
  }
}
