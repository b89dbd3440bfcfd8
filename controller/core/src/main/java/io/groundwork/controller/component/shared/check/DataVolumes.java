package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.facts.Facts;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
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

  private static final Set<String> SYSTEM = Set.of("/", "/var", "/var/lib");
  private static final Set<String> LOCAL = Set.of("xfs", "ext3", "ext4", "btrfs", "zfs");
  private static final int MUCH_LARGER = 3;

  private DataVolumes() {}

  /** Checks whether a mount point is meant for no other purpose, and has a plain name. */
  public static boolean isForData(String mountPoint) {
    return mountPoint.matches("/[\\w./-]*") && !RESERVED.matcher(mountPoint).matches();
  }

  /** Returns a component's directory on a mount. The suffix keeps it apart from a user's home. */
  public static String directory(String mountPoint, String component) {
    return (mountPoint.equals("/") ? "/srv" : mountPoint) + "/" + component + "-data";
  }

  /** Returns a file system with much more room, if a path lies on a system volume. */
  public static Optional<Facts.Mount> muchLarger(Facts facts, String path) {
    return PathFileSystem.findMount(facts, path)
        .filter(own -> SYSTEM.contains(own.path()) && own.size() > 0)
        .flatMap(own ->
            facts.mounts().stream()
                .filter(each -> LOCAL.contains(each.type()) && !each.options().contains("ro"))
                .filter(each -> isForData(each.path()) && each.free() > MUCH_LARGER * own.size())
                .max(Comparator.comparingLong(Facts.Mount::free)));
  }
}
