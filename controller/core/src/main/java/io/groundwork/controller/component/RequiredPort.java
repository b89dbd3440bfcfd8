package io.groundwork.controller.component;

import io.groundwork.agent.resource.Firewall;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes ports that a firewall must open, and for which clients. The baseline component checks
 * whether there is a firewall, and opens the ports if the inventory says so.
 *
 * @param what the ports' name, for display: {@code ZooKeeper's client_port}
 * @param protocol tcp, udp or vrrp
 * @param first port
 * @param last port, the same as the first for a single one
 * @param hosts names of inventory hosts that connect to the ports
 * @param networks further addresses and CIDRs that connect: a component's own clients
 * @param outsiders which list of the baseline connects, too
 */
public record RequiredPort(
    String what,
    String protocol,
    int first,
    int last,
    List<String> hosts,
    List<String> networks,
    Outsiders outsiders) {
  /** The machines outside the cluster that use a port. */
  public enum Outsiders {
    NONE,
    CLIENTS,
    MONITORS
  }

  public RequiredPort {
    hosts = hosts instanceof HostNames ? hosts : new HostNames(List.copyOf(hosts), List.of());
    networks = List.copyOf(networks);
  }

  /** Creates a TCP port without clients. */
  public static RequiredPort tcp(String what, int port) {
    return new RequiredPort(what, "tcp", port, port, List.of(), List.of(), Outsiders.NONE);
  }

  /** Creates a UDP port without clients. */
  public static RequiredPort udp(String what, int port) {
    return new RequiredPort(what, "udp", port, port, List.of(), List.of(), Outsiders.NONE);
  }

  /** Creates the opening for VRRP, a protocol without ports. */
  public static RequiredPort vrrp(String what) {
    return new RequiredPort(what, Firewall.VRRP, 0, 0, List.of(), List.of(), Outsiders.NONE);
  }

  /** Returns a copy for the range from the first port to this one. */
  public RequiredPort through(int port) {
    return new RequiredPort(what, protocol, first, port, hosts, networks, outsiders);
  }

  /** Returns a copy that is open for these hosts, too. A host needs no rule for itself. */
  public RequiredPort from(Collection<Host> more) {
    List<String> all = new HostNames(hosts, List.copyOf(more));
    return new RequiredPort(what, protocol, first, last, all, networks, outsiders);
  }

  /** Returns a copy that is open for these addresses and CIDRs, too. */
  public RequiredPort fromNetworks(Collection<String> more) {
    List<String> all = Stream.concat(networks.stream(), more.stream()).distinct().toList();
    return new RequiredPort(what, protocol, first, last, hosts, all, outsiders);
  }

  /** Returns a copy that is open for the inventory's baseline.clients, too. */
  public RequiredPort fromClients() {
    return new RequiredPort(what, protocol, first, last, hosts, networks, Outsiders.CLIENTS);
  }

  /** Returns a copy that is open for baseline.monitors, or without them for baseline.clients. */
  public RequiredPort fromMonitors() {
    return new RequiredPort(what, protocol, first, last, hosts, networks, Outsiders.MONITORS);
  }

  /** Checks whether clients or monitors connect from outside the cluster. */
  public boolean clients() {
    return outsiders != Outsiders.NONE;
  }

  /** Formats the ports: {@code 2181/tcp}, {@code 30000-32767/tcp}. */
  public String ports() {
    return protocol.equals(Firewall.VRRP)
        ? protocol
        : (first == last ? "" + first : first + "-" + last) + "/" + protocol;
  }
}
