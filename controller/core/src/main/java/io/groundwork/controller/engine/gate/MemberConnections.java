package io.groundwork.controller.engine.gate;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Result;
import io.groundwork.agent.query.PortResults.Target;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.PortRoutes;
import io.groundwork.controller.engine.facts.PortRoutes.Route;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Proves that the running members of a component answer new connections from other hosts. Their old
 * connections outlive a firewall that has closed, so a healthy cluster proves nothing.
 */
record MemberConnections(RunContext context, PlanContext hosts, MemberComponent component) {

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
        List<Route> remote = PortRoutes.spread(sources(host, target, running), host.name(), target);
        routes.addAll(
            remote.isEmpty() ? List.of(new Route(host.name(), host.name(), target)) : remote);
      }
    }
    Map<Route, Result> failed = tests.failures(routes);
    List<Finding> findings = new ArrayList<>(PortRoutes.lostPackets(failed));
    failed.values().removeIf(result -> result.outcome() == Outcome.LARGE_PACKETS_LOST);
    // Once its backlog is full, a frozen process looks like a firewall, except from its own host.
    Map<Route, Result> local =
        tests.failures(
            failed.keySet().stream()
                .map(each -> new Route(each.to(), each.to(), each.target()))
                .distinct()
                .toList());
    for (Host host : members) {
      List<Route> own =
          failed.keySet().stream()
              .filter(
                  route ->
                      route.to().equals(host.name())
                          && (!route.from().equals(route.to()) || local.containsKey(route)))
              .toList();
      if (local.entrySet().stream()
          .anyMatch(
              each ->
                  each.getKey().to().equals(host.name())
                      && each.getValue().outcome() != Outcome.REJECTED)) {
        findings.add(frozen(host.name()));
      } else if (!own.isEmpty()) {
        findings.add(blocked(host.name(), own, Objects.requireNonNull(failed.get(own.get(0)))));
      }
    }
    return findings;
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
        context.runInputs().components().values().stream()
            .filter(each -> host.has(each.schema().name()))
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

  private Finding frozen(String host) {
    return Finding.error(
        host,
        "frozen",
        name() + ".service runs, but does not answer, not even on its own host",
        "unless it is still starting, the process is suspended, stuck in garbage collection or on a disk, or can take no more connections",
        Advice.of(AdviceStep.run("restart", "--only", name(), "--limit", host)));
  }

  private Finding blocked(String host, List<Route> routes, Result first) {
    String ports =
        routes.stream()
            .map(each -> String.valueOf(each.target().port()))
            .distinct()
            .collect(Collectors.joining(", "));
    String from = routes.stream().map(Route::from).distinct().collect(Collectors.joining(", "));
    return Finding.error(
        host,
        "connection",
        "new connections to port " + ports + " from " + from + ": " + first.detail(),
        name()
            + ".service listens there: unless it has just ended, a firewall or the network keeps new clients out",
        "Allow TCP "
            + ports
            + " on "
            + host
            + " from the cluster's hosts and its clients; 'groundwork check' tests all ports.");
  }
}
