package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.facts.Facts.Mount;
import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.resource.system.FstabMounts;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.BaselineSettings.Disk;
import io.groundwork.inventory.Host;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies and checks the disks for data. */
public final class DataDisks {
  static final String FSTAB = "/etc/fstab";
  private static final String BY_UUID = "UUID=";

  private DataDisks() {}

  /** Returns the mount points of a host's disks that contain any of these paths. */
  public static List<String> mountsContaining(Host host, Collection<String> paths) {
    return mounts(host).stream()
        .filter(m -> paths.stream().anyMatch(p -> p.equals(m) || p.startsWith(m + "/")))
        .toList();
  }

  /**
   * Checks whether a path will be on a disk that is not mounted yet. The current content of the
   * path is then irrelevant.
   */
  public static boolean isNotMountedYet(Host host, Facts facts, String path) {
    return mountsContaining(host, List.of(path)).stream()
        .anyMatch(mount -> facts.mounts().stream().noneMatch(m -> m.path().equals(mount)));
  }

  private static List<String> mounts(Host host) {
    return host.has(Baseline.NAME)
        ? Baseline.settings(host).disks().stream().map(Disk::mount).toList()
        : List.of();
  }

  /**
   * Returns the UUID of a disk's file system: the one in /etc/fstab for the mount point, else one
   * derived from cluster, host and mount point. So it is the same in every run, and a formatted
   * disk is recognized after the machine was reinstalled.
   */
  static String uuid(PlanContext planContext, Host host, Disk disk) {
    String source = source(planContext.facts(host), disk);
    if (source != null && source.startsWith(BY_UUID)) {
      return source.substring(BY_UUID.length());
    }
    String name = "groundwork disk " + planContext.inventory().cluster() + " " + host.name() + " ";
    return UUID.nameUUIDFromBytes((name + disk.mount()).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  private static @Nullable String source(Facts facts, Disk disk) {
    FileFact fstab = facts.files().get(FSTAB);
    return fstab == null ? null : FstabMounts.source(fstab.content(), disk.mount());
  }

  /** Checks whether a disk can be mounted, or formatted if it is blank. */
  static void check(HostCheck check, PlanContext planContext, Host host, Disk disk) {
    Facts facts = planContext.facts(host);
    String source = source(facts, disk);
    String uuid = uuid(planContext, host, disk);
    Optional<Mount> there =
        facts.mounts().stream().filter(m -> m.path().equals(disk.mount())).findFirst();
    if (there.isPresent()) {
      mounted(check, disk, source, there.get());
    } else if (source != null && !source.startsWith(BY_UUID)) {
      check.error(
          FSTAB + " mounts " + source + " on " + disk.mount(),
          "the inventory has another disk for this directory",
          "Remove that line, or set another mount.");
    } else {
      device(check, facts, disk, source, uuid);
    }
  }

  private static void mounted(HostCheck check, Disk disk, @Nullable String source, Mount there) {
    if (source != null && source.startsWith(BY_UUID)) {
      check.pass(there.source() + " (" + source + ") is mounted on " + disk.mount());
    } else {
      check.error(
          there.source() + " is already mounted on " + disk.mount(),
          FSTAB + " does not identify it by UUID, so it may not be " + disk.device(),
          "If it is the right disk, set its UUID in " + FSTAB + ". Otherwise unmount it.");
    }
  }

  private static void device(
      HostCheck check, Facts facts, Disk disk, @Nullable String source, String uuid) {
    FileFact fact = facts.files().get(disk.device());
    BlockDevice device = fact == null ? null : BlockDevice.parse(fact.content());
    if (device == null) {
      check.error(
          disk.device() + " does not exist",
          "the disk for " + disk.mount() + " is missing, or has another name",
          "List the disks with lsblk. Names in /dev/disk/by-id never change.");
    } else if (!device.uuid().equals(uuid) && source != null) {
      check.error(
          FSTAB
              + " mounts "
              + source
              + " on "
              + disk.mount()
              + ", but "
              + disk.device()
              + " does not have this UUID",
          "the disk with the data is missing, or was replaced",
          "Reconnect the disk. To replace it with a blank one, remove the line first.");
    } else if (!device.uuid().equals(uuid) && !device.notBlankReason().isEmpty()) {
      check.error(
          disk.device() + " is not blank: " + device.notBlankReason(),
          "Groundwork never formats a disk that may contain data",
          "Set another device. If the data can be deleted, clear the disk by hand: wipefs -a, then"
              + " blkdiscard or dd.");
    } else {
      target(check, facts, disk, device.uuid().equals(uuid));
    }
  }

  private static void target(HostCheck check, Facts facts, Disk disk, boolean formatted) {
    FileFact target = facts.files().get(disk.mount());
    boolean xfs = facts.traits().fileSystems().contains("xfs") || facts.traits().hasKernelModules();
    if (target != null && target.entries().stream().anyMatch(e -> !e.equals("lost+found"))) {
      check.error(
          disk.mount() + " is not empty",
          "a disk that is mounted there would hide the existing files",
          "Move the files to another place, or set another mount.");
    } else if (!xfs) {
      check.error(
          "this kernel cannot mount xfs",
          disk.device() + " needs an xfs file system",
          "Boot a kernel that supports xfs.");
    } else {
      check.pass(
          disk.device()
              + (formatted
                  ? " already has an xfs file system that Groundwork created"
                  : " is blank; install formats it with xfs"));
    }
  }
}
