package io.groundwork.controller.component.hosts;

import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.UnlistedMember;
import io.groundwork.inventory.Host;
import java.util.List;

/**
 * Names members that Groundwork has started and that still run, although their host no longer has
 * the role. Install does not stop them, except for the ensemble that a migration has left. Whether
 * their cluster still needs them is checked by its own component, if the inventory has it.
 */
final class RemovedRoles {

  private RemovedRoles() {}

  static void check(PlanContext planContext, Findings findings) {
    for (UnlistedMember member : needed(planContext)) {
      new HostCheck(findings, member.host().name(), MemberChecklist.REMOVED_ROLE)
          .warning(
              member.seen(),
              "Groundwork neither stops it nor looks after it, and its data stays",
              "Put the role back. To take the service away, then run groundwork remove --host "
                  + member.host().name()
                  + " --role "
                  + member.role()
                  + ", or groundwork reset for a whole cluster.");
    }
  }

  /** Refuses a reboot that would stop such a member past the gates of its cluster. */
  static void checkReboot(PlanContext planContext, Host host, Findings findings) {
    for (UnlistedMember member : needed(planContext)) {
      if (member.host().name().equals(host.name())) {
        new HostCheck(findings, host.name(), MemberChecklist.REMOVED_ROLE)
            .error(
                member.seen(),
                "the machine's shutdown would stop it without asking whether its cluster can do without it",
                "Put the role back, or leave the machine out: --limit '!" + host.name() + "'");
      }
    }
  }

  private static List<UnlistedMember> needed(PlanContext planContext) {
    return UnlistedMember.all(planContext).stream()
        .filter(each ->
            MemberComponent.ALL.stream()
                .noneMatch(other -> other.retires(planContext, each.host(), each.role())))
        .toList();
  }
}
