package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;

/**
 * A member that Groundwork has started and that still runs, although its host no longer has the
 * role. The inventory has no settings for it, so no gate of its component can protect it.
 */
public record UnlistedMember(Host host, String role, List<Integer> ports) {
  /** Returns those on the hosts that can be reached. */
  public static List<UnlistedMember> all(PlanContext planContext) {
    List<UnlistedMember> all = new ArrayList<>();
    for (Host host : planContext.inventory().hosts().values()) {
      Facts facts = planContext.facts().getOrDefault(host.name(), Facts.NONE);
      for (String role : MemberComponent.NAMES) {
        List<Integer> ports =
            facts.listeners().stream()
                .filter(each -> each.unit().equals(unit(role)))
                .map(each -> each.port())
                .toList();
        if (!ports.isEmpty()
            && !host.has(role)
            && new InstalledMachine(facts).hasStarted(unit(role))) {
          all.add(new UnlistedMember(host, role, ports));
        }
      }
    }
    return all;
  }

  public static String unit(String role) {
    return role + ".service";
  }

  /** Says what is wrong. */
  public String seen() {
    return unit(role) + " runs, but the host does not have the role " + role;
  }
}
