package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.facts.Facts.Mount;
import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.system.FstabMounts;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.BaselineSettings.Disk;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies and checks the disks for data. */
public final class DataDisks {
  static final String FSTAB = "/etc/fstab";
  private static final String BY_UUID = "UUID=";
  private static final BlockDevice UNKNOWN = new BlockDevice("", "its state is unknown", List.of());

  private DataDisks() {}

  /** Returns the mount points of a host's disks that contain any of these paths. */
  public static List<String> mountsContaining(Host host, Collection<String> paths) {
    return mountPoints(host).stream()
        .filter(m -> paths.stream().anyMatch(p -> PathFileSystem.isWithin(p, m)))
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

  /** Returns the disks with a file system that are not mounted, except those below a blank one. */
  static List<Disk> awaited(PlanContext planContext, Host host) {
    Facts facts = planContext.facts(host);
    List<Disk> awaited = new ArrayList<>();
    List<String> blank = new ArrayList<>();
    for (Disk disk : of(host)) {
      if (mountedOn(facts, disk).isPresent()) {
        continue;
      }
      BlockDevice device = disk.device() == null ? null : device(facts, disk);
      boolean exists =
          disk.device() == null
              || (device != null && device.uuid().equals(uuid(planContext, host, disk)));
      if (exists
          && blank.stream().noneMatch(mount -> PathFileSystem.isWithin(disk.mount(), mount))) {
        awaited.add(disk);
      } else {
        blank.add(disk.mount());
      }
    }
    return awaited;
  }

  /** Returns a host's disks in the order in which they are mounted: outer directories first. */
  static List<Disk> of(Host host) {
    return host.has(Baseline.NAME)
        ? Baseline.settings(host).disks().stream()
            .sorted(Comparator.comparingLong(d -> d.mount().chars().filter(c -> c == '/').count()))
            .toList()
        : List.of();
  }

  static Resource resource(PlanContext planContext, Host host, Disk disk) {
    String options = MountOptions.ofDisk(disk.options());
    return disk.device() == null
        ? new ExistingDisk(disk.source(), disk.mount(), FstabMounts.OPTIONS, options)
        : new DataDisk(
            disk.source(), disk.mount(), uuid(planContext, host, disk), disk.type(), options);
  }

  /** Returns where the inventory mounts disks on a host. */
  public static List<String> mountPoints(Host host) {
    return host.has(Baseline.NAME)
        ? Baseline.settings(host).disks().stream().map(Disk::mount).toList()
        : List.of();
  }

  private static Optional<Mount> mountedOn(Facts facts, Disk disk) {
    return facts.mounts().stream().filter(m -> m.path().equals(disk.mount())).findFirst();
  }

  private static @Nullable BlockDevice device(Facts facts, Disk disk) {
    return facts
        .find(new FactRequest.DeviceState(disk.source()))
        .map(found -> Objects.requireNonNullElse(found.device(), UNKNOWN))
        .orElse(null);
  }

  /**
   * Returns the UUID of a disk's file system: the one in /etc/fstab for the mount point, else one
   * derived from cluster, host and mount point. So it is the same in every run, and a formatted
   * disk is recognized after the machine was reinstalled.
   */
  private static String uuid(PlanContext planContext, Host host, Disk disk) {
    String source = source(planContext.facts(host), disk);
    if (source != null && source.startsWith(BY_UUID)) {
      return source.substring(BY_UUID.length());
    }
    String name = "groundwork disk " + planContext.inventory().cluster() + " " + host.name() + " ";
    return UUID.nameUUIDFromBytes((name + disk.mount()).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  private static @Nullable String source(Facts facts, Disk disk) {
    return FstabMounts.source(fstab(facts), disk.mount());
  }

  private static String fstab(Facts facts) {
    return facts.text(new WholeFile(FSTAB)).orElse("");
  }

  /** Checks whether a disk can be mounted, or formatted if it is blank. */
  static void check(HostCheck check, PlanContext planContext, Host host, Disk disk) {
    Facts facts = planContext.facts(host);
    if (disk.device() == null) {
      existing(check, facts, disk);
      return;
    }
    String source = source(facts, disk);
    String uuid = uuid(planContext, host, disk);
    Optional<Mount> there = mountedOn(facts, disk);
    if (there.isPresent()) {
      mounted(check, disk, source, there.get());
    } else if (source != null && !source.startsWith(BY_UUID)) {
      check.error(
          FSTAB + " mounts " + source + " on " + disk.mount(),
          "the inventory has another disk for this directory",
          "If that disk has the data, replace device by its uuid (see lsblk -f). Otherwise remove that line, or set another mount.");
    } else {
      device(check, facts, disk, source, uuid);
    }
  }

  private static void existing(HostCheck check, Facts facts, Disk disk) {
    DiskContent found;
    try {
      found =
          new ExistingDisk(disk.source(), disk.mount(), FstabMounts.OPTIONS, null)
              .find(facts.diskContents(), fstab(facts));
    } catch (ExistingDisk.Obstacle obstacle) {
      check.error(obstacle.what, obstacle.why, obstacle.next);
      return;
    }
    Optional<Mount> there = mountedOn(facts, disk);
    if (found.mounts().contains(disk.mount())) {
      check.pass(found.device() + " (" + disk.source() + ") is mounted on " + disk.mount());
    } else if (there.isPresent()) {
      check.error(
          there.get().source() + " is already mounted on " + disk.mount(),
          "the inventory has " + disk.source() + " for this directory",
          "Correct the inventory, or unmount it.");
    } else if (requireEmpty(check, facts, disk)) {
      check.pass("install mounts " + found.describe() + " on " + disk.mount() + ", with its data");
    }
  }

  private static boolean requireEmpty(HostCheck check, Facts facts, Disk disk) {
    FileFact target = facts.file(disk.mount());
    if (target != null && target.hasEntries()) {
      check.error(
          disk.mount() + " is not empty",
          "a disk that is mounted there would hide the existing files",
          "Move the files to another place, or set another mount.");
      return false;
    }
    return true;
  }

  private static void mounted(HostCheck check, Disk disk, @Nullable String source, Mount there) {
    if (source != null && source.startsWith(BY_UUID)) {
      check.pass(there.source() + " (" + source + ") is mounted on " + disk.mount());
    } else {
      check.error(
          there.source() + " is already mounted on " + disk.mount(),
          FSTAB + " does not identify it by UUID, so it may not be " + disk.source(),
          "If it is the right disk, replace device by its uuid (see lsblk -f). Otherwise unmount it.");
    }
  }

  private static void device(
      HostCheck check, Facts facts, Disk disk, @Nullable String source, String uuid) {
    BlockDevice device = device(facts, disk);
    if (device == null) {
      check.error(
          disk.source() + " does not exist",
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
              + disk.source()
              + " does not have this UUID",
          "the disk with the data is missing, or was replaced",
          device.notBlankReason().isEmpty()
              ? "Reconnect the disk. To replace it with a blank one, remove the line first."
              : "Reconnect the disk, or remove the line to use this one, which is not blank: "
                  + device.describe()
                  + ". "
                  + device.advice(disk.mount()));
    } else if (!device.uuid().equals(uuid) && !device.notBlankReason().isEmpty()) {
      check.error(
          disk.source() + " is not blank: " + device.describe(),
          "Groundwork never formats a disk that may contain data",
          device.advice(disk.mount()));
    } else if (requireEmpty(check, facts, disk)) {
      target(check, facts, disk, device.uuid().equals(uuid));
    }
  }

  private static void target(HostCheck check, Facts facts, Disk disk, boolean formatted) {
    if (!facts.traits().fileSystems().contains(disk.type()) && !facts.traits().hasKernelModules()) {
      check.error(
          "this kernel cannot mount " + disk.type(),
          disk.source() + " needs an " + disk.type() + " file system",
          "Boot a kernel that supports " + disk.type() + ".");
    } else {
      check.pass(
          disk.source()
              + (formatted
                  ? " already has a file system that Groundwork created"
                  : " is blank; install formats it with " + disk.type()));
    }
  }
}
