package io.groundwork.controller.command.status;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Says which clients firewalld admits. The gates cannot, since they connect from the cluster's own
 * hosts.
 */
public final class ClientAccess {
  private static final int LIMIT_MILLIS = 30_000;

  private final PlanContext planContext;
  private final NodeQueries nodeQueries;

  /** What holds for an endpoint of a component. The endpoints stand between the two texts. */
  private record Admission(
      String component, Level level, String before, String after, String nextStep) {
    Admission(String component, Level level, String before, String after) {
      this(component, level, before, after, "");
    }
  }

  private record ClientEndpoint(String text, Admission admission) {}

  ClientAccess(PlanContext planContext, NodeQueries nodeQueries) {
    this.planContext = planContext;
    this.nodeQueries = nodeQueries;
  }

  /** Returns the lines of the selected components; none for hosts without a running firewalld. */
  public static List<StatusLine> lines(RunContext context, PlanContext planContext) {
    return new ClientAccess(planContext, context.sessionPool())
        .lines(context.executor()).stream()
            .filter(line -> context.selectedComponents().contains(line.component()))
            .toList();
  }

  List<StatusLine> lines(HostExecutor executor) {
    var answers =
        planContext.hostsWith(Baseline.NAME).stream()
            // With 'off', the facts of an install are from before it has stopped firewalld.
            .filter(host ->
                planContext.facts(host).traits().isFirewalldRunning()
                    && Baseline.settings(host).firewall() != BaselineSettings.Firewall.OFF)
            .map(host -> executor.start(() -> endpoints(host)))
            .toList();
    Map<Admission, List<String>> groups = new LinkedHashMap<>();
    HostExecutor.awaitAll(answers).stream()
        .flatMap(List::stream)
        .forEach(each ->
            groups.computeIfAbsent(each.admission(), key -> new ArrayList<>()).add(each.text()));
    List<StatusLine> lines = new ArrayList<>();
    groups.forEach((each, endpoints) ->
        lines.add(
            new StatusLine(
                    each.component(),
                    null,
                    "clients",
                    each.level(),
                    each.before() + Format.shortList(endpoints) + each.after())
                .endingWith(each.nextStep())));
    return lines;
  }

  private List<ClientEndpoint> endpoints(Host host) {
    Map<Integer, String> owners = new TreeMap<>();
    Set<Integer> ofMonitors = new HashSet<>();
    Set<String> internal = new HashSet<>();
    for (Component component : Components.of(planContext.inventory())) {
      String name = component.schema().name();
      if (host.has(name)) {
        HostRequirements requirements = component.requirements(planContext.inventory(), host);
        for (RequiredPort port : requirements.ports(planContext, PortUse.SERVING)) {
          if (port.clients() && port.first() == port.last()) {
            owners.putIfAbsent(port.first(), name);
            internal.addAll(port.networks());
            if (port.outsiders() == RequiredPort.Outsiders.MONITORS
                && !Baseline.settings(host).monitors().isEmpty()) {
              ofMonitors.add(port.first());
            }
          }
        }
      }
    }
    if (owners.isEmpty()) {
      return List.of();
    }
    var answer =
        nodeQueries
            .ask(
                host.name(),
                new NodeQuery.AdmittedSources(
                    host.address(), List.copyOf(owners.keySet()), LIMIT_MILLIS))
            .map(found -> clients(host, found.byPort(), internal));
    return owners.entrySet().stream()
        .map(port ->
            new ClientEndpoint(
                IpAddresses.endpoint(host.address(), port.getKey()),
                admission(host, port.getValue(), port.getKey(), answer, ofMonitors)))
        .toList();
  }

  /** Leaves out the cluster's own hosts and networks, unless the baseline lists them. */
  private Map<Integer, List<String>> clients(
      Host host, Map<Integer, List<String>> admitted, Set<String> networks) {
    Set<String> internal = new HashSet<>(networks);
    planContext.inventory().hosts().values().forEach(each -> internal.add(each.address()));
    planContext.facts().values().forEach(facts -> internal.addAll(facts.addresses()));
    Baseline.settings(host).clients().forEach(client -> internal.remove(client.text()));
    Baseline.settings(host).monitors().forEach(monitor -> internal.remove(monitor.text()));
    Map<Integer, List<String>> clients = new TreeMap<>(admitted);
    clients.replaceAll(
        (port, sources) -> sources.stream().filter(each -> !internal.contains(each)).toList());
    return clients;
  }

  private static Admission admission(
      Host host,
      String component,
      int port,
      QueryResult<Map<Integer, List<String>>> answer,
      Set<Integer> ofMonitors) {
    if (!answer.isAnswered()) {
      return new Admission(
          component, Level.WARNING, "it is unknown whom firewalld admits to ", ": " + answer.why());
    }
    List<String> clients = answer.answer().getOrDefault(port, List.of());
    if (!clients.isEmpty()) {
      String who =
          clients.contains(HostAnswer.AdmittedSources.EVERYBODY)
              ? "everybody"
              : (ofMonitors.contains(port) ? "monitors from " : "clients from ")
                  + Format.shortList(clients);
      return new Admission(component, Level.PASS, "firewalld admits " + who + " to ", "");
    }
    if (ofMonitors.contains(port)) {
      String next = "Run install, which opens the ports for baseline.monitors.";
      return new Admission(
          component, Level.WARNING, "firewalld admits no monitor to ", ". " + next, next);
    }
    // Next to a port for clients, a closed one is usually intended, as ZooKeeper's is.
    boolean isShut =
        answer.answer().entrySet().stream()
            .allMatch(each -> ofMonitors.contains(each.getKey()) || each.getValue().isEmpty());
    return new Admission(
        component,
        isShut ? Level.WARNING : Level.PASS,
        "firewalld admits no client to ",
        ". " + Baseline.howToAdmitClients(host),
        Baseline.howToAdmitClients(host));
  }
}
