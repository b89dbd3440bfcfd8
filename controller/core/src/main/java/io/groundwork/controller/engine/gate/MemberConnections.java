package io.groundwork.controller.engine.gate;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Result;
import io.groundwork.agent.query.PortResults.Target;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.ConnectedHosts;
import io.groundwork.controller.engine.facts.FrozenMembers;
import io.groundwork.controller.engine.facts.PortRoutes;
import io.groundwork.controller.engine.facts.PortRoutes.Route;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Proves that the running members of a component answer new connections from other hosts. Their old
 * connections outlive a firewall that has closed, so a healthy cluster proves nothing.
 */
record MemberConnections(RunContext context, PlanContext hosts, MemberComponent component) {

  /**
   * Tests the members that run now: those of a component, and if they answer, those of the earlier
   * components of its cluster.
   */
  static List<Finding> ofCluster(RunContext context, String name) {
    Map<String, Component> components = context.runInputs().components();
    Inventory inventory = context.runInputs().inventory();
    if (!(components.get(name) instanceof MemberComponent own)) {
      return List.of();
    }
    PlanContext hosts = new ConnectedHosts(context).read();
    List<String> names =
        context.runInputs().playbook().plays().stream().map(Play::component).distinct().toList();
    for (int i = names.indexOf(name); i >= 0; i--) {
      if (components.get(names.get(i)) instanceof MemberComponent member
          && Objects.equals(member.cluster(inventory), own.cluster(inventory))) {
        List<Finding> found =
            new MemberConnections(context, hosts, member).findings(hosts.hostsWith(names.get(i)));
        if (!found.isEmpty()) {
          return found;
        }
      }
    }
    return List.of();
  }

  List<Finding> findings(List<Host> members) {
    PortRoutes tests = new PortRoutes(context, hosts);
    List<String> running =
        hosts.hostsWith(name()).stream()
            .filter(host -> !tests.listening(component, host).isEmpty())
            .map(Host::name)
            .toList();
    List<Route> routes = new ArrayList<>();
    for (Host host : members) {
      for (Target target : tests.listening(component, host)) {
        if (LoopbackName.hidesPort(host, hosts.facts(host), target.port())) {
          continue;
        }
        List<Route> remote = PortRoutes.spread(sources(host, target, running), host.name(), target);
        routes.addAll(
            remote.isEmpty() ? List.of(new Route(host.name(), host.name(), target)) : remote);
      }
    }
    Map<Route, Result> failed = tests.failures(routes);
    List<Finding> findings = new ArrayList<>(PortRoutes.lostPackets(failed));
    failed.values().removeIf(result -> result.outcome() == Outcome.LARGE_PACKETS_LOST);
    Map<Route, String> local = new LinkedHashMap<>();
    failed
        .keySet()
        .forEach(each -> local.put(new Route(each.to(), each.to(), each.target()), name()));
    List<Finding> silent = FrozenMembers.among(local, tests).findings();
    findings.addAll(silent);
    failed
        .keySet()
        .removeIf(route -> silent.stream().anyMatch(each -> route.to().equals(each.host())));
    // A member that answers on its own host by now may only have been busy.
    List<Route> again =
        failed.entrySet().stream()
            .filter(each ->
                each.getValue().outcome() == Outcome.SILENT
                    || each.getKey().from().equals(each.getKey().to()))
            .map(Map.Entry::getKey)
            .toList();
    again.forEach(failed::remove);
    failed.putAll(tests.failures(again));
    for (Host host : members) {
      List<Route> own =
          failed.keySet().stream().filter(route -> route.to().equals(host.name())).toList();
      if (!own.isEmpty()) {
        findings.add(blocked(host.name(), own, Objects.requireNonNull(failed.get(own.get(0)))));
      }
      foreign(host).ifPresent(findings::add);
    }
    return findings;
  }

  /** Finds a process that listens in place of the member, such as one that was started by hand. */
  private Optional<Finding> foreign(Host host) {
    String unit = name() + ".service";
    List<Facts.Listener> listeners = hosts.facts(host).listeners();
    if (listeners.stream().anyMatch(each -> each.unit().equals(unit))) {
      return Optional.empty();
    }
    List<Integer> ports = component.servedPorts(hosts, host).stream().map(Target::port).toList();
    return listeners.stream()
        .filter(each -> each.pid() > 0 && ports.contains(each.port()))
        .findFirst()
        .map(each ->
            Finding.error(
                host.name(),
                MemberChecklist.FOREIGN_PROCESS,
                "port %d belongs to %s (process %d), not to %s"
                    .formatted(each.port(), each.process(), each.pid(), unit),
                "that process may have other settings, and the unit cannot start beside it",
                Advice.of(
                    AdviceStep.HostTask.RUN_AS_ROOT.on(host.name(), "kill " + each.pid()),
                    AdviceStep.run("start", "--only", name(), "--limit", host.name()))));
  }

  private String name() {
    return component.schema().name();
  }

  /**
   * Returns hosts for which the port must be open: the other running members, else hosts of other
   * services. A firewall need not know a host that is not installed yet.
   */
  private List<String> sources(Host host, Target target, List<String> running) {
    if (!target.address().equals(host.address())) {
      return List.of(); // The listener is for another network.
    }
    List<String> allowed =
        context.components(host).stream()
            .flatMap(each -> each.requirements(hosts.inventory(), host).ports().stream())
            .filter(port -> port.first() == target.port())
            .flatMap(port -> port.hosts().stream())
            .filter(other -> !other.equals(host.name()))
            .toList();
    List<String> peers = allowed.stream().filter(running::contains).toList();
    return peers.isEmpty() ? allowed.stream().filter(this::runsMember).toList() : peers;
  }

  private boolean runsMember(String host) {
    return hosts.facts().getOrDefault(host, Facts.NONE).listeners().stream()
        .anyMatch(each -> MemberComponent.NAMES.contains(each.unit().replace(".service", "")));
  }

  private Finding blocked(String host, List<Route> routes, Result first) {
    String ports =
        routes.stream()
            .map(each -> String.valueOf(each.target().port()))
            .distinct()
            .collect(Collectors.joining(", "));
    String from = routes.stream().map(Route::from).distinct().collect(Collectors.joining(", "));
    String seen = "new connections to port " + ports + " from " + from + ": " + first.detail();
    if (first.outcome() == Outcome.UNRESOLVED) {
      return Finding.error(
          host,
          NetworkChecklist.CONNECTION,
          seen,
          "only the connections that are already open still work",
          "Add the name to DNS, or to /etc/hosts on " + from + ".");
    }
    return Finding.error(
        host,
        NetworkChecklist.CONNECTION,
        seen,
        name()
            + ".service listens there: unless it has just ended, a firewall or the network keeps new clients out",
        "Allow TCP "
            + ports
            + " on "
            + host
            + " from the cluster's hosts and its clients; 'groundwork check' tests all ports."
            + " With baseline.firewall: open, install adds the rules to a running firewalld.");
  }
}
