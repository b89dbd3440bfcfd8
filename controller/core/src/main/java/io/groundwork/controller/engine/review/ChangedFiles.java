package io.groundwork.controller.engine.review;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.report.Event;
import java.util.ArrayList;
import java.util.List;

/** Refuses to start services whose files differ from the inventory: no plan has shown them. */
final class ChangedFiles {
  private ChangedFiles() {}

  static List<Event> findings(ClusterPlan plan) {
    List<Event> findings = new ArrayList<>();
    plan.itemsByHost()
        .forEach(
            (host, items) ->
                items.stream()
                    .filter(item -> differs(item, items) && !staysDown(plan, host))
                    .forEach(item -> findings.add(finding(host, item))));
    return findings;
  }

  /** A reinstalled host also lacks its JDK, which no service of this run reads. */
  private static boolean staysDown(ClusterPlan plan, String host) {
    return plan.planContext().hostsLeftDown().contains(host)
        && plan.items(host).stream().noneMatch(item -> item.resource() instanceof Service);
  }

  private static boolean differs(Item item, List<Item> all) {
    if (item.resource() instanceof Service service) {
      // A changed file is reported by itself, so the service is not reported again.
      boolean told = all.stream().anyMatch(i -> i.hasDrift() && service.reads(i.resource()));
      return item.observation().error() != null
          || (item.observation().drift().needsRestart() && !told);
    }
    Phase phase = item.hostPhase().phase();
    boolean read =
        phase.waitsForRestart()
            || phase.rollingRestartPolicy() != null
            || item.resource() instanceof Archive
            || item.resource() instanceof ProgramFile;
    return read && item.hasDrift();
  }

  private static Event finding(String host, Item item) {
    return Event.Finding.error(
        host,
        item.hostPhase().phase().component() + "-files",
        item.resource().id() + " differs from the inventory",
        "a start would apply changes that no plan has shown",
        "Run 'groundwork plan', then 'groundwork install', which also restarts the services that"
            + " need it.");
  }
}
