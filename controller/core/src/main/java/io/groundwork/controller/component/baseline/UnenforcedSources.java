package io.groundwork.controller.component.baseline;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the hosts on which nothing limits connections to baseline.clients and monitors. */
record UnenforcedSources(PlanContext planContext, Host host) {
  private static final int LIMIT_MILLIS = 30_000;

  /** Refuses the lists, unless the host accepts that Groundwork does not enforce them. */
  void check(LiveCheck.OnPlannedHost on, Findings findings) {
    if (lists().isEmpty()) {
      return;
    }
    if (!planContext.facts(host).traits().isFirewalldRunning()) {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          NetworkChecklist.FIREWALL,
          "Groundwork cannot enforce " + lists() + ": firewalld does not run",
          "unless another firewall filters, every machine can connect",
          "Start firewalld there, or delete the list.");
    } else if (on.drifted().entrySet().stream().noneMatch(UnenforcedSources::narrowsOwnRule)) {
      checkRules(on.queries(), findings);
    }
  }

  private String lists() {
    BaselineSettings settings = Baseline.settings(host);
    return Stream.concat(
            settings.clients().stream().limit(1).map(first -> "baseline.clients"),
            settings.monitors().stream().limit(1).map(first -> "baseline.monitors"))
        .collect(Collectors.joining(" and "));
  }

  /** A former list with 0.0.0.0/0 has left rules without a source, which the plan removes. */
  private static boolean narrowsOwnRule(Map.Entry<Resource, Drift> drifted) {
    return drifted.getKey() instanceof Firewall
        && drifted.getValue().differences().stream()
            .flatMap(each -> each.seen().lines())
            .anyMatch(rule -> !rule.contains(" source "));
  }

  /** A zone that accepts everything, or a port that was opened by hand, overrides the lists. */
  private void checkRules(NodeQueries nodeQueries, Findings findings) {
    List<Integer> ports =
        FirewallRules.ports(planContext, host, PortUse.SERVING)
            .filter(port -> port.protocol().equals("tcp") && isLimited(port))
            .map(RequiredPort::first)
            .distinct()
            .toList();
    if (ports.isEmpty()) {
      return;
    }
    var answer =
        nodeQueries.ask(
            host.name(), new NodeQuery.AdmittedSources(host.address(), ports, LIMIT_MILLIS));
    if (!answer.isAnswered()) {
      findings.add(LiveChecks.noAnswer(host.name(), "the rules of firewalld", answer.why()));
      return;
    }
    List<String> open =
        answer.answer().byPort().entrySet().stream()
            .filter(each -> each.getValue().contains(HostAnswer.AdmittedSources.EVERYBODY))
            .map(each -> each.getKey() + "/tcp")
            .sorted()
            .toList();
    if (!open.isEmpty()) {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          NetworkChecklist.FIREWALL,
          "firewalld admits everybody to " + String.join(", ", open) + ", despite " + lists(),
          "its zone accepts everything, or has a rule that Groundwork did not add",
          "Find it with firewall-cmd --list-all-zones, and remove it, also with --permanent.");
    }
  }

  private boolean isLimited(RequiredPort port) {
    List<String> sources = Baseline.settings(host).sources(port);
    return !sources.isEmpty() && sources.stream().noneMatch(each -> each.endsWith("/0"));
  }
}
