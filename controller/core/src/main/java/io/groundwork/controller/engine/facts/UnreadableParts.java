package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the components of hosts that use a path which cannot be read. A repair leaves them out, and
 * goes on with the rest of such a host. For every other change, the host counts as unreachable.
 */
public final class UnreadableParts {
  private final RunContext context;
  private final PlanContext hosts;
  private final Map<String, Set<String>> byHost = new HashMap<>();

  public UnreadableParts(RunContext context, PlanContext hosts) {
    this.context = context;
    this.hosts = hosts;
  }

  public Set<ClusterMember> all() {
    Set<ClusterMember> all = new HashSet<>();
    for (String host : hosts.facts().keySet()) {
      on(host).forEach(component -> all.add(new ClusterMember(host, component)));
    }
    return all;
  }

  /** Returns the names of those on a host, with the components that need them. */
  public Set<String> on(String host) {
    return byHost.computeIfAbsent(host, this::find);
  }

  private Set<String> find(String name) {
    List<UnreadablePath> paths = hosts.facts().getOrDefault(name, Facts.NONE).unreadable();
    Host host = hosts.inventory().hosts().get(name);
    if (paths.isEmpty() || host == null) {
      return Set.of();
    }
    Set<String> parts = new TreeSet<>();
    Map<String, List<FactRequest<?>>> requests = new HashMap<>();
    context.components(host).stream()
        .forEach(each ->
            requests.put(
                each.schema().name(), each.requirements(hosts.inventory(), host).requests()));
    paths.forEach(path -> parts.addAll(users(path, requests)));
    for (int known = 0; known < parts.size(); ) {
      known = parts.size();
      context.components(host).stream()
          .filter(each -> !Collections.disjoint(each.needs(host), parts))
          .toList()
          .forEach(each -> parts.add(each.schema().name()));
    }
    return parts;
  }

  /** Every service may depend on a path in /etc, and on one that no component has asked for. */
  private static Collection<String> users(
      UnreadablePath path, Map<String, List<FactRequest<?>>> requests) {
    List<String> users =
        requests.entrySet().stream()
            .filter(each -> each.getValue().stream().anyMatch(path::isAnswerTo))
            .map(Map.Entry::getKey)
            .toList();
    return users.isEmpty() || path.isIn("/etc") ? requests.keySet() : users;
  }

  /** Returns the hosts for a repair that goes on without these parts. */
  public PlanContext leftOut() {
    Set<ClusterMember> all = all();
    return all.isEmpty() ? hosts : hosts.forRepair(all);
  }

  /**
   * Checks a component against the facts of the machines. It leaves out the findings about these
   * parts, which may take an unreadable path for a missing one.
   */
  public List<Finding> preflight(Component component) {
    String name = component.schema().name();
    Findings findings = context.newFindings();
    if (!hosts.hostsWith(name).isEmpty()) {
      component.preflight(hosts, findings);
    }
    return findings.all().stream()
        .filter(each -> each.host() == null || !on(each.host()).contains(name))
        .toList();
  }

  /**
   * Checks whether a repair can do without them. The component of a cluster that has no members of
   * its own, such as Kubernetes, cannot leave a host out.
   */
  boolean areSpare() {
    return all().stream()
        .map(each -> context.runInputs().components().get(each.component()))
        .allMatch(each ->
            each instanceof MemberComponent member
                ? member.servesWith(hosts.inventory(), host -> isReadable(host, member))
                : !(each instanceof ClusteredComponent));
  }

  private boolean isReadable(Host host, Component component) {
    return hosts.facts().containsKey(host.name())
        && !on(host.name()).contains(component.schema().name());
  }

  /** Ends the sessions of their hosts, and returns the names. The failures have been reported. */
  Set<String> dropHosts() {
    Set<String> dropped = new TreeSet<>();
    hosts
        .facts()
        .forEach((host, facts) -> {
          if (!facts.unreadable().isEmpty()) {
            context
                .sessionPool()
                .drop(
                    host,
                    new SessionException.DiskException(host, facts.unreadable().get(0)),
                    context.executor());
            dropped.add(host);
          }
        });
    context.hostOutcomes().markUnreachable(dropped);
    return dropped;
  }
}
