package io.groundwork.controller.engine.facts;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Target;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.engine.facts.PortRoutes.Route;
import io.groundwork.controller.preflight.NodeConditions.ConnectionAttempt;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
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
 */
public record FrozenMembers(Map<Route, String> byRoute) {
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
    var failures = tests.failures(List.copyOf(suspects.keySet()));
    failures.values().removeIf(result -> result.outcome() == Outcome.REJECTED);
    suspects.keySet().retainAll(failures.keySet());
    return new FrozenMembers(suspects);
  }

  List<Finding> findings() {
    Map<String, Set<String>> hosts = new LinkedHashMap<>();
    byRoute.forEach(
        (route, component) ->
            hosts.computeIfAbsent(component, each -> new TreeSet<>()).add(route.to()));
    List<Finding> all = new ArrayList<>();
    hosts.forEach(
        (component, frozen) -> frozen.forEach(host -> all.add(finding(component, host, frozen))));
    return all;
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
  public static Finding finding(String component, String host, Set<String> frozen) {
    AdviceStep stop =
        AdviceStep.run(
            "stop", "--only", component, "--limit", String.join(",", new TreeSet<>(frozen)));
    return Finding.error(
        host,
        "frozen",
        component + ".service runs, but does not answer, not even on its own host",
        "unless it is still starting, the process is suspended, stuck in garbage collection or on a disk, or can take no more connections",
        frozen.size() > 1
            ? Advice.of(stop, AdviceStep.run("install"))
            : Advice.of(AdviceStep.run("restart", "--only", component, "--limit", host))
                .or(Advice.Premise.RESTART_REFUSED, stop, AdviceStep.run("install")));
  }
}
