package io.groundwork.controller.component.baseline;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.packages.RepositorySetting;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Cidr;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Settings of the machines themselves. What is not set is not changed. */
public record BaselineSettings(
    @Setting(
            doc =
                "leave: no change; open: if firewalld runs, open the ports that the roles need;"
                    + " off: stop and disable firewalld.",
            value = "leave")
        @OnChange(
            value = NO_RESTART,
            note = "Rules are added and removed; a change that locks you out is reverted.",
            see = "docs/guides/baseline.md#open-the-firewall")
        Firewall firewall,
    @Setting(
            doc = "Addresses and networks of clients outside the cluster, for firewall: open.",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "Rules are added and removed; a change that locks you out is reverted.",
            see = "docs/guides/baseline.md#open-the-firewall")
        List<Cidr> clients,
    @Setting(
            doc =
                "Addresses and networks that read the metrics, for firewall: open. Only they get the"
                    + " metrics' ports. Without any, clients do.",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "Rules are added and removed; a change that locks you out is reverted.",
            see = "docs/guides/baseline.md#open-the-firewall")
        List<Cidr> monitors,
    @Setting(
            doc = "leave: no change; enforcing or permissive: set now and at every boot.",
            value = "leave")
        @OnChange(
            value = NO_RESTART,
            note = "Applied at once. Set back to leave: the machine keeps its state.",
            see = "docs/guides/baseline.md")
        SeLinux selinux,
    @Setting(
            doc = "leave: no change; chrony: install and start chrony, and compare all clocks.",
            value = "leave")
        @OnChange(
            value = DEPENDS,
            note =
                "chrony is installed and started. Set back to leave: the machine keeps its state.",
            see = "docs/guides/baseline.md#time-servers")
        Time time,
    @Setting(
            doc = "Time servers for time: chrony, by name or address. Default: the distribution's.",
            value = "[]")
        @OnChange(value = RESTART, of = "chrony", see = "docs/guides/baseline.md#time-servers")
        List<String> timeServers,
    @Setting(doc = "Kernel settings by name, for example {vm.swappiness: 1}.", value = "{}")
        @OnChange(
            value = NO_RESTART,
            note = "Applied at once. A removed one stays in force until you delete its file.",
            see = "docs/reference/nodes.md#files-for-baseline")
        Map<String, String> sysctl,
    @Setting(doc = "Transparent huge pages: leave, always, madvise or never.", value = "leave")
        @OnChange(
            value = NO_RESTART,
            note = "Applied at once. Set back to leave: the machine keeps its state.",
            see = "docs/guides/baseline.md")
        HugePages transparentHugepage,
    @Setting(
            doc = "Limits for logins by item of limits.conf, for example {nofile: 100000}.",
            value = "{}")
        @OnChange(
            value = NO_RESTART,
            note = "If you remove them all, they stay in force until you delete their file.",
            see = "docs/reference/nodes.md#files-for-baseline")
        Map<String, String> limits,
    @Setting(doc = "Data disks to mount; blank ones are formatted.", value = "[]")
        @OnChange(
            value = NO_RESTART,
            note =
                "Added, on an empty directory: a blank device is formatted, a uuid or label is only mounted. Removed: it stays mounted.",
            see = "docs/guides/baseline.md#put-kafkas-data-on-its-own-disk")
        List<Disk> disks,
    @Setting(doc = "Lasting NFS mounts. For --only, they belong to nfs.", value = "[]")
        @OnChange(value = NO_RESTART, note = "Changed: mounted again. Removed: unmounted.")
        List<MountSetting> mounts,
    @Setting(doc = "Additional package repositories.", value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "Applied at once.",
            see = "docs/guides/baseline.md#install-from-your-own-mirror")
        List<RepositorySetting> repositories,
    @Setting(doc = "Proxy for archives with download: hosts, as http://[USER:PASSWORD@]HOST:PORT.")
        @OnChange(value = NO_RESTART, see = "docs/guides/downloads.md#proxy-and-cas")
        @Nullable String proxy,
    @Setting(doc = "Proxy for the host's packages, keys, archives and images, with its exceptions.")
        @OnChange(
            value = DEPENDS,
            note = "containerd restarts; pods go on.",
            see = "docs/guides/proxy.md")
        @Nullable InternetAccess internet,
    @Setting(doc = "Further packages, by their names in the host's distribution.", value = "[]")
        @OnChange(value = NO_RESTART, note = "Installed. A removed one stays.")
        List<String> packages,
    @Setting(doc = "Kernel modules to load now and at every boot.", value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "Loaded. A removed one stays until you delete its file in /etc/modules-load.d.")
        List<String> modules,
    @Setting(
            doc =
                "First name of the host's own line in /etc/hosts, which hostname -f prints. Default: unchanged.")
        @OnChange(
            value = NO_RESTART,
            note = "Applied at once to /etc/hosts. Removed: the name stays.")
        @Nullable String canonicalName) {

  /** Returns the addresses and networks outside the cluster that may connect to a port. */
  public List<String> sources(RequiredPort port) {
    List<Cidr> listed =
        switch (port.outsiders()) {
          case NONE -> List.of();
          case CLIENTS -> clients;
          case MONITORS -> monitors.isEmpty() ? clients : monitors;
        };
    return listed.stream().map(Cidr::text).toList();
  }

  /** How to handle the firewall. */
  public enum Firewall {
    LEAVE,
    OPEN,
    OFF
  }

  /** How to handle SELinux. */
  public enum SeLinux {
    LEAVE,
    ENFORCING,
    PERMISSIVE
  }

  /** Which service synchronizes the clock. */
  public enum Time {
    LEAVE,
    CHRONY
  }

  /** How to handle transparent huge pages. */
  public enum HugePages {
    LEAVE,
    ALWAYS,
    MADVISE,
    NEVER
  }

  /** File systems that a disk can be formatted with. */
  public enum FileSystem {
    XFS,
    EXT4
  }

  /** A directory of an NFS server, and where the host mounts it. */
  public record MountSetting(
      @Setting(doc = "SERVER:/PATH, with a host of the inventory or any server.", required = true)
          String from,
      @Setting(
              doc = "Mount point; empty, or created if it is missing.",
              required = true,
              directory = true)
          String path,
      @Setting(doc = "Options as in nfs(5), such as ro or vers=4.1.", value = "[]")
          List<String> options) {}

  /** A disk for data. It has one of device, uuid and label. */
  public record Disk(
      @Setting(doc = "Blank device to format, preferably by its stable name in /dev/disk/by-id.")
          @OnChange(
              value = NO_RESTART,
              note = "The mounted disk stays, since /etc/fstab has its UUID.")
          @Nullable String device,
      @Setting(doc = "UUID of an existing file system, which is mounted and never formatted.")
          @OnChange(
              value = DEPENDS,
              note = "Refused while the former disk is mounted or in /etc/fstab.",
              see = "docs/guides/baseline.md#mount-a-disk-that-has-data")
          @Nullable String uuid,
      @Setting(doc = "Label of an existing file system, in place of its UUID.")
          @OnChange(
              value = DEPENDS,
              note = "Refused while the former disk is mounted or in /etc/fstab.",
              see = "docs/guides/baseline.md#mount-a-disk-that-has-data")
          @Nullable String label,
      @Setting(doc = "Directory where the disk is mounted.", required = true) @OnChange(REFUSED)
          String mount,
      @Setting(doc = "File system that a blank device gets.", value = "xfs")
          @OnChange(value = NO_RESTART, note = "Only a blank device is formatted.")
          FileSystem fs,
      @Setting(doc = "Mount options, besides noatime and nofail. Default: unchanged.", value = "[]")
          @OnChange(value = NO_RESTART, note = "Remounted in place; some wait for the next boot.")
          List<String> options) {
    String type() {
      return fs.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name of the disk as in /etc/fstab. */
    String source() {
      return device != null ? device : uuid != null ? "UUID=" + uuid : "LABEL=" + label;
    }
  }
}
