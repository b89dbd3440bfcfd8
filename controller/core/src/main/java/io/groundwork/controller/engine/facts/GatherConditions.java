package io.groundwork.controller.engine.facts;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.agent.condition.Condition.PortEndpoint;
import io.groundwork.agent.condition.EndpointResult;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.preflight.NodeConditions;
import io.groundwork.controller.preflight.NodeConditions.ConnectionAttempt;
import io.groundwork.controller.preflight.RequiredConnection;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.TimeSpent.Kind;
import io.groundwork.controller.session.Session;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Gathers the conditions of every host. At the same time it opens temporary listeners on the
 * required ports, and the hosts that will use those ports try to connect. Leaves nothing behind:
 * the listeners close at the end of this step, after their own timeout, or with the agent.
 */
public final class GatherConditions {
  private static final int CONNECT_TIMEOUT_MILLIS = 2000;

  /**
   * How long the listeners stay open: enough for all hosts to connect, but too short to disturb a
   * later run.
   */
  private static final int OPEN_MILLIS = 20_000;

  private final RunContext context;
  private final boolean measuresDisks;

  public GatherConditions(RunContext context, boolean measuresDisks) {
    this.context = context;
    this.measuresDisks = measuresDisks;
  }

  /** The conditions of a host and the offset of its clock. */
  private record HostConditions(Condition condition, long clockOffsetMillis) {}

  public NodeConditions gatherConditions(PlanContext planContext) {
    Set<String> hosts = planContext.facts().keySet();
    Map<String, CompletableFuture<HostConditions>> seen =
        start(
            hosts,
            host -> gatherHostConditions(planContext.inventory().hosts().get(host), planContext));
    Connections connections = tryConnections(planContext);
    HostExecutor.awaitAll(List.copyOf(seen.values()));
    Map<String, Condition> conditions = new LinkedHashMap<>();
    Map<String, Long> clockOffsetMillis = new LinkedHashMap<>();
    seen.forEach((host, future) -> {
      conditions.put(host, HostExecutor.join(future).condition());
      clockOffsetMillis.put(host, HostExecutor.join(future).clockOffsetMillis());
    });
    return new NodeConditions(
        conditions, clockOffsetMillis, connections.attempts(), connections.portFindings());
  }

  private HostConditions gatherHostConditions(
      @org.jspecify.annotations.Nullable Host host, PlanContext planContext) {
    if (host == null) {
      throw new IllegalArgumentException("a host that is not in the inventory");
    }
    context.report(new Event.HostActivity(host.name(), "checking the machine"));
    List<String> places = new ArrayList<>();
    for (Component component : context.components(host)) {
      places.addAll(component.requirements(planContext.inventory(), host).writtenDirectories());
    }
    places.removeIf(planContext.facts(host)::isUnreadable);
    List<String> names =
        planContext.inventory().hosts().values().stream()
            .map(each -> IpAddresses.isLiteral(each.address()) ? each.name() : each.address())
            .distinct()
            .toList();
    List<String> optionalNames =
        planContext.inventory().hosts().values().stream()
            .filter(each -> IpAddresses.isLiteral(each.address()))
            .map(Host::name)
            .toList();
    Session session = context.sessionPool().session(host.name());
    ConditionRequest conditionRequest =
        new ConditionRequest(host.address(), names, optionalNames, places, measuresDisks);
    return context.measure(
        host.name(),
        Kind.LOOK,
        "",
        "checking the machine",
        () -> {
          long clockOffsetMillis = session.clockOffsetMillis();
          return new HostConditions(session.gatherConditions(conditionRequest), clockOffsetMillis);
        });
  }

  private record Connections(List<ConnectionAttempt> attempts, List<Finding> portFindings) {}

  private Connections tryConnections(PlanContext planContext) {
    List<RequiredConnection> needed = RequiredConnection.needed(planContext, context.components());
    Map<String, Set<PortEndpoint>> endpoints = new LinkedHashMap<>();
    Map<String, List<RequiredConnection>> tries = new LinkedHashMap<>();
    for (RequiredConnection each : needed) {
      endpoints.computeIfAbsent(each.to(), to -> new LinkedHashSet<>()).add(each.portEndpoint());
      tries.computeIfAbsent(each.from(), from -> new ArrayList<>()).add(each);
    }
    try {
      Map<PortEndpoint, EndpointResult> listeners = opened(endpoints);
      List<ConnectionAttempt> attempts = new ArrayList<>();
      joined(start(tries.keySet(), from -> connectFrom(from, tries.getOrDefault(from, List.of()))))
          .forEach((from, results) -> {
            List<RequiredConnection> own = tries.getOrDefault(from, List.of());
            for (int i = 0; i < own.size(); i++) {
              RequiredConnection c = own.get(i);
              EndpointResult listener =
                  listeners.getOrDefault(c.portEndpoint(), EndpointResult.OPEN);
              attempts.add(new ConnectionAttempt(c, results.get(i), listener));
            }
          });
      PortRoutes routes = new PortRoutes(context, planContext);
      List<Finding> findings = new ArrayList<>(routes.largePackets(attempts));
      FrozenMembers frozen = FrozenMembers.behind(attempts, routes);
      attempts.removeIf(frozen::explain);
      findings.addAll(frozen.findings());
      return new Connections(attempts, findings);
    } finally {
      joined(
          start(
              endpoints.keySet(),
              host -> {
                context.sessionPool().session(host).closeListeners();
                return host;
              }));
    }
  }

  private Map<PortEndpoint, EndpointResult> opened(Map<String, Set<PortEndpoint>> endpoints) {
    Map<PortEndpoint, EndpointResult> listeners = new HashMap<>();
    joined(start(endpoints.keySet(), host -> open(host, endpoints.getOrDefault(host, Set.of()))))
        .values()
        .forEach(listeners::putAll);
    return listeners;
  }

  private Map<PortEndpoint, EndpointResult> open(String host, Set<PortEndpoint> endpoints) {
    List<PortEndpoint> asked = List.copyOf(endpoints);
    List<EndpointResult> results = context.sessionPool().session(host).open(asked, OPEN_MILLIS);
    Map<PortEndpoint, EndpointResult> listeners = new HashMap<>();
    for (int i = 0; i < asked.size(); i++) {
      listeners.put(asked.get(i), results.get(i));
    }
    return listeners;
  }

  private List<EndpointResult> connectFrom(String from, List<RequiredConnection> connections) {
    List<PortEndpoint> endpoints =
        connections.stream().map(RequiredConnection::portEndpoint).toList();
    Session session = context.sessionPool().session(from);
    return context.measure(
        from,
        Kind.LOOK,
        "",
        "testing connections",
        () -> session.tryConnections(endpoints, CONNECT_TIMEOUT_MILLIS));
  }

  private <T> Map<String, CompletableFuture<T>> start(Set<String> hosts, Function<String, T> work) {
    HostExecutor executor = context.executor();
    Map<String, CompletableFuture<T>> futures = new LinkedHashMap<>();
    hosts.forEach(
        h -> futures.put(h, executor.start(() -> executor.runWithHostLimit(() -> work.apply(h)))));
    context.cancellation().onCancel(() -> futures.values().forEach(future -> future.cancel(true)));
    return futures;
  }

  private static <T> Map<String, T> joined(Map<String, CompletableFuture<T>> futures) {
    HostExecutor.awaitAll(List.copyOf(futures.values()));
    Map<String, T> results = new LinkedHashMap<>();
    futures.forEach((host, future) -> results.put(host, HostExecutor.join(future)));
    return results;
  }
}
