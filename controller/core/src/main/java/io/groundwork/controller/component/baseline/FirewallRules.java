package io.groundwork.controller.component.baseline;

import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.shared.setting.SettingOverride;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Cidr;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Collects the firewall rules that a host's components need, one for each client address. */
final class FirewallRules {

  private static final String PASS = "pass the firewall";
  private static final String METRICS = "pass the firewall to the metrics";
  private static final Cidr LOOPBACK = Cidr.parse("127.0.0.1");

  private FirewallRules() {}

  /** Returns the rules in the format of the firewall resource: {@code 9092/tcp 10.77.0.11}. */
  static List<String> of(PlanContext planContext, Host host) {
    TreeSet<String> all = new TreeSet<>();
    ports(planContext, host)
        .forEach(o -> from(planContext, host, o).forEach(who -> all.add(o.ports() + " " + who)));
    return List.copyOf(all);
  }

  /** Returns whom the firewall admits besides the hosts of the inventory. */
  static List<Admission> admissions(Host host) {
    BaselineSettings settings = Baseline.settings(host);
    if (settings.firewall() == BaselineSettings.Firewall.OFF) {
      UnaryOperator<Host> leave =
          own ->
              SettingOverride.with(own, Baseline.NAME, "firewall", BaselineSettings.Firewall.LEAVE);
      return List.of(
          new Admission(Admission.EVERYBODY, PASS, leave),
          new Admission(Admission.EVERYBODY, METRICS, leave));
    }
    List<Admission> all = new ArrayList<>();
    if (Baseline.opensFirewall(host)) {
      for (Cidr network : settings.clients()) {
        all.add(new Admission(network.text(), PASS, own -> withoutClient(own, network)));
      }
      for (Cidr network : monitors(host)) {
        all.add(new Admission(network.text(), METRICS, own -> withoutMonitor(own, network)));
      }
    }
    return all;
  }

  private static List<Cidr> monitors(Host host) {
    BaselineSettings settings = Baseline.settings(host);
    return settings.monitors().isEmpty() ? settings.clients() : settings.monitors();
  }

  /** An empty list would give the metrics to the clients, so the loopback address is left. */
  private static Host withoutMonitor(Host host, Cidr network) {
    List<Cidr> rest = new ArrayList<>(monitors(host));
    return rest.removeIf(network::equals)
        ? SettingOverride.with(
            host, Baseline.NAME, "monitors", rest.isEmpty() ? List.of(LOOPBACK) : rest)
        : host;
  }

  private static Host withoutClient(Host host, Cidr network) {
    List<Cidr> rest = new ArrayList<>(Baseline.settings(host).clients());
    rest.removeIf(network::equals);
    return SettingOverride.with(host, Baseline.NAME, "clients", rest);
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
