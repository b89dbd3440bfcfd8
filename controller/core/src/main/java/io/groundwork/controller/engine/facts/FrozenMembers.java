package io.groundwork.controller.engine.facts;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.HostAnswer.UnitActivity;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Target;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.engine.facts.PortRoutes.Route;
import io.groundwork.controller.preflight.NodeConditions.ConnectionAttempt;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members that explain unanswered test connections. Once its backlog is full, a frozen process
 * looks like a firewall, except from its own host.
 *
 * @param byRoute the component for each way from a host to its own silent port
 * @param working the ways whose process has read or written during the test, and so is not frozen
 */
public record FrozenMembers(Map<Route, String> byRoute, Set<Route> working) {
  private static final int SYSTEMD_MILLIS = 10_000;

  static FrozenMembers behind(List<ConnectionAttempt> attempts, PortRoutes tests) {
    List<ConnectionAttempt> unanswered =
        attempts.stream().filter(each -> each.result().error() == SystemError.NO_ANSWER).toList();
    Map<Route, String> suspects = new LinkedHashMap<>();
    for (MemberComponent component : MemberComponent.ALL) {
      String name = component.schema().name();
      for (Host host : tests.hosts().hostsWith(name)) {
        if (unanswered.stream().noneMatch(each -> each.connection().to().equals(host.name()))) {
          continue;
        }
        for (Target target : tests.listening(component, host)) {
          Route local = new Route(host.name(), host.name(), target);
          if (unanswered.stream().anyMatch(each -> hasSamePort(each, local))) {
            suspects.put(local, name);
          }
        }
      }
    }
    return among(suspects, tests);
  }

  /** Tests the ways from hosts to their own ports, each given with its component. */
  public static FrozenMembers among(Map<Route, String> suspects, PortRoutes tests) {
    Map<Route, Long> before = bytes(suspects, tests);
    var failures = tests.failures(List.copyOf(suspects.keySet()));
    failures
        .values()
        .removeIf(result ->
            result.outcome() == Outcome.REJECTED || result.outcome() == Outcome.UNRESOLVED);
    Map<Route, String> silent = new LinkedHashMap<>(suspects);
    silent.keySet().retainAll(failures.keySet());
    Map<Route, Long> after = bytes(silent, tests);
    after
        .entrySet()
        .removeIf(each -> each.getValue() <= before.getOrDefault(each.getKey(), Long.MAX_VALUE));
    return new FrozenMembers(silent, after.keySet());
  }

  /** Reads how much the processes have read and written, which includes their connections. */
  private static Map<Route, Long> bytes(Map<Route, String> members, PortRoutes tests) {
    Map<Route, Long> bytes = new HashMap<>();
    members.forEach((route, component) ->
        tests
            .context()
            .sessionPool()
            .ask(route.to(), new NodeQuery.UnitWork(component + ".service", SYSTEMD_MILLIS))
            .optional()
            .map(UnitActivity::bytes)
            .ifPresent(count -> bytes.put(route, count)));
    return bytes;
  }

  public List<Finding> findings() {
    Map<String, Set<String>> hosts = new LinkedHashMap<>();
    List<Finding> all = new ArrayList<>();
    byRoute.forEach((route, component) -> {
      if (working.contains(route)) {
        all.add(saturated(component, route));
      } else {
        hosts.computeIfAbsent(component, each -> new TreeSet<>()).add(route.to());
      }
    });
    hosts.forEach(
        (component, frozen) -> frozen.forEach(host -> all.add(finding(component, host, frozen))));
    return all;
  }

  private static Finding saturated(String component, Route route) {
    int port = route.target().port();
    return Finding.error(
        route.to(),
        MemberChecklist.SATURATED,
        component + ".service works, but takes no new connections on port " + port,
        "unless it is still starting, it is at a limit such as max.connections, or overloaded; its present clients may still be served",
        "List its clients on the host with 'ss -tn sport = :%d'. Stop those with too many connections, then raise the limit if they need them. If there are few, run 'groundwork restart --only %s --limit %s'."
            .formatted(port, component, route.to()));
  }

  boolean explain(ConnectionAttempt attempt) {
    return byRoute.keySet().stream().anyMatch(route -> hasSamePort(attempt, route));
  }

  private static boolean hasSamePort(ConnectionAttempt attempt, Route route) {
    return attempt.connection().to().equals(route.to())
        && attempt.connection().portEndpoint().port() == route.target().port();
  }

  /**
   * Reports a member that does not answer on its own host. Unlike a restart, its stop needs neither
   * the inventory's files nor the gates of all other members.
   *
   * @param frozen the hosts of all such members of the component. The restart of one would wait for
   *     the others
   */
  private static Finding finding(String component, String host, Set<String> frozen) {
    AdviceStep stop =
        AdviceStep.run(
            "stop", "--only", component, "--limit", String.join(",", new TreeSet<>(frozen)));
    return Finding.error(
        host,
        MemberChecklist.FROZEN,
        component + ".service runs, but does not answer, not even on its own host",
        "unless it is still starting, the process is suspended, or stuck in garbage collection or on a disk",
        frozen.size() > 1
            ? Advice.of(stop, AdviceStep.run("install"))
            : Advice.of(AdviceStep.run("restart", "--only", component, "--limit", host))
                .or(Advice.Premise.RESTART_REFUSED, stop, AdviceStep.run("install")));
  }
}
