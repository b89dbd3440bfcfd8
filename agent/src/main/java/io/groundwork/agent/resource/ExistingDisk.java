package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.FstabMounts;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file system that exists already, mounted now and at every boot. It may lie on a disk, a
 * partition, a logical volume or an array. Nothing here formats it or changes its files. A line in
 * /etc/fstab that mounts it there under another name stays as it is.
 *
 * @param source UUID=... or LABEL=...
 * @param path the mount point
 * @param options for a new line in /etc/fstab
 * @param required options that replace those of any line; null for none
 */
public record ExistingDisk(String source, String path, String options, @Nullable String required)
    implements Resource {
  /** Says why the file system cannot be mounted. */
  public static final class Obstacle extends IOException {
    private static final long serialVersionUID = 1L;

    public final String what;
    public final String why;
    public final String next;

    Obstacle(String what, String why, String next) {
      super(what + ": " + why + ". " + next);
      this.what = what;
      this.why = why;
      this.next = next;
    }
  }

  @Override
  public String id() {
    return "disk " + path;
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofPaths(List.of(path), List.of(DataDisk.FSTAB));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    DiskContent found = find(node.diskContents(), DataDisk.fstab(node));
    boolean mounted = found.mounts().contains(path);
    if (!mounted) {
      DataDisk.requireEmpty(node, path);
    }
    return new DiskMount(path, required)
        .compareOptions(node, new Drift.Collector())
        .compare("fstab", found.bootMounts().contains(path) ? source : "", source)
        .compare("mounted", mounted ? path : "", path)
        .drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    DiskContent found = find(node.diskContents(), DataDisk.fstab(node));
    String name = source.startsWith("UUID=") ? "UUID=" + found.uuid() : source;
    String fstab =
        drift.has("fstab")
            ? FstabMounts.with(DataDisk.fstab(node), name, path, found.type(), options)
            : DataDisk.fstab(node);
    new DiskMount(path, required).apply(node, drift, found.device(), fstab);
  }

  /**
   * Returns the file system, if it can be mounted on the path or is mounted there.
   *
   * @param all what the disks of the node hold
   * @param fstab the text of /etc/fstab
   */
  public DiskContent find(List<DiskContent> all, String fstab) throws Obstacle {
    DiskContent found = only(all);
    for (DiskContent other : all) {
      if (other.mounts().contains(path) && !other.equals(found)) {
        throw new Obstacle(
            other.device() + " is already mounted on " + path,
            "the inventory has " + source + " for this directory, which is on " + found.device(),
            "Correct the inventory, or unmount it.");
      }
    }
    String listed = FstabMounts.source(fstab, path);
    if (listed != null && !found.bootMounts().contains(path)) {
      throw new Obstacle(
          DataDisk.FSTAB + " mounts " + listed + " on " + path,
          "the inventory has another disk for this directory",
          "Remove that line, or set another mount.");
    }
    List<String> places =
        Stream.concat(found.mounts().stream(), found.bootMounts().stream()).toList();
    if (!places.isEmpty() && !places.contains(path)) {
      throw new Obstacle(
          source + " is mounted on " + places.get(0) + (found.mounts().isEmpty() ? " at boot" : ""),
          "its files would appear in two places",
          "Set this directory as its mount. Or unmount it, and remove its line from /etc/fstab.");
    }
    return found;
  }

  private DiskContent only(List<DiskContent> all) throws Obstacle {
    List<DiskContent> named = all.stream().filter(this::isNamed).toList();
    if (named.isEmpty()) {
      throw missing(all.stream().filter(DiskContent::mayHideData).toList());
    }
    // A snapshot or a copy that appears beside the mounted file system changes nothing now.
    List<DiskContent> mounted = named.stream().filter(one -> one.mounts().contains(path)).toList();
    if (named.size() > 1 && mounted.size() != 1) {
      throw new Obstacle(
          "several file systems have " + source + ": " + describe(named),
          "Groundwork cannot tell which has the data",
          "Detach the copy, or give it another UUID and label.");
    }
    DiskContent found = mounted.isEmpty() ? named.get(0) : mounted.get(0);
    if (!found.isMountable()) {
      throw new Obstacle(
          source + " is " + found.describe(),
          "that is no file system for data",
          (found.mayHideData() ? found.howToOpen() + " " : "")
              + "Name a file system that lsblk -f shows.");
    }
    return found;
  }

  /** Checks whether this is the file system to mount. */
  public boolean isNamed(DiskContent content) {
    return source.equalsIgnoreCase("UUID=" + content.uuid())
        || source.equals("LABEL=" + content.label());
  }

  private Obstacle missing(List<DiskContent> unused) {
    return new Obstacle(
        "no file system has " + source,
        "the disk for "
            + path
            + " is missing or not active"
            + (unused.isEmpty() ? "" : "; not mounted are " + describe(unused)),
        unused.stream()
                .filter(one -> !one.isMountable())
                .map(one -> one.howToOpen() + " ")
                .collect(Collectors.joining())
            + "Reconnect a missing disk, or correct the inventory: lsblk -f lists UUIDs and labels.");
  }

  private static String describe(List<DiskContent> contents) {
    return contents.stream().map(DiskContent::describe).collect(Collectors.joining(", "));
  }
}
