package io.groundwork.controller.component.jdk;

import io.groundwork.inventory.value.Version;
import java.util.regex.Pattern;

/**
 * The name of a system's package of Java. It must contain the feature release, which is so known
 * before the package is installed, and stays the same when the system is upgraded.
 */
record JavaPackage(String name) {
  private static final Pattern NAME =
      Pattern.compile("[a-z][a-z-]*(1\\.[678]|[6-9]|[1-9][0-9])(\\.0)?(-[a-z0-9+-]*[a-z0-9])?");

  boolean isValid() {
    return NAME.matcher(name).matches();
  }

  /** Returns the feature release. The name must be valid. */
  Version release() {
    return Version.parse(NAME.matcher(name).replaceFirst("$1"));
  }
}
