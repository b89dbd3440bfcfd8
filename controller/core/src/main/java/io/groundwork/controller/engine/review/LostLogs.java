package io.groundwork.controller.engine.review;

import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.FileDamage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.DamageSearch;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the voters that have lost a log. They would start without it, and vote. A start by
 * Groundwork opens their guard, so the review must refuse it.
 */
record LostLogs(RunContext context, PlanContext hosts) {

  /** Returns the findings about the members that a plan starts. */
  List<Finding> ofStarted(ClusterPlan plan) {
    return plan.drifted()
        .flatMap(
            item ->
                startedUnit(item)
                    .flatMap(unit -> beforeStart(item.hostPhase().host(), unit).stream()))
        .distinct()
        .toList();
  }

  private Optional<Finding> beforeStart(String host, String unit) {
    return of(host, unit).or(() -> new DamageSearch(context).ofRunning(hosts, host, unit));
  }

  private static Stream<String> startedUnit(ClusterPlan.Item item) {
    if (item.resource() instanceof Service.ServiceRestarted restarted) {
      return Stream.of(restarted.unit());
    }
    return item.resource() instanceof Service service ? Stream.of(service.unit()) : Stream.empty();
  }

  /** Asks the host only if its guard has noted logs of the unit. */
  Optional<Finding> of(String host, String unit) {
    Facts facts = hosts.facts().getOrDefault(host, Facts.NONE);
    if (!QuorumLogs.UNITS.contains(unit)
        || facts.answer(new PathState(new QuorumLogs(unit).file())).file() == null
        || facts.isListening(unit)
        || !facts.unreadable().isEmpty()) {
      return Optional.empty();
    }
    List<String> directories = new DamageSearch(context).directories(host, unit);
    return directories.isEmpty()
        ? Optional.empty()
        : FileDamage.afterLostLog(host, unit, directories, context.sessionPool())
            .map(FileDamage::finding);
  }
}
