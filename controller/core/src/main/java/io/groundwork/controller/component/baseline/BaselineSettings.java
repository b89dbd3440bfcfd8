package io.groundwork.controller.component.baseline;

import io.groundwork.controller.component.packages.RepositorySetting;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Cidr;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Settings of the machines themselves. What is not set is not changed. */
public record BaselineSettings(
    @Setting(
            doc =
                "leave: no change; open: if firewalld runs, open the ports that the roles need;"
                    + " off: stop and disable firewalld.",
            value = "leave")
        Firewall firewall,
    @Setting(
            doc = "Addresses and networks of clients outside the cluster, for firewall: open.",
            value = "[]")
        List<Cidr> clients,
    @Setting(
            doc = "leave: no change; enforcing or permissive: set now and at every boot.",
            value = "leave")
        SeLinux selinux,
    @Setting(
            doc = "leave: no change; chrony: install and start chrony, and compare all clocks.",
            value = "leave")
        Time time,
    @Setting(
            doc = "Time servers for time: chrony, by name or address. Default: the distribution's.",
            value = "[]")
        List<String> timeServers,
    @Setting(doc = "Kernel settings by name, for example {vm.swappiness: 1}.", value = "{}")
        Map<String, String> sysctl,
    @Setting(doc = "Transparent huge pages: leave, always, madvise or never.", value = "leave")
        HugePages transparentHugepage,
    @Setting(
            doc = "Limits for logins by item of limits.conf, for example {nofile: 100000}.",
            value = "{}")
        Map<String, String> limits,
    @Setting(doc = "Data disks to mount; blank ones are formatted.", value = "[]") List<Disk> disks,
    @Setting(doc = "Additional package repositories.", value = "[]")
        List<RepositorySetting> repositories,
    @Setting(doc = "Proxy for archives with download: hosts, as http://[USER:PASSWORD@]HOST:PORT.")
        @Nullable String proxy,
    @Setting(
            doc =
                "First name of the host's own line in /etc/hosts, which hostname -f prints. Default: unchanged.")
        @Nullable String canonicalName) {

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
    XFS
  }

  /** A disk for data. It has one of device, uuid and label. */
  public record Disk(
      @Setting(doc = "Blank device to format, preferably by its stable name in /dev/disk/by-id.")
          @Nullable String device,
      @Setting(doc = "UUID of an existing file system, which is mounted and never formatted.")
          @Nullable String uuid,
      @Setting(doc = "Label of an existing file system, in place of its UUID.")
          @Nullable String label,
      @Setting(doc = "Directory where the disk is mounted.", required = true) String mount,
      @Setting(doc = "File system that a blank device gets.", value = "xfs") FileSystem fs) {

    /** Returns the name of the disk as in /etc/fstab. */
    String source() {
      return device != null ? device : uuid != null ? "UUID=" + uuid : "LABEL=" + label;
    }
  }
}
