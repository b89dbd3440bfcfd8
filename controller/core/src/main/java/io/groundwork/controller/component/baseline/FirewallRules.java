package io.groundwork.controller.component.baseline;

import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the firewall rules that a host's components need, one for each client address. */
final class FirewallRules {

  private FirewallRules() {}

  /** Returns the rules in the format of the firewall resource: {@code 9092/tcp 10.77.0.11}. */
  static List<String> of(PlanContext planContext, Host host) {
    TreeSet<String> all = new TreeSet<>();
    ports(planContext, host)
        .forEach(o -> from(planContext, host, o).forEach(who -> all.add(o.ports() + " " + who)));
    return List.copyOf(all);
  }

  /** Returns the ports that listen now, or will once the inventory is installed. */
  static Stream<RequiredPort> ports(PlanContext planContext, Host host) {
    return ports(planContext, host, PortUse.SERVING, PortUse.CLOSING);
  }

  static Stream<RequiredPort> ports(PlanContext planContext, Host host, PortUse... uses) {
    return Components.of(planContext.inventory()).stream()
        .filter(c -> host.has(c.schema().name()))
        .map(c -> c.requirements(planContext.inventory(), host))
        .flatMap(requirements -> requirements.ports(planContext, uses).stream());
  }

  private static Set<String> from(PlanContext planContext, Host host, RequiredPort requiredPort) {
    TreeSet<String> from = new TreeSet<>(requiredPort.networks());
    for (String name : requiredPort.hosts()) {
      Host peer = planContext.inventory().hosts().get(name);
      if (peer != null && !name.equals(host.name())) {
        from.addAll(addresses(planContext, peer));
      }
    }
    from.addAll(Baseline.settings(host).sources(requiredPort));
    return from;
  }

  /**
   * Checks whether a host's addresses are unknown: the inventory has only a name, and the host
   * cannot be reached.
   */
  static boolean isUnknown(PlanContext planContext, Host peer) {
    return planContext.isUnreachable(peer) && !IpAddresses.isLiteral(peer.address());
  }

  /**
   * Returns the address in the inventory; if that is a name, all addresses from the host's facts.
   */
  static List<String> addresses(PlanContext planContext, Host peer) {
    if (IpAddresses.isLiteral(peer.address())) {
      return List.of(peer.address());
    }
    return planContext.facts().containsKey(peer.name())
        ? planContext.facts(peer).addresses().stream().filter(a -> a.indexOf('%') < 0).toList()
        : List.of();
  }
}
