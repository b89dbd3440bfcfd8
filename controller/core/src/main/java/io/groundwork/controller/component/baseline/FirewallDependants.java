package io.groundwork.controller.component.baseline;

import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.UnlistedPorts;
import io.groundwork.controller.component.shared.installed.UnlistedMember;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Keeps the firewall from shutting out a member, or pods, that run without their role. */
record FirewallDependants(PlanContext planContext) {

  private static final Pattern FIRST_TCP_PORT =
      Pattern.compile("port=\"([0-9]{1,5})(-[0-9]+)?\" protocol=\"tcp\"");

  void check(Map<Resource, Drift> drifted, NodeQueries nodeQueries, Findings findings) {
    List<String> removed =
        drifted.entrySet().stream()
            .filter(each -> each.getKey() instanceof Firewall)
            .flatMap(each -> each.getValue().differences().stream())
            .flatMap(each -> each.seen().lines())
            .toList();
    Set<Integer> closed = closedPorts(drifted);
    for (Component component : Components.of(planContext.inventory())) {
      if (component instanceof UnlistedPorts ports) {
        ports.checkClosedPorts(planContext, closed, nodeQueries, findings);
      }
    }
    for (UnlistedMember member : UnlistedMember.all(planContext)) {
      if (!isReplaced(member) && removed.stream().anyMatch(rule -> serves(rule, member))) {
        findings.add(
            Finding.error(
                null,
                MemberChecklist.PORT_IN_USE,
                member.host().name() + ": " + member.seen(),
                "the firewall would lose the rules for its connections",
                "Put the role back, or run 'systemctl disable --now "
                    + member.role()
                    + "' there."));
      }
    }
  }

  /** Returns the first port of each removed rule, unless another rule of its host opens that. */
  private static Set<Integer> closedPorts(Map<Resource, Drift> drifted) {
    Set<Integer> closed = new TreeSet<>();
    drifted.forEach((resource, drift) -> {
      if (resource instanceof Firewall firewall) {
        drift.differences().stream()
            .flatMap(each -> FIRST_TCP_PORT.matcher(each.seen()).results())
            .map(each -> Integer.valueOf(each.group(1)))
            .filter(port -> firewall.openings().stream().noneMatch(each -> opens(each, port)))
            .forEach(closed::add);
      }
    });
    return closed;
  }

  private static boolean opens(String opening, int port) {
    String[] range = opening.substring(0, opening.indexOf('/')).split("-", -1);
    return opening.contains("/tcp ")
        && port >= Integer.parseInt(range[0])
        && port <= Integer.parseInt(range[range.length - 1]);
  }

  /** After a migration, this run stops the ensemble itself, once it has proven it unused. */
  private boolean isReplaced(UnlistedMember member) {
    return member.role().equals("zookeeper")
        && !planContext.inventory().with("kafka-controller").isEmpty();
  }

  /** Checks whether a rule of firewalld admits the member's host, or opens one of its ports. */
  private boolean serves(String rule, UnlistedMember member) {
    return planContext.facts(member.host()).addresses().stream()
            .anyMatch(address -> rule.contains("address=\"" + address + "\""))
        || member.ports().stream().anyMatch(port -> rule.contains("port=\"" + port + "\""));
  }
}
