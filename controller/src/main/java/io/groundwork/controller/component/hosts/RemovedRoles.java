package io.groundwork.controller.component.hosts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.KafkaClientComponent;
import io.groundwork.controller.component.kafka.migration.FormerEnsemble;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;

/**
 * Names members that Groundwork has started and that still run, although their host no longer has
 * the role. Install does not stop them, except for a {@link FormerEnsemble}. Whether their cluster
 * still needs them is checked by its own component, if the inventory has it.
 */
final class RemovedRoles {
  private RemovedRoles() {}

  /** Returns the paths on every host whose state is needed. */
  static List<String> evidence() {
    List<String> paths = new ArrayList<>(FormerEnsemble.evidence());
    for (MemberComponent each : MemberComponent.ALL) {
      paths.add(ServiceStartRecord.path(unit(each.schema().name())));
      if (each instanceof KafkaClientComponent client) {
        paths.addAll(client.evidence());
      }
    }
    return paths;
  }

  static void check(PlanContext planContext, Findings findings) {
    List<Host> left = FormerEnsemble.of(planContext).members();
    for (Host host : planContext.inventory().hosts().values()) {
      Facts facts = planContext.facts().getOrDefault(host.name(), Facts.NONE);
      for (String role : MemberComponent.NAMES) {
        boolean runs = facts.listeners().stream().anyMatch(each -> each.unit().equals(unit(role)));
        if (runs
            && !host.has(role)
            && !(role.equals(ZooKeeper.NAME) && left.contains(host))
            && facts.files().containsKey(ServiceStartRecord.path(unit(role)))) {
          new HostCheck(findings, host.name(), "removed-role")
              .warning(
                  unit(role) + " runs, but the host does not have the role " + role,
                  "Groundwork neither stops it nor looks after it, and its data stays",
                  "Put the role back. To take the service away, then run groundwork remove --host "
                      + host.name()
                      + ", or groundwork reset for a whole cluster.");
        }
      }
    }
  }

  private static String unit(String role) {
    return role + ".service";
  }
}
