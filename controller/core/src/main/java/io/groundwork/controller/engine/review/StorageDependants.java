package io.groundwork.controller.engine.review;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.StorageProvider;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.List;

/** Asks every {@link StorageProvider} who uses the storage that a command takes away. */
record StorageDependants(RunContext context) {
  /**
   * @param question receives the sentences that name an outage
   */
  List<Finding> check(IntendedChange change, Collection<String> question) {
    IntendedChange.Removal removal = change.removal();
    Outage outage = removal == null ? change.outage() : outage(removal, change.deletesData());
    if (outage == null) {
      return List.of();
    }
    PlanContext hosts = removal == null ? change.plan().planContext() : removal.planContext();
    Findings findings = new Findings();
    for (StorageProvider provider : context.components(StorageProvider.class)) {
      provider.checkDependants(hosts, outage, context.sessionPool(), this::condition, findings);
    }
    question.addAll(findings.losses());
    return findings.all();
  }

  private Outage outage(IntendedChange.Removal removal, boolean deletesData) {
    return new Outage(
        deletesData ? Outage.Kind.DELETION : Outage.Kind.UNINSTALL,
        removal.planContext().inventory().hosts().values().stream()
            .filter(host -> removal.hosts().contains(host.name()))
            .filter(host -> removal.planContext().facts().containsKey(host.name()))
            .toList(),
        context.components().stream()
            .filter(component -> removal.components().contains(component.schema().name()))
            .toList());
  }

  private Condition condition(Host host) {
    return context
        .sessionPool()
        .session(host.name())
        .gatherConditions(new ConditionRequest(host.address(), List.of(), List.of(), false));
  }
}
