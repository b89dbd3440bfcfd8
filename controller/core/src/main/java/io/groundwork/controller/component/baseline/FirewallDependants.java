package io.groundwork.controller.component.baseline;

import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.UnlistedMember;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Keeps the firewall from shutting out a member that runs on a host without its role. */
record FirewallDependants(PlanContext planContext) implements LiveChecks {
  @Override
  public void checkDependants(
      Map<Resource, Drift> drifted,
      BiPredicate<String, String> isInRun,
      NodeQueries nodeQueries,
      Findings findings) {
    List<String> removed =
        drifted.entrySet().stream()
            .filter(each -> each.getKey() instanceof Firewall)
            .flatMap(each -> each.getValue().differences().stream())
            .flatMap(each -> each.seen().lines())
            .toList();
    for (UnlistedMember member : UnlistedMember.all(planContext)) {
      if (!isReplaced(member) && removed.stream().anyMatch(rule -> serves(rule, member))) {
        findings.add(
            Finding.error(
                null,
                "port-in-use",
                member.host().name() + ": " + member.seen(),
                "the firewall would lose the rules for its connections",
                "Put the role back, or run 'systemctl disable --now "
                    + member.role()
                    + "' there."));
      }
    }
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
