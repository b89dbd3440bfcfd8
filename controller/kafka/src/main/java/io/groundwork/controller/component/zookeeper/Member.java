package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.inventory.Host;
import java.util.List;

/**
 * A member of the ensemble.
 *
 * @param id from the inventory or from its disk
 * @param listeners those of the whole ensemble
 * @param hasStarted whether it has ever run on the present system of its host
 */
public record Member(
    Host host,
    int id,
    ZooKeeperSettings settings,
    ZooKeeperListeners listeners,
    boolean hasStarted) {

  /** Timeout for a member's answer about itself. */
  private static final int SRVR_MILLIS = 2000;

  /** The first handshake of a Java process takes seconds on a busy host. */
  private static final int ENCRYPTED_SRVR_MILLIS = 6000;

  String name() {
    return host.name();
  }

  /** Returns its address in the format of zoo.cfg. */
  String bracketed() {
    return IpAddresses.bracketed(host.address());
  }

  int peerPort() {
    return settings.peerPort();
  }

  int electionPort() {
    return settings.electionPort();
  }

  /** Returns its line in the server list. */
  String line() {
    return "server." + id + "=" + bracketed() + ":" + peerPort() + ":" + electionPort();
  }

  /** Returns its line with role and client port, as dynamic reconfiguration requires. */
  String lineWithClientPort() {
    return line() + ":participant;" + settings.clientPort();
  }

  /** Returns the address for queries. */
  String endpoint() {
    return listeners.endpoint(host);
  }

  /** Returns the service to diagnose when a gate stays closed. */
  Gate.Suspect suspect() {
    return new Gate.Suspect(name(), ZooKeeper.UNIT, listeners.port(host), settings.dataDir());
  }

  /** Returns the queries for the member's state, one for each port at which it may answer. */
  List<NodeQuery.Srvr> srvr() {
    return listeners.ports(host).stream()
        .map(port ->
            new NodeQuery.Srvr(
                host.address(), port, listeners.isReachedEncrypted(), srvrMillis(listeners)))
        .toList();
  }

  /**
   * Returns the query for a member of which only the address is known. All members have the same
   * client port.
   *
   * @param address in the format of zoo.cfg, an IPv6 address in brackets
   */
  NodeQuery.Srvr srvrAt(String address) {
    String bare = address.replace("[", "").replace("]", "");
    return new NodeQuery.Srvr(
        bare, listeners.port(host), listeners.isReachedEncrypted(), srvrMillis(listeners));
  }

  private static int srvrMillis(ZooKeeperListeners listeners) {
    return listeners.isReachedEncrypted() ? ENCRYPTED_SRVR_MILLIS : SRVR_MILLIS;
  }
}
