package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Creates the unit lines that deny a Java service what it never needs: capabilities, devices,
 * kernel settings, users' home directories. They apply to the service's own process only;
 * preparation steps run as root without them (PermissionsStartOnly).
 *
 * <p>Options are omitted if the node's systemd does not know them, or if they would hide or
 * write-protect a directory from the inventory. PrivateTmp is never used: jcmd and jstack of Java
 * 17 attach through a socket in /tmp, which must be the same directory for both processes.
 */
public final class UnitSandbox {

  /**
   * One sandbox option.
   *
   * @param since the first release of systemd for which the option is used
   * @param hidden directories that the option hides from the service
   * @param locked directories that the option makes read-only
   */
  private record Option(String line, int since, List<String> hidden, List<String> locked) {

    Option(String line, int since) {
      this(line, since, List.of(), List.of());
    }

    static Option hiding(String line, int since, String... directories) {
      return new Option(line, since, List.of(directories), List.of());
    }

    boolean concernsDirectories() {
      return !hidden.isEmpty() || !locked.isEmpty();
    }
  }

  /**
   * Systemd 219 (CentOS 7) supports NoNewPrivileges and system call filters, but they must not be
   * used there: SELinux's policy would keep the process in systemd's own domain, in which Java may
   * not make its compiled code executable.
   */
  private static final int FILTERS = 231;

  private static final List<Option> OPTIONS =
      List.of(
          new Option("NoNewPrivileges=true", FILTERS),
          new Option(
              "ProtectSystem=full", 214, List.of(), List.of("/usr", "/boot", "/efi", "/etc")),
          Option.hiding("ProtectHome=true", 214, "/home", "/root", "/run/user"),
          Option.hiding("PrivateDevices=true", 209, "/dev"),
          new Option("ProtectKernelTunables=true", 232),
          new Option("ProtectKernelModules=true", 232),
          new Option("ProtectKernelLogs=true", 244),
          new Option("ProtectControlGroups=true", 232),
          new Option("ProtectClock=true", 245),
          new Option("ProtectHostname=true", 242),
          new Option("RestrictSUIDSGID=true", 242),
          new Option("RestrictRealtime=true", 231),
          new Option("RestrictNamespaces=true", 233),
          new Option("LockPersonality=true", 235),
          new Option("RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX AF_NETLINK", FILTERS),
          new Option("SystemCallArchitectures=native", FILTERS),
          new Option("SystemCallFilter=@system-service", 239),
          new Option("SystemCallErrorNumber=EPERM", 239),
          new Option("RemoveIPC=true", 232));

  /**
   * Matches a path in a property's value: at the start, or after a space, a quote, or one of , = :
   */
  private static final Pattern PATH = Pattern.compile("(?<![^\\s,=:\"'])/[^\\s,=:\"';]+");

  /**
   * A path in each of Groundwork's own directories. Operators may have replaced a directory above
   * them by a link to a larger disk.
   */
  private static final List<String> OWN =
      List.of(
          "/opt/jdk/x",
          "/opt/kafka/x",
          "/opt/zookeeper/x",
          "/var/lib/x",
          "/var/cache/x",
          "/var/log/x");

  private UnitSandbox() {}

  /**
   * Returns what must be known to choose the options, and to check the ports.
   *
   * @param data the service's data directories
   */
  public static List<FactRequest<?>> requests(String unit, List<String> data) {
    List<FactRequest<?>> requests = PathState.of(parents(data));
    requests.add(UnitDropIns.capabilityLines(unit));
    requests.add(UnitDropIns.words(unit));
    requests.addAll(
        PathState.of(List.of(UnitDropIns.place(unit), PortCheck.FIRST_UNPRIVILEGED_FILE)));
    return requests;
  }

  /**
   * Returns the sandbox lines for a unit.
   *
   * @param data the service's data directories
   * @param properties the values of its properties, which may name files that it reads
   */
  public static List<String> lines(
      Facts facts, String unit, List<String> data, Collection<String> properties) {
    List<String> read = new ArrayList<>(data);
    properties.forEach(value -> PATH.matcher(value).results().forEach(p -> read.add(p.group())));
    if (UnitDropIns.nameHome(facts, unit)) {
      read.add("/home");
    }
    boolean linked = parents(data).stream().anyMatch(path -> isLink(facts, path));
    List<String> lines = new ArrayList<>();
    lines.add(("CapabilityBoundingSet=" + UnitDropIns.capabilities(facts, unit)).strip());
    OPTIONS.stream()
        .filter(option -> facts.systemdVersion() >= option.since())
        .filter(option -> !linked || !option.concernsDirectories())
        .filter(option -> !isAmong(read, option.hidden()) && !isAmong(data, option.locked()))
        .forEach(option -> lines.add(option.line()));
    return lines;
  }

  private static boolean isAmong(List<String> paths, List<String> directories) {
    return paths.stream()
        .anyMatch(p -> directories.stream().anyMatch(d -> PathFileSystem.isWithin(p, d)));
  }

  /**
   * Checks for a symbolic link. Its target is unknown, and could be any of the restricted
   * directories.
   */
  private static boolean isLink(Facts facts, String path) {
    FileFact there = facts.file(path);
    return there != null && there.isLink();
  }

  /**
   * Returns all directories above the data and Groundwork's own directories: each may be a link.
   */
  private static List<String> parents(List<String> data) {
    List<String> parents = new ArrayList<>();
    List<String> paths = new ArrayList<>(data);
    paths.addAll(OWN);
    for (String path : paths) {
      // As text: the inventory may not be validated yet, and Path rejects some names.
      for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
        String parent = path.substring(0, end);
        if (!parents.contains(parent)) {
          parents.add(parent);
        }
      }
    }
    return parents;
  }
}
