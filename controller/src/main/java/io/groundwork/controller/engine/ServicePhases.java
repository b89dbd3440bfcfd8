package io.groundwork.controller.engine;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.ClusterPlan.Item;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Reduces the phases of an install to the services of the clusters, for the commands that start,
 * stop and restart them. The order is kept: each service comes after those that it needs.
 */
public final class ServicePhases {
  private ServicePhases() {}

  /** Returns the phases that start a clustered service, with only their services as resources. */
  public static PhaseList of(PhaseList phaseList) {
    return of(phaseList, (host, service) -> service);
  }

  /**
   * Returns the same phases with each service replaced by another resource.
   *
   * @param as returns the replacement for a host's service
   */
  public static PhaseList of(PhaseList phaseList, BiFunction<String, Service, Resource> as) {
    List<Phase> phases = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Phase phase : phaseList.phases()) {
      // A second phase of the same component starts the same services.
      if (phase.rollingRestartPolicy() != null && seen.add(phase.component())) {
        Map<String, List<Resource>> work = new LinkedHashMap<>();
        phase
            .resourcesByHost()
            .forEach(
                (host, resources) ->
                    work.put(
                        host,
                        resources.stream()
                            .filter(Service.class::isInstance)
                            .map(resource -> as.apply(host, (Service) resource))
                            .toList()));
        phases.add(phase.with(work));
      }
    }
    return new PhaseList(phases);
  }

  /**
   * Refuses to start services whose files differ from the inventory, because users would start a
   * configuration that no plan has shown.
   *
   * @throws RunAbortedException if there are such files; they have been reported
   */
  public static void requireUnchangedFiles(RunContext context, ClusterPlan plan) {
    boolean settled = true;
    for (String host : plan.itemsByHost().keySet()) {
      List<Item> items = plan.items(host);
      for (Item item : items) {
        if (differs(item, items)) {
          settled = false;
          context.runInputs().events().add(finding(host, item));
        }
      }
    }
    if (!settled) {
      throw new RunAbortedException("install must run first");
    }
  }

  private static boolean differs(Item item, List<Item> all) {
    if (item.resource() instanceof Service service) {
      // A changed file is reported by itself, so the service is not reported again.
      boolean told = all.stream().anyMatch(i -> i.hasDrift() && service.reads(i.resource()));
      return item.observation().error() != null
          || (item.observation().drift().has("restart") && !told);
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
    return new Event.Finding(
        host,
        item.hostPhase().phase().component() + "-files",
        Level.ERROR,
        item.resource().id() + " differs from the inventory",
        "a start would apply changes that no plan has shown",
        "Run 'groundwork plan', then 'groundwork install', which also restarts the services that"
            + " need it.",
        false);
  }
}
