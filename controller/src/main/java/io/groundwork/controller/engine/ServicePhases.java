package io.groundwork.controller.engine;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Phase;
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
}
