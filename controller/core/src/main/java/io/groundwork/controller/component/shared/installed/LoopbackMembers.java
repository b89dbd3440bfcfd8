package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.NamedPorts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the members that listen on loopback, where their host's name led when they started. They
 * pass the gates that their own host asks, but serve no other host. So they start again like
 * stopped ones: a rolling restart would wait for a quorum that they keep from forming.
 */
public record LoopbackMembers(PlanContext planContext, MemberComponent component) {
  /** Returns the phase with services that do not count as running on loopback. */
  public Phase restartedBy(Phase phase) {
    if (phase.rollingRestartPolicy() == null) {
      return phase;
    }
    Map<String, List<Resource>> work = new LinkedHashMap<>(phase.resourcesByHost());
    for (Host host : members()) {
      if (LoopbackName.leadsOutside(planContext, host)) {
        work.computeIfPresent(
            host.name(), (name, all) -> all.stream().map(each -> watched(each, host)).toList());
      }
    }
    return phase.with(work);
  }

  private Resource watched(Resource resource, Host host) {
    NamedPorts ports = ports(host);
    return resource instanceof Service service
            && service.unit().equals(unit())
            && !ports.ports().isEmpty()
        ? service.listeningAt(ports)
        : resource;
  }

  /** Returns an error for each of these members. */
  public List<Finding> findings() {
    return members().stream()
        .filter(host ->
            planContext.inventory().hosts().size() > 1
                || LoopbackName.leadsOutside(planContext, host))
        .flatMap(host ->
            ports(host)
                .onLoopback(planContext.facts(host).listeners())
                .filter(socket -> socket.unit().equals(unit()))
                .map(socket -> finding(host, socket))
                .stream())
        .toList();
  }

  private Finding finding(Host host, Facts.Listener socket) {
    return Finding.error(
        host.name(),
        NetworkChecklist.LISTEN_ADDRESS,
        "%s listens only on %s, but is advertised at %s"
            .formatted(
                unit(),
                IpAddresses.endpoint(socket.address(), socket.port()),
                IpAddresses.endpoint(host.address(), socket.port())),
        "that name led to loopback when it started, so no other machine can connect",
        Advice.of(AdviceStep.run("install")));
  }

  private List<Host> members() {
    return planContext.hostsWith(component.schema().name()).stream()
        .filter(host -> !IpAddresses.isLiteral(host.address()))
        .filter(host -> !HostsFile.isLocalhost(host.address()))
        .filter(host -> new InstalledMachine(planContext.facts(host)).hasStarted(unit()))
        .filter(host -> planContext.facts(host).pendingTakeover(unit()) == null)
        .toList();
  }

  private NamedPorts ports(Host host) {
    return new NamedPorts(
        component.portsAtAddress(planContext, host),
        LoopbackName.isOnLoopback(planContext.facts(host), host.address()));
  }

  private String unit() {
    return component.schema().name() + ".service";
  }
}
