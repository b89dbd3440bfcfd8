package io.groundwork.controller.component.nfs;

import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.baseline.MountOptions;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates baseline.mounts against the exports and the other directories of the inventory. */
final class MountValidation {
  private MountValidation() {}

  static void check(Inventory inventory, Problems problems) {
    new SettingProblems(inventory, problems, Baseline.NAME)
        .check(host -> first(LastingMount.of(inventory, host)), "mounts");
  }

  private static @Nullable Violation first(List<LastingMount> mounts) {
    return mounts.stream()
        .flatMap(m -> Stream.of(source(m), path(m), MountOptions.wrong(m.setting().options())))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static @Nullable Violation source(LastingMount mount) {
    String from = mount.setting().from();
    if (!from.matches("(\\w[\\w.-]*|\\[[\\p{XDigit}:.]+]):/[^\\p{Cntrl}\\\\]*")) {
      return new Violation(
          "'" + from + "' is not a directory of a server",
          "expected SERVER:/PATH, such as storage1:/srv/team or [fd00::5]:/srv/team");
    }
    Host named = mount.inventory().hosts().get(mount.serverName());
    return named == null || named.name().equals(named.address()) || mount.server().isPresent()
        ? null
        : new Violation(
            named.name() + " does not export " + mount.remotePath(),
            "add it to nfs.exports; for an export made by hand, name the server by its address");
  }

  private static @Nullable Violation path(LastingMount mount) {
    String path = mount.path();
    Host host = mount.client();
    if (SettingRules.directory(path) != null || ExportPath.wrong(path) != null) {
      return new Violation(
          "nothing can be mounted on '" + path + "'", "expected a directory such as /mnt/team");
    }
    if (path.equals("/opt") && !host.roles().stream().allMatch(NfsHosts.NAME::equals)) {
      return new Violation(
          "the mount on /opt would cover the programs of the host's roles",
          "mount it on a directory such as /opt/shared");
    }
    List<String> others = new ArrayList<>(DataDisks.mountPoints(host));
    LastingMount.of(mount.inventory(), host).forEach(each -> others.add(each.path()));
    others.remove(path);
    Components.of(mount.inventory()).stream()
        .filter(each -> host.has(each.schema().name()))
        .forEach(
            each -> others.addAll(each.requirements(mount.inventory(), host).dataDirectories()));
    others.removeIf(other -> !PathFileSystem.isWithin(other, path));
    return others.isEmpty()
        ? null
        : new Violation(
            "the mount on " + path + " would cover " + others.get(0),
            "data directories, exports, disks and other mounts cannot lie on NFS");
  }
}
