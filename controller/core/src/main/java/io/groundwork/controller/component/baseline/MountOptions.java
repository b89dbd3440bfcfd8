package io.groundwork.controller.component.baseline;

import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks and completes the mount options of the inventory. */
public final class MountOptions {
  private MountOptions() {}

  /** Returns what is wrong with options, or null. Only the host's kernel knows all their names. */
  public static @Nullable Violation wrong(List<String> options) {
    for (String option : options) {
      if (!option.matches("\\w[\\w.-]*(=[\\w.:/@+-]+)?")) {
        return new Violation(
            "'" + option + "' is not a mount option", "expected a list such as [nodev, nosuid]");
      }
      if (option.matches("noauto|bg|remount|r?bind|move|x-systemd.automount|x-groundwork.*")) {
        return new Violation(
            "the mount option " + option + " cannot be set",
            "remove it: Groundwork mounts at once and at every boot, and a failure stops no boot");
      }
    }
    return options.containsAll(List.of("ro", "rw"))
        ? new Violation("ro and rw contradict each other", "remove one of them")
        : null;
  }

  /** Returns a disk's options as in /etc/fstab; null if the inventory sets none. */
  static @Nullable String ofDisk(List<String> options) {
    List<String> all = new ArrayList<>(options);
    if (options.stream().noneMatch(each -> each.matches("(rel|strict)?atime"))) {
      all.add("noatime");
    }
    all.add("nofail");
    return options.isEmpty() ? null : String.join(",", all.stream().distinct().toList());
  }
}
