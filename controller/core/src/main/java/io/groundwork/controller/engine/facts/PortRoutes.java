package io.groundwork.controller.engine.facts;

import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Protocol;
import io.groundwork.agent.query.PortResults.Result;
import io.groundwork.agent.query.PortResults.Target;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.preflight.NodeConditions.ConnectionAttempt;
import io.groundwork.controller.preflight.RequiredConnection;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses hosts from which a port is tested, and runs the tests. */
public record PortRoutes(RunContext context, PlanContext hosts) {
  /** Twice this time outlasts the garbage collection of a busy member. */
  private static final int TRY_MILLIS = 4000;

  /** The way from a host to a port of another one, or of itself. */
  public record Route(String from, String to, Target target) {}

  /** Returns the ports on which a member listens now. */
  public List<Target> listening(MemberComponent component, Host host) {
    String unit = component.schema().name() + ".service";
    return component.servedPorts(hosts, host).stream()
        .filter(target ->
            hosts.facts(host).listeners().stream()
                .anyMatch(each -> each.port() == target.port() && each.unit().equals(unit)))
        .toList();
  }

  /**
   * Returns the ways from the next host and from the farthest one in the order of names. All pairs
   * would be too many in a large cluster.
   */
  public static List<Route> spread(Collection<String> sources, String to, Target target) {
    List<String> ring =
        sources.stream()
            .filter(each -> !each.equals(to))
            .distinct()
            .sorted(
                Comparator.<String, Boolean>comparing(each -> each.compareTo(to) < 0)
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    return ring.isEmpty()
        ? List.of()
        : Stream.of(ring.get(0), ring.get(ring.size() / 2))
            .distinct()
            .map(from -> new Route(from, to, target))
            .toList();
  }

  /**
   * Returns the ways that have failed. A host that cannot be asked is reported as lost by its
   * session.
   */
  public Map<Route, Result> failures(List<Route> routes) {
    Map<Route, Result> failures = new LinkedHashMap<>();
    HostExecutor.awaitAll(
            routes.stream()
                .collect(Collectors.groupingBy(Route::from, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(own -> context.executor().start(() -> test(own)))
                .toList())
        .forEach(failures::putAll);
    failures.values().removeIf(result -> result.outcome() == Outcome.ANSWERED);
    return failures;
  }

  private Map<Route, Result> test(List<Route> routes) {
    List<Result> results =
        context
            .sessionPool()
            .ask(
                routes.get(0).from(),
                new PortResults.Query(routes.stream().map(Route::target).toList(), TRY_MILLIS))
            .mapOrElse(PortResults::all, List.of());
    Map<Route, Result> byRoute = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(routes.size(), results.size()); i++) {
      byRoute.put(routes.get(i), results.get(i));
    }
    return byRoute;
  }

  /** Sends large packets to one port of each host, while the test listeners are open. */
  List<Finding> largePackets(List<ConnectionAttempt> attempts) {
    Map<String, List<ConnectionAttempt>> byHost =
        attempts.stream()
            .filter(each -> each.result().isOpen())
            .collect(Collectors.groupingBy(each -> each.connection().to()));
    List<Route> routes = new ArrayList<>();
    for (Host host : hosts.inventory().hosts().values()) {
      List<ConnectionAttempt> passed = byHost.getOrDefault(host.name(), List.of());
      passed.stream()
          .flatMap(each -> target(host, each))
          .findFirst()
          .ifPresent(target ->
              routes.addAll(
                  spread(
                      passed.stream()
                          .map(ConnectionAttempt::connection)
                          .filter(each -> each.portEndpoint().port() == target.port())
                          .map(RequiredConnection::from)
                          .toList(),
                      host.name(),
                      target)));
    }
    return lostPackets(failures(routes));
  }

  private Stream<Target> target(Host host, ConnectionAttempt attempt) {
    int port = attempt.connection().portEndpoint().port();
    return attempt.listener().isOpen()
        ? Stream.of(new Target(host.address(), port, Protocol.TEST_LISTENER))
        : MemberComponent.ALL.stream()
            .filter(each -> host.has(each.schema().name()))
            .flatMap(each -> listening(each, host).stream())
            .filter(each -> each.port() == port && each.protocol().takesLargePackets);
  }

  /** Returns a finding for each host at which large packets have not arrived. */
  public static List<Finding> lostPackets(Map<Route, Result> failures) {
    Map<String, Set<String>> sources = new TreeMap<>();
    failures.forEach((route, result) -> {
      if (result.outcome() == Outcome.LARGE_PACKETS_LOST) {
        sources.computeIfAbsent(route.to(), to -> new TreeSet<>()).add(route.from());
      }
    });
    return sources.entrySet().stream()
        .map(each ->
            Finding.error(
                each.getKey(),
                NetworkChecklist.MTU,
                "connections from "
                    + String.join(", ", each.getValue())
                    + " open, but large packets do not arrive",
                "something on the way has a smaller MTU than the hosts, so replication and clients stall under load",
                "Compare the MTU of these hosts (ip link) with that of the switches and tunnels between them, and allow ICMP 'fragmentation needed'."))
        .toList();
  }
}
