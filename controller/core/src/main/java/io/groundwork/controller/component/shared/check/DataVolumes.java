package io.groundwork.controller.component.shared.check;

import java.util.regex.Pattern;

/** Knows which mounted file systems can take the data of a service. */
public final class DataVolumes {
  /**
   * Mounts of the system, of one user or of another program, and those that are emptied or
   * unplugged.
   */
  private static final Pattern RESERVED =
      Pattern.compile(
          "/(boot|dev|efi|etc|media|proc|root|run|snap|sys|sysroot|tmp|usr)(/.*)?|/home/.+|.*/\\..*"
              + "|/var/(cache|crash|log|snap|spool|tmp)(/.*)?|/var/lib/(?!kafka|zookeeper).+");

  private DataVolumes() {}

  /** Checks whether a mount point is meant for no other purpose, and has a plain name. */
  public static boolean isForData(String mountPoint) {
    return mountPoint.matches("/[\\w./-]*") && !RESERVED.matcher(mountPoint).matches();
  }

  /** Returns a component's directory on a mount. The suffix keeps it apart from a user's home. */
  public static String directory(String mountPoint, String component) {
    return (mountPoint.equals("/") ? "/srv" : mountPoint) + "/" + component + "-data";
  }
}
