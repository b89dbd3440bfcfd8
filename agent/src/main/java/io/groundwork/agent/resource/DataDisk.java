package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.BlockDevices.BlockDevice;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.system.CheckedCommand;
import io.groundwork.agent.resource.system.FstabMounts;
import io.groundwork.agent.resource.system.Systemctl;
import io.groundwork.agent.resource.takeover.DataOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A disk for data. A blank device is formatted and mounted by its UUID, now and at every boot (by a
 * line in /etc/fstab). If the disk is missing, the system still boots, but services that need it do
 * not start. A device with any content is never formatted. The UUID is chosen before formatting, so
 * that the next run recognizes a file system that a killed run has made.
 *
 * @param device a path such as /dev/vdb
 * @param path the mount point
 * @param uuid UUID of the file system
 * @param type xfs or ext4
 * @param options null to keep those in /etc/fstab; a new line then gets noatime
 */
public record DataDisk(
    String device, String path, String uuid, String type, @Nullable String options)
    implements Resource {
  static final String FSTAB = "/etc/fstab";
  private static final int MOST = 4 << 20;

  /** Returns the package with mkfs for a type. It has the same name in all distributions. */
  public static String tools(String type) {
    return type.equals("xfs") ? "xfsprogs" : "e2fsprogs";
  }

  @Override
  public String id() {
    return "disk " + path;
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofPaths(List.of(path, device), List.of("/etc/fstab"));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    String fstab = fstab(node);
    String source = FstabMounts.source(fstab, path);
    String wanted = "UUID=" + uuid;
    if (source != null && !source.equals(wanted)) {
      throw new IOException(
          FSTAB + " mounts " + source + " on " + path + "; remove that line, or set another path");
    }
    BlockDevice disk = find(node);
    Drift.Collector drift = new Drift.Collector();
    if (disk == null) {
      requireBlank(node, source);
      drift.add(Difference.described("file system", "none on %s", type + " %2$s", device, uuid));
    }
    boolean mounted = disk != null && disk.mounts().contains(path);
    if (!mounted) {
      requireEmpty(node, path);
    }
    return new DiskMount(path, options)
        .compareOptions(node, drift)
        .compare("fstab", source == null ? "" : source, wanted)
        .compare("mounted", mounted ? path : "", path)
        .drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    // Observe again immediately before formatting, since this check alone protects existing data.
    Drift now = observe(node);
    if (now.has("file system")) {
      CheckedCommand.run(
          node,
          type.equals("xfs")
              ? List.of("mkfs.xfs", "-q", "-m", "uuid=" + uuid, device)
              : List.of("mkfs.ext4", "-q", "-F", "-U", uuid, device));
    }
    String source = "UUID=" + uuid;
    // A kept disk may have another type than the inventory names.
    String mountType = now.has("file system") ? type : "auto";
    String fstab =
        now.has("fstab")
            ? FstabMounts.with(fstab(node), source, path, mountType, FstabMounts.OPTIONS)
            : fstab(node);
    new DiskMount(path, options).apply(node, now, source, fstab);
    if (now.has("mounted")) {
      // Kafka and kubeadm refuse a data directory that has it. fsck creates it when it needs it.
      if (type.equals("ext4") && node.isDirectory(path + "/lost+found")) {
        CheckedCommand.run(
            node, List.of("rmdir", "--ignore-fail-on-non-empty", path + "/lost+found"));
      }
      SeLinuxLabels.restore(node, path);
    }
  }

  static void makeMountPoint(Node node, String path) throws IOException {
    if (node.stat(path) == null) {
      ParentDirectories.make(node, path);
      node.makeDirectory(path, 0, 0, 0755);
    }
  }

  static void writeFstab(Node node, String text) throws IOException {
    if (text.equals(fstab(node))) {
      return;
    }
    PathStatus seen = node.stat(FSTAB);
    int mode = seen == null ? 0644 : seen.mode();
    node.write(FSTAB, text.getBytes(StandardCharsets.UTF_8), 0, 0, mode);
    Systemctl.reload(node);
  }

  /**
   * Finds the device with the UUID: either the named one, or another one if device names have
   * changed.
   */
  private @Nullable BlockDevice find(NodeView node) throws IOException {
    BlockDevice named = node.blockDevice(device);
    if (named != null && named.uuid().equals(uuid)) {
      return named;
    }
    String link = "/dev/disk/by-uuid/" + uuid;
    return node.stat(link) == null ? null : node.blockDevice(link);
  }

  private void requireBlank(NodeView node, @Nullable String source) throws IOException {
    BlockDevice named = node.blockDevice(device);
    if (named == null) {
      throw new IOException(device + " does not exist on this machine");
    }
    if (source != null) {
      throw new IOException(
          FSTAB
              + " mounts "
              + source
              + " on "
              + path
              + ", but no disk of this machine has this UUID; if it was replaced by a blank disk,"
              + " remove that line");
    }
    if (!named.notBlankReason().isEmpty()) {
      throw new IOException(
          device
              + " is not blank: "
              + named.describe()
              + "; Groundwork never formats a device that may contain data. "
              + named.advice(path));
    }
  }

  /** Fails if the mount point is not empty, since the mount would hide its content. */
  static void requireEmpty(NodeView node, String path) throws IOException {
    PathStatus seen = node.stat(path);
    if (seen == null) {
      return;
    }
    if (!seen.isDirectory()) {
      throw new IOException(ResourceErrors.describeConflict(node, path, seen, "a directory"));
    }
    if (!DataOwner.isEmpty(node, path)) {
      throw new IOException(
          path + " is not empty, and a mount there would hide its files; move them away");
    }
  }

  static String fstab(NodeView node) throws IOException {
    return node.textIfPresent(FSTAB, MOST);
  }

  /** Restores SELinux labels according to the policy of the node. */
  private static final class SeLinuxLabels {

    private SeLinuxLabels() {}

    /**
     * Restores the labels of a tree if the kernel has SELinux. systemd cannot run a program with a
     * wrong label (203/EXEC), and a new file system has no labels at all.
     */
    static void restore(Node node, String path) throws IOException {
      if (node.stat("/sys/fs/selinux/enforce") == null
          || (node.stat("/usr/sbin/restorecon") == null && node.stat("/sbin/restorecon") == null)) {
        return;
      }
      CheckedCommand.run(node, List.of("restorecon", "-R", path));
    }
  }
}
