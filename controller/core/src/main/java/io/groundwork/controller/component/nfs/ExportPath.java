package io.groundwork.controller.component.nfs;

import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Says which directories can be exported. */
final class ExportPath {
  /** System directories; neither they nor anything below them may be exported. */
  private static final List<String> SYSTEM =
      List.of(
          "/bin",
          "/boot",
          "/dev",
          "/etc",
          "/lib",
          "/lib32",
          "/lib64",
          "/proc",
          "/root",
          "/run",
          "/sbin",
          "/sys",
          "/usr",
          RecordStore.FOLDER,
          "/var/lib/nfs",
          "/var/lib/dpkg",
          "/var/lib/rpm",
          "/var/log",
          "/var/run");

  /** Directories that may contain exports, but must not be exported themselves. */
  private static final List<String> PARENTS =
      List.of("/", "/tmp", "/var", "/var/cache", "/var/lib", "/var/spool", "/var/tmp");

  private ExportPath() {}

  /** Checks whether a directory can be exported although the machine itself uses it. */
  static boolean isSharedWithSystem(String path) {
    return path.matches("/(home|media|mnt|opt|srv|usr/local(/.*)?)");
  }

  /** Returns what is wrong with a path, or null. */
  static @Nullable Violation wrong(String path) {
    if (PARENTS.contains(path)) {
      return new Violation(
          path + " is a system directory and cannot be exported", "export a subdirectory instead");
    }
    for (String system : SYSTEM) {
      if (PathFileSystem.isWithin(path, system) && !isSharedWithSystem(path)) {
        return new Violation(
            path + " belongs to the system and cannot be exported",
            "use a directory such as /srv/nfs/data");
      }
    }
    Violation plain = SettingRules.directory(path.replaceAll(" (?!$)", "_"));
    return plain == null ? null : new Violation("'" + path + "' cannot be exported", plain.hint());
  }
}
