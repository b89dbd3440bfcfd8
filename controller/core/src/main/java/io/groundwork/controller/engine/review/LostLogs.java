package io.groundwork.controller.engine.review;

import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.DamageSearch;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the voters that have lost a log. They would start without it, and vote. A start by
 * Groundwork opens their guard, so the review must refuse it.
 */
record LostLogs(RunContext context, IntendedChange change) {

  List<Finding> findings() {
    return Stream.of(ofStarted(), ofRebooted(), ofLeaving())
        .flatMap(each -> each)
        .distinct()
        .toList();
  }

  static boolean isLostLog(Event event) {
    return event instanceof Finding finding && finding.check().equals(DiskChecklist.DAMAGED_FILE);
  }

  private Stream<Finding> ofStarted() {
    PlanContext hosts = change.plan().planContext();
    return change
        .plan()
        .drifted()
        .flatMap(item ->
            startedUnit(item)
                .flatMap(unit ->
                    search(hosts)
                        .lostLog(hosts, item.host(), unit)
                        .or(() -> search(hosts).ofRunning(hosts, item.host(), unit))
                        .stream()));
  }

  /** The plan of a reboot or a reinstall has no drift for a member that runs. */
  private Stream<Finding> ofRebooted() {
    return Stream.ofNullable(change.outage())
        .filter(outage -> outage.kind().isTemporary())
        .flatMap(outage -> outage.hosts().stream())
        .flatMap(host ->
            QuorumLogs.CHECKED_WHILE_RUNNING.stream()
                .flatMap(unit -> ofRunning(change.plan().planContext(), host.name(), unit)));
  }

  /** A leader restarts before it is removed, and votes until the others have restarted. */
  private Stream<Finding> ofLeaving() {
    IntendedChange.Removal removal = change.removal();
    return removal == null
        ? Stream.empty()
        : removal.components().stream()
            .flatMap(name ->
                removal.hosts().stream()
                    .flatMap(host -> ofRunning(removal.planContext(), host, name + ".service")));
  }

  private Stream<Finding> ofRunning(PlanContext hosts, String host, String unit) {
    return search(hosts).ofRunning(hosts, host, unit).stream();
  }

  private DamageSearch search(PlanContext hosts) {
    return new DamageSearch(context.withInventory(hosts.inventory()));
  }

  private static Stream<String> startedUnit(ClusterPlan.Item item) {
    if (item.resource() instanceof Service.ServiceRestarted restarted) {
      return Stream.of(restarted.unit());
    }
    return item.resource() instanceof Service service ? Stream.of(service.unit()) : Stream.empty();
  }
}
