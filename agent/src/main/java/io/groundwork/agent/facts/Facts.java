package io.groundwork.agent.facts;

import io.groundwork.agent.annotation.Json;
import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import io.groundwork.agent.node.DiskContent;
import io.groundwork.agent.takeover.FormerMember;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a node, gathered once before planning. Immutable.
 *
 * @param hostname the host name of the machine
 * @param machineId content of /etc/machine-id; empty if there is none
 * @param os values of os-release: ID, VERSION_ID, PRETTY_NAME, and ID_LIKE if present
 * @param arch as printed by uname -m: x86_64, aarch64
 * @param kernel as printed by uname -r
 * @param systemdVersion version number of systemd; 0 if it does not run
 * @param cpus number of usable processors
 * @param memory memory and swap, in bytes
 * @param addresses all IP addresses of interfaces that are up, without loopback
 * @param mounts mounted file systems that are relevant for space: real ones and tmpfs
 * @param listeners listening sockets
 * @param traits the kind of system
 * @param files existing files among those that components requested, by path
 * @param clockMillis the clock of the node when the facts were gathered, in milliseconds since the
 *     epoch
 * @param former the members of clusters that are taken over from another installation, or have been
 * @param unreadable requested paths that {@code files} lacks although they may exist, sorted. Only
 *     repairs, and runs that show or stop services, get facts with any
 */
public record Facts(
    String hostname,
    String machineId,
    Map<String, String> os,
    String arch,
    String kernel,
    @Json("systemd") int systemdVersion,
    int cpus,
    Memory memory,
    List<String> addresses,
    List<Mount> mounts,
    List<Listener> listeners,
    Traits traits,
    Map<String, FileFact> files,
    long clockMillis,
    @Json(omitted = true) List<FormerMember> former,
    @Json(omitted = true) List<UnreadablePath> unreadable) {

  /**
   * Among the requested paths, requests the free inodes of the mounts. Counting them starts a
   * process, so only reports ask for it.
   */
  public static final String INODES = "inodes";

  /** Among the requested paths, requests the locales of services, as the entries of a file. */
  public static final String SERVICE_LOCALES = "service locales";

  /** Among the requested paths, requests {@link #diskContents}. */
  public static final String DISK_CONTENTS = "disk contents";

  /** Creates the facts of a node without members from another installation. */
  public Facts(
      String hostname,
      String machineId,
      Map<String, String> os,
      String arch,
      String kernel,
      int systemdVersion,
      int cpus,
      Memory memory,
      List<String> addresses,
      List<Mount> mounts,
      List<Listener> listeners,
      Traits traits,
      Map<String, FileFact> files,
      long clockMillis) {
    this(
        hostname,
        machineId,
        os,
        arch,
        kernel,
        systemdVersion,
        cpus,
        memory,
        addresses,
        mounts,
        listeners,
        traits,
        files,
        clockMillis,
        List.of(),
        List.of());
  }

  /** The facts of a node about which nothing is known. */
  public static final Facts NONE =
      new Facts(
          "",
          "",
          Map.of(),
          "",
          "",
          0,
          0,
          new Memory(0, 0, 0),
          List.of(),
          List.of(),
          List.of(),
          Traits.NONE,
          Map.of(),
          0);

  /** Returns the same facts with another state of one file. */
  public Facts with(String path, FileFact file) {
    Map<String, FileFact> others = new TreeMap<>(files);
    others.put(path, file);
    return with(listeners, others, former);
  }

  /** Returns the same facts with other sockets, files and former members. */
  public Facts with(
      List<Listener> sockets, Map<String, FileFact> paths, List<FormerMember> members) {
    return new Facts(
        hostname,
        machineId,
        os,
        arch,
        kernel,
        systemdVersion,
        cpus,
        memory,
        addresses,
        mounts,
        sockets,
        traits,
        paths,
        clockMillis,
        members,
        unreadable);
  }

  /** Checks whether a process of the unit listens on a port. */
  public boolean isListening(String unit) {
    return listeners.stream().anyMatch(each -> each.unit().equals(unit));
  }

  /** Checks whether a directory, or something that was requested in it, cannot be read. */
  public boolean isUnreadable(String directory) {
    return unreadable.stream().anyMatch(each -> each.isIn(directory));
  }

  /** Returns what the block devices hold. {@link #DISK_CONTENTS} must have been requested. */
  public List<DiskContent> diskContents() {
    return DiskContent.parse(
        Objects.requireNonNull(files.get(DISK_CONTENTS), DISK_CONTENTS).content());
  }

  /** Returns the member whose place a unit takes or has taken; null if there is none. */
  public @Nullable FormerMember former(String unit) {
    return former.stream().filter(member -> member.unit().equals(unit)).findFirst().orElse(null);
  }

  /** Returns the same only while its take-over is not complete. */
  public @Nullable FormerMember pendingTakeover(String unit) {
    FormerMember member = former(unit);
    return member != null && member.isPending() ? member : null;
  }

  /** Memory in bytes. */
  public record Memory(long total, long available, long swapTotal) {}

  /**
   * A mounted file system. Sizes are in bytes, and -1 for network file systems, which are not
   * queried.
   *
   * @param freeInodes -1 if they were not counted
   */
  public record Mount(
      String path,
      String type,
      String source,
      List<String> options,
      long free,
      long size,
      long freeInodes) {}

  /**
   * A listening socket.
   *
   * @param address the bound address; empty for all addresses
   * @param pid 0 if unknown
   * @param process name of the process; empty if unknown
   * @param unit the systemd unit of the process; empty if there is none
   */
  public record Listener(String address, int port, int pid, String process, String unit) {}

  /**
   * A path that a component requested, if it exists.
   *
   * @param type file, directory, link or other
   * @param content text of a regular file with at most 4096 bytes, or only the requested lines of
   *     one with at most 1 MiB; for a block device the text form of {@link
   *     io.groundwork.agent.node.BlockDevice}; for a link the real path of its target, if that
   *     exists; otherwise empty
   * @param entries names in a directory (at most 100), otherwise empty
   * @param writable whether root can write it; in containers, many settings are read-only
   */
  public record FileFact(
      @Unmasked String type,
      int uid,
      int gid,
      String owner,
      @NodeOutput String content,
      List<String> entries,
      boolean writable) {

    /** After the path of a program, requests what it prints for this option as the content. */
    public static final String VERSION = " --version";

    /** Returns the same file with another content. */
    public FileFact with(String other) {
      return new FileFact(type, uid, gid, owner, other, entries, writable);
    }
  }

  /**
   * The kind of system, as far as it matters for components.
   *
   * @param packageManager the package manager: apt, dnf or yum; empty if there is none of them
   * @param selinux enforcing, permissive or disabled
   * @param container type of the container according to systemd (systemd-nspawn, docker, lxc);
   *     empty for physical and virtual machines
   * @param isFirewalldRunning whether firewalld runs
   * @param modules sorted names of the loaded kernel modules, and of the built-in ones in
   *     /sys/module
   * @param fileSystems file system types that the kernel can mount now, from /proc/filesystems
   * @param hasKernelModules whether /lib/modules has the modules of this kernel, so that more can
   *     be loaded
   * @param swaps active swap devices and files
   */
  public record Traits(
      @Json("packages") String packageManager,
      String selinux,
      String container,
      @Json("firewalld") boolean isFirewalldRunning,
      List<String> modules,
      List<String> fileSystems,
      @Json("module_tree") boolean hasKernelModules,
      List<String> swaps) {

    /** The traits of an unknown system. */
    public static final Traits NONE =
        new Traits("", "disabled", "", false, List.of(), List.of(), false, List.of());

    public Traits {
      modules = List.copyOf(modules);
      fileSystems = List.copyOf(fileSystems);
      swaps = List.copyOf(swaps);
    }
  }
}
