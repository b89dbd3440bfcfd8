package io.groundwork.controller.ssh;

import io.groundwork.controller.ssh.SshTarget.Proxy;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** The way from your machine to the sshd of a host, by the inventory and ssh.config. */
public final class SshRoute {
  private final SshTarget target;

  private SshRoute(SshTarget target) {
    this.target = target;
  }

  /** Returns the routes to hosts, in their order. */
  public static List<SshRoute> to(Collection<Host> hosts) {
    SshTargets targets = new SshTargets(System.getenv());
    return hosts.stream().map(host -> new SshRoute(targets.of(host))).toList();
  }

  /** Returns the name of the host at its end. */
  public String host() {
    return target.host();
  }

  /** Returns the name or address that SSH connects to at its end. */
  public String address() {
    return target.address();
  }

  /**
   * Checks whether the host of another route is one of the bastions, or is named in a ProxyCommand.
   *
   * @param addresses the names and addresses of that host
   */
  public boolean leadsThrough(SshRoute other, Collection<String> addresses) {
    List<String> places = new ArrayList<>();
    Proxy proxy = target.proxy();
    while (proxy instanceof Proxy.Jump jump) {
      SshTarget bastion = jump.bastion();
      // Behind NAT, a bastion is recognized only by the address and port that both are reached at.
      if (bastion.endpoint().equals(other.target.endpoint())) {
        return true;
      }
      places.add(bastion.address());
      proxy = bastion.proxy();
    }
    if (proxy instanceof Proxy.Command command) {
      places.addAll(Arrays.asList(command.line().split("[\\s@'\"]+", -1)));
    }
    return places.stream().anyMatch(place -> addresses.stream().anyMatch(place::equalsIgnoreCase));
  }
}
