package io.groundwork.controller.component.nfs;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Configures the versions that a server offers, and the fixed ports of version 3.
 *
 * <p>The daemons get them as options, from drop-ins of their units. Their configuration files
 * differ between releases of nfs-utils, and belong to the distribution; the options do not. The
 * variables in the commands are those with which nfs-utils 1.3 passes on its own settings.
 */
final class NfsVersions {
  static final int RPCBIND = 111;
  static final int MOUNTD = 20048;
  static final int STATD = 20050;
  static final int LOCKD = 20051;

  static final String MOUNTD_UNIT = "nfs-mountd.service";
  private static final String STATD_UNIT = "rpc-statd.service";
  private static final List<String> VERSION_3_UNITS =
      List.of("rpcbind.service", "rpcbind.socket", STATD_UNIT);
  private static final String DROP_IN = ".d/20-groundwork-versions.conf";
  private static final String RECORD = RecordStore.started(NfsHosts.UNIT);
  static final String MARK = "# Written by Groundwork; changes here are overwritten.\n";

  /** Exists on a server for which the inventory sets versions, or has ever set them. */
  static final String SERVER_DROP_IN = dropIn(NfsHosts.UNIT);

  /** The same for a server or client of version 3. */
  static final String STATD_DROP_IN = dropIn(STATD_UNIT);

  private NfsVersions() {}

  /** Returns the versions of a server in ascending order; none if its distribution decides. */
  static List<Integer> of(Host server) {
    return NfsHosts.exports(server).isEmpty()
        ? List.of()
        : server.settings(NfsHosts.NAME, NfsSettings.class).versions().stream().sorted().toList();
  }

  /** Returns the servers of version 3 that allow the host to mount an export. */
  private static List<Host> serversOfVersion3(Inventory inventory, Host client) {
    return NfsHosts.servers(inventory).stream()
        .filter(server -> of(server).contains(3))
        .filter(
            s -> NfsHosts.exports(s).stream().anyMatch(e -> !NfsHosts.options(e, client).isEmpty()))
        .toList();
  }

  /**
   * Returns the units that the server's own needs. Distributions offer version 3, unless an
   * operator has changed that.
   */
  static List<String> serverUnits(Host server, Facts facts) {
    List<String> units = new ArrayList<>(List.of(MOUNTD_UNIT, "proc-fs-nfsd.mount"));
    boolean runs = facts.listeners().stream().anyMatch(each -> each.port() == NfsHosts.PORT);
    if (of(server).isEmpty() ? !runs : of(server).contains(3)) {
      units.addAll(VERSION_3_UNITS);
    }
    return units;
  }

  /** Returns the units that a client needs for a server without version 4. */
  static List<String> clientUnits(Inventory inventory, Host client) {
    return serversOfVersion3(inventory, client).stream().allMatch(server -> of(server).contains(4))
        ? List.of()
        : VERSION_3_UNITS;
  }

  /** Returns the ports of a server, not yet open for any client. */
  static List<RequiredPort> serverPorts(Host server) {
    List<RequiredPort> ports = new ArrayList<>(List.of(RequiredPort.tcp("NFS", NfsHosts.PORT)));
    if (of(server).contains(3)) {
      ports.addAll(both("mountd", MOUNTD));
      ports.addAll(lockPorts());
    }
    return ports;
  }

  /** Returns the ports at which servers tell a client that a lock is free, or must be renewed. */
  static List<RequiredPort> clientPorts(Inventory inventory, Host client) {
    List<Host> servers = serversOfVersion3(inventory, client);
    return servers.isEmpty() ? List.of() : lockPorts().stream().map(p -> p.from(servers)).toList();
  }

  private static List<RequiredPort> lockPorts() {
    return Stream.of(both("rpcbind", RPCBIND), both("statd", STATD), both("lockd", LOCKD))
        .flatMap(List::stream)
        .toList();
  }

  private static List<RequiredPort> both(String daemon, int port) {
    return List.of(RequiredPort.tcp(daemon, port), RequiredPort.udp(daemon, port));
  }

  /**
   * Returns the drop-ins of a server or client. When the setting is removed, they stay without
   * options, so that the restart that is due follows from the files.
   */
  static List<Resource> files(Inventory inventory, Host host, Facts facts) {
    List<Resource> files = new ArrayList<>();
    List<Integer> versions = of(host);
    boolean serves3 = versions.contains(3);
    boolean locks = serves3 || !serversOfVersion3(inventory, host).isEmpty();
    if (isConfigured(host, facts)) {
      files.add(new Directory(RECORD, "root", "root", "0700", false));
      add(files, NfsHosts.UNIT, serverText(versions));
      add(
          files,
          MOUNTD_UNIT,
          serves3
              ? command("/usr/sbin/rpc.mountd $RPCMOUNTDARGS --nfs-version 3 --port " + MOUNTD)
              : "");
      // statd sets the port of the kernel's lockd, so it must restart with the server.
      add(files, STATD_UNIT, "[Unit]\nPartOf=" + NfsHosts.UNIT + "\n" + statdText(locks));
    } else if (locks || facts.exists(STATD_DROP_IN)) {
      // Unit reloads systemd, unlike File. On a client, no other resource does that.
      files.add(dropIns(STATD_UNIT));
      files.add(new Unit(STATD_UNIT + DROP_IN, MARK + statdText(locks)));
    }
    return files;
  }

  /** Returns the server's service, which restarts when its drop-ins change. */
  static Service service(Host server, Facts facts) {
    return isConfigured(server, facts)
        ? new Service(NfsHosts.UNIT, inputs(), RECORD, "")
        : new Service(NfsHosts.UNIT, List.of(), "", "");
  }

  private static boolean isConfigured(Host host, Facts facts) {
    return !of(host).isEmpty()
        || (!NfsHosts.exports(host).isEmpty() && facts.exists(SERVER_DROP_IN));
  }

  private static List<String> inputs() {
    return List.of(SERVER_DROP_IN, dropIn(MOUNTD_UNIT), STATD_DROP_IN);
  }

  private static String serverText(List<Integer> versions) {
    String record =
        "[Service]\n# At every start: what the server reads, for the next run to compare.\n"
            + "ExecStartPre=-/bin/cp --parents "
            + String.join(" ", inputs())
            + " "
            + RECORD
            + "/\n";
    // Naming version 4 would also switch on the minor versions that an operator has switched off.
    String options =
        (versions.contains(3) ? " --nfs-version 3" : " --no-nfs-version 3")
            + (versions.contains(4) ? "" : " --no-nfs-version 4");
    return record
        + (versions.isEmpty() ? "" : command("/usr/sbin/rpc.nfsd $RPCNFSDARGS" + options));
  }

  private static String statdText(boolean locks) {
    return locks
        ? command("/sbin/rpc.statd --no-notify $STATDARGS --port " + STATD + " --nlm-port " + LOCKD)
        : "";
  }

  private static String command(String line) {
    return "[Service]\nExecStart=\nExecStart=" + line + "\n";
  }

  private static void add(List<Resource> files, String unit, String text) {
    files.add(dropIns(unit));
    files.add(new File(dropIn(unit), MARK + text, "root", "root", "0644", false));
  }

  static Directory dropIns(String unit) {
    return new Directory("/etc/systemd/system/" + unit + ".d", "root", "root", "0755", false);
  }

  private static String dropIn(String unit) {
    return "/etc/systemd/system/" + unit + DROP_IN;
  }
}
