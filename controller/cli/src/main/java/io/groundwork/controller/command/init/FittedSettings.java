package io.groundwork.controller.command.init;

import io.groundwork.controller.command.init.InspectedHost.MountedVolume;
import io.groundwork.controller.command.init.InspectedHost.UnusedDisk;
import io.groundwork.controller.command.init.InspectedHost.VolumeState;
import io.groundwork.controller.component.shared.check.DataVolumes;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.tree.YamlText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the heaps, threads and data directories of one machine. */
record FittedSettings(InspectedHost host, List<String> roles) {
  private static final long GIB_IN_MIB = 1024;
  private static final long SMALLEST_HEAP_MIB = 256;

  /** More threads only compete for one disk. */
  private static final int MOST_RECOVERY_THREADS = 16;

  /** Lines in a component's block, with the reason for them. */
  record FittedSetting(String component, List<String> lines, String reason) {
    FittedSetting(String component, String line, String reason) {
      this(component, List.of(line), reason);
    }

    /** Compares without the reasons, whose figures differ a little between equal machines. */
    boolean isSameAs(FittedSetting other) {
      return component.equals(other.component) && lines.equals(other.lines);
    }

    List<String> commented() {
      return Stream.concat(Stream.of(lines.get(0) + "   # " + reason), lines.stream().skip(1))
          .toList();
    }
  }

  /**
   * @param nfsClients the addresses that may mount an export
   */
  List<FittedSetting> all(List<String> nfsClients) {
    return roles.stream().flatMap(role -> of(role, nfsClients).stream()).toList();
  }

  private List<FittedSetting> of(String role, List<String> nfsClients) {
    return switch (role) {
      case "kafka" -> broker(role);
      case "kafka-controller", "zookeeper" ->
          List.of(heap(role, roles.contains("kafka") ? 16 : 4, 2), data(role, "data_dir: ", ""));
      case "kafka-connect" -> List.of(heap(role, 8, 4));
      case "nfs" -> List.of(export(nfsClients));
      default -> List.of();
    };
  }

  private List<FittedSetting> broker(String role) {
    List<FittedSetting> all =
        new ArrayList<>(
            List.of(heap(role, 4, 6), data(role, "log_dirs: [", "]"), recoveryThreads()));
    if (host.hasSingleAddress()) {
      all.add(
          new FittedSetting(role, "bind: all", "adds localhost; the machine has no other address"));
    }
    return all;
  }

  private FittedSetting heap(String role, int divisor, int mostGib) {
    long share = Math.min((host.memory() >> 20) / divisor, mostGib * GIB_IN_MIB);
    long step = share > 2 * GIB_IN_MIB ? GIB_IN_MIB : SMALLEST_HEAP_MIB;
    long mib = Math.max(1, (share + step / 2) / step) * step;
    return new FittedSetting(
        role,
        "heap: " + (mib % GIB_IN_MIB == 0 ? mib / GIB_IN_MIB + "g" : mib + "m"),
        "1/%d of the memory (%s), from %dm to %dg"
            .formatted(divisor, Format.size(host.memory()), SMALLEST_HEAP_MIB, mostGib));
  }

  private FittedSetting recoveryThreads() {
    return new FittedSetting(
        "kafka",
        "properties: {num.recovery.threads.per.data.dir: %d}"
            .formatted(Math.min(host.cores(), MOST_RECOVERY_THREADS)),
        "one for each core, up to " + MOST_RECOVERY_THREADS + ": a faster start after a crash");
  }

  private FittedSetting data(String role, String before, String after) {
    return new FittedSetting(
        role, before + directory(role, "/var/lib/" + role) + after, whyThere(role));
  }

  private FittedSetting export(List<String> clients) {
    List<String> lines = new ArrayList<>();
    lines.add("exports:");
    lines.add(
        "  - path: " + directory("nfs", DataVolumes.directory(host.defaultVolume().path(), "nfs")));
    lines.add("    owner: \"65534\"   # all_squash makes every user of a client this one");
    lines.add("    clients:   # the firewall admits these; add addresses or networks");
    clients.forEach(client ->
        lines.add(
            "      " + YamlText.quoted(client) + ": [rw, sync, no_subtree_check, all_squash]"));
    return new FittedSetting("nfs", lines, whyThere("nfs"));
  }

  private String directory(String role, String usual) {
    MountedVolume volume = volume(role);
    return volume.equals(host.defaultVolume()) ? usual : DataVolumes.directory(volume.path(), role);
  }

  private String whyThere(String role) {
    MountedVolume volume = volume(role);
    return "%s is %s (%s free)"
        .formatted(
            volume.path(),
            isMountedFor(role, volume) ? "mounted for it" : "the largest suitable file system",
            Format.size(volume.free()));
  }

  private MountedVolume volume(String role) {
    return host.volumes().stream()
        .filter(each -> each.state() == VolumeState.USABLE && isMountedFor(role, each))
        .findFirst()
        .orElseGet(this::largest);
  }

  private static boolean isMountedFor(String role, MountedVolume volume) {
    return volume.path().equals("/var/lib/" + role);
  }

  private MountedVolume largest() {
    return largerThan(host.defaultVolume())
        .filter(each -> each.state() == VolumeState.USABLE)
        .max(Comparator.comparingLong(MountedVolume::free))
        .orElse(host.defaultVolume());
  }

  /** The margin of a tenth leaves out further mounts of the same file system. */
  private Stream<MountedVolume> largerThan(MountedVolume other) {
    return host.volumes().stream()
        .filter(each ->
            DataVolumes.isForData(each.path()) && each.free() > other.free() + other.free() / 10);
  }

  /** Returns comments about the space that is not taken. */
  List<String> offers() {
    List<String> lines = new ArrayList<>();
    largerThan(largest())
        .forEach(each ->
            lines.add(
                "# %s has %s free, but %s."
                    .formatted(each.path(), Format.size(each.free()), obstacle(each.state()))));
    for (UnusedDisk group : host.freeVolumeGroups()) {
      lines.add(
          "# The volume group %s has %s unused. lvextend -r adds that to a file system."
              .formatted(group.device(), Format.size(group.size())));
    }
    List<UnusedDisk> disks = host.blankDisks();
    if (!disks.isEmpty()) {
      lines.add(
          "# Blank disks. To have them formatted, uncomment this, and set data directories below the mounts:");
      lines.addAll(List.of("# baseline:", "#   disks:"));
    }
    int number = 1;
    for (UnusedDisk disk : disks) {
      lines.add(
          "#     - {device: %s, mount: /srv/disk%d}   # %s"
              .formatted(
                  YamlText.quotedIfNeeded(disk.device()), number++, Format.size(disk.size())));
    }
    return lines;
  }

  private static String obstacle(VolumeState state) {
    return switch (state) {
      case READ_ONLY -> "is read-only";
      case TEMPORARY -> "/etc/fstab does not mount it at boot, or it is a cloud's scratch disk";
      case CLOSED -> "its permissions keep a service's user out (chmod o+x)";
      case USABLE -> throw new IllegalArgumentException("a usable file system is taken");
    };
  }
}
