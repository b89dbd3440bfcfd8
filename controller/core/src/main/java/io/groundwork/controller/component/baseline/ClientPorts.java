package io.groundwork.controller.component.baseline;

import io.groundwork.agent.condition.Condition;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Names the new ports that clients need, behind a firewall that Groundwork does not edit. The test
 * of connections covers only the cluster's own hosts, so nothing else would notice them.
 */
record ClientPorts(PlanContext planContext, Host host) {
  /** The node ports of Kubernetes have no socket. */
  private static final int FIRST_NODE_PORT = 30_000;

  private static final int LAST_NODE_PORT = 32_767;

  void check(Condition condition, Findings findings) {
    boolean isFirewalld = planContext.facts(host).traits().isFirewalldRunning();
    String firewall = isFirewalld ? "firewalld" : condition.packetFilter().blockingRule();
    boolean isManaged = Baseline.settings(host).firewall() != BaselineSettings.Firewall.LEAVE;
    List<RequiredPort> all =
        FirewallRules.ports(planContext, host, PortUse.SERVING)
            .filter(port -> port.clients() || !port.networks().isEmpty())
            .toList();
    if (firewall.isEmpty()
        || (isFirewalld && isManaged)
        || all.stream().noneMatch(port -> isSingle(port) && !isOpen(port))) {
      return;
    }
    String ports =
        all.stream()
            .filter(port -> !isSingle(port) || !isOpen(port))
            .map(port -> port.ports() + " from " + sources(port))
            .distinct()
            .collect(Collectors.joining("; "));
    new HostCheck(findings, host.name(), BaselineChecklist.CLIENT_PORTS)
        .warning(
            "clients will need " + ports,
            "Groundwork neither edits nor tests these rules of " + firewall,
            "Allow them there, unless you have.");
  }

  /** Only at such a port, the facts show whether it is in use already. */
  private static boolean isSingle(RequiredPort port) {
    return port.protocol().equals("tcp")
        && port.first() == port.last()
        && (port.first() < FIRST_NODE_PORT || port.first() > LAST_NODE_PORT);
  }

  private boolean isOpen(RequiredPort port) {
    return planContext.facts(host).listeners().stream()
        .anyMatch(each -> each.port() == port.first());
  }

  private String sources(RequiredPort port) {
    List<String> sources = new ArrayList<>(port.networks());
    sources.addAll(Baseline.settings(host).sources(port));
    return sources.isEmpty() ? "your clients" : String.join(", ", sources);
  }
}
