package io.groundwork.agent.condition;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.ConfigurationLine;
import java.util.List;
import java.util.Map;

/**
 * The properties of a node that only preflight checks need, in addition to its facts.
 *
 * @param ownLookup the lookup of the node's own name
 * @param names the lookups of the requested names, in their order
 * @param reverseLookup the reverse lookup of the node's own address; its {@code addresses} contain
 *     the name
 * @param nonexistentLookup the lookup of a name that cannot exist, which shows how long negative
 *     answers take
 * @param libc the C library, {@code glibc 2.36}; empty if unknown
 * @param mac MAC address of the interface with the node's own address; empty if there is none
 * @param productId the machine's id from its firmware; empty if there is none
 * @param kernelSettings existing kernel settings by path
 * @param clockDaemons running programs that set the clock: chronyd, ntpd, systemd-timesyncd
 * @param isClockSynchronized whether systemd-timesyncd reports that the clock is synchronized
 * @param firewalls active packet filters, as far as files show them
 * @param foreignInstallations traces of Kafka or ZooKeeper that Groundwork has not installed
 * @param directoryContents contents of the requested directories that exist
 * @param diskSpeeds measured disk speeds; empty if not requested
 * @param packetFilter packet filters other than a running firewalld
 * @param clients open connections to services of this node
 * @param libraries the shared libraries
 * @param hardening security settings that affect Groundwork
 * @param mounts the mounted file systems, with their free inodes
 */
public record Condition(
    Lookup ownLookup,
    List<Lookup> names,
    Lookup reverseLookup,
    Lookup nonexistentLookup,
    String libc,
    String mac,
    String productId,
    Map<String, String> kernelSettings,
    List<String> clockDaemons,
    boolean isClockSynchronized,
    List<String> firewalls,
    List<ForeignInstallation> foreignInstallations,
    List<DirectoryContent> directoryContents,
    List<Speed> diskSpeeds,
    PacketFilter packetFilter,
    List<Client> clients,
    Libraries libraries,
    Hardening hardening,
    List<Facts.Mount> mounts) {

  /**
   * The shared libraries that programs can load.
   *
   * @param names such as libz.so.1; empty if unknown
   * @param cxxVersions the symbol versions of libstdc++, such as CXXABI_1.3.7
   */
  public record Libraries(List<String> names, List<String> cxxVersions) {

    /** The libraries of a node on which they cannot be listed. */
    public static final Libraries UNKNOWN = new Libraries(List.of(), List.of());
  }

  /**
   * Security settings that affect Groundwork.
   *
   * @param sudoInputLog the directory in which sudo records the agent's input; empty if it does not
   * @param allowedDirectories those in which fapolicyd's rules allow everything
   * @param unitMasks the paths of the links that mask units
   * @param moduleRules the lines that forbid kernel modules, by the name of the module
   */
  public record Hardening(
      boolean isFapolicydRunning,
      List<String> allowedDirectories,
      String sudoInputLog,
      List<String> unitMasks,
      Map<String, List<ConfigurationLine>> moduleRules,
      List<LinkedPrograms> linkedPrograms) {
    /** A machine without such settings. */
    public static final Hardening NONE =
        new Hardening(false, List.of(), "", List.of(), Map.of(), List.of());
  }

  /**
   * A link at or in /opt, on a machine where SELinux is enforced.
   *
   * @param target its real path
   * @param type the label that the policy gives a program there, such as bin_t
   */
  public record LinkedPrograms(String link, String target, String type) {}

  /**
   * The connections of one client to a service.
   *
   * @param port of the service
   * @param connections their number
   */
  public record Client(int port, String address, int connections) {}

  /**
   * A name lookup with the resolver that all programs use.
   *
   * @param addresses the result; empty if the name is unknown
   * @param millis duration of the lookup
   * @param answered false if there was no answer within the time limit
   */
  public record Lookup(String name, List<String> addresses, long millis, boolean answered) {}

  /**
   * A trace of an installation that was not made by Groundwork.
   *
   * @param component kafka or zookeeper
   * @param kind process, unit or directory
   * @param location the path, or the main class of the process
   * @param pid pid of a process, otherwise 0
   * @param unit unit of a process; empty if it has none
   */
  public record ForeignInstallation(
      String component, String kind, String location, int pid, String unit) {}

  /**
   * The content of a directory.
   *
   * @param directories names of its subdirectories (at most 1000)
   * @param locked whether a process holds a lock on its {@code .lock} file
   */
  public record DirectoryContent(String path, List<String> directories, boolean locked) {}

  /**
   * The speed of the disk below a directory.
   *
   * @param bytesPerSecond sequential write speed, including the final flush of the disk cache
   * @param syncMicros median time in microseconds until a small write is durable
   * @param error why it could not be measured; empty if it could
   */
  public record Speed(String path, long bytesPerSecond, long syncMicros, String error) {}

  /**
   * The packet filters of a node on which firewalld does not run.
   *
   * @param blockingRule the filter that blocks everything except what its rules allow, with the
   *     place of the rule: {@code nftables (policy drop in inet filter input)}; empty if there is
   *     none
   * @param isFirewalldStopped whether firewalld is installed but does not run
   * @param isFirewalldEnabled whether it would start at the next boot
   */
  public record PacketFilter(
      String blockingRule, boolean isFirewalldStopped, boolean isFirewalldEnabled) {

    /** No packet filter. */
    public static final PacketFilter NONE = new PacketFilter("", false, false);
  }

  /** A TCP port at an address, used for temporary listeners and for connection tests. */
  public record PortEndpoint(String address, int port) {}

  /**
   * Selects what a preflight check needs to know about a node.
   *
   * @param address address of the node in the inventory
   * @param names host names to look up, in addition to the node's own
   * @param optionalNames those among them that need no name server, since they go into /etc/hosts
   * @param dataDirectories directories for data, existing or not
   * @param measuresDisks whether to measure the disk speed there by writing for some hundred
   *     milliseconds
   */
  public record ConditionRequest(
      String address,
      List<String> names,
      List<String> optionalNames,
      List<String> dataDirectories,
      boolean measuresDisks) {

    public ConditionRequest(
        String address, List<String> names, List<String> dataDirectories, boolean measuresDisks) {
      this(address, names, List.of(), dataDirectories, measuresDisks);
    }

    public ConditionRequest {
      names = List.copyOf(names);
      dataDirectories = List.copyOf(dataDirectories);
    }
  }
}
