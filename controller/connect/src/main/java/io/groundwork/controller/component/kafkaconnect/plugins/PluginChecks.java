package io.groundwork.controller.component.kafkaconnect.plugins;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Installs the plug-ins, and checks them before a worker starts with a set that is new to it.
 *
 * @param connectors the settings of the inventory's connectors, by name
 */
public record PluginChecks(
    PlanContext planContext, Workers workers, Map<String, Map<String, String>> connectors) {

  /** Returns the phase that all workers pass before the first one stops. */
  public Phase phase() {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    workers
        .reachable()
        .forEach(each -> resources.put(each.name(), PluginSet.of(planContext, each).resources()));
    return new Phase(Worker.NAME, "Plug-ins", resources).withGates(List.copyOf(scans()));
  }

  /** Reports what the gate of that phase would refuse, as far as the files are installed. */
  public void review(NodeQueries nodeQueries, Findings findings) {
    scans().forEach(scan -> scan.report(nodeQueries, findings));
  }

  /** Checks whether a worker gets classes that it was not started with. */
  public boolean changesClasses() {
    return !scans().isEmpty();
  }

  /** Returns one scan for each combination of Java, Kafka and plug-ins that is new to a worker. */
  private List<PluginsLoad> scans() {
    Map<PluginSet, List<Worker>> bySet = new LinkedHashMap<>();
    for (Worker worker : workers.reachable()) {
      PluginSet set = PluginSet.of(planContext, worker);
      if (!set.fingerprint().equals(PluginSet.startedFingerprint(worker))) {
        bySet.computeIfAbsent(set, each -> new ArrayList<>()).add(worker);
      }
    }
    List<PluginsLoad> scans = new ArrayList<>();
    bySet.forEach((set, alike) -> {
      HostJdk jdk = HostJdk.of(planContext, alike.get(0).host());
      scans.add(new PluginsLoad(workers, alike, set, jdk, connectors));
    });
    return scans;
  }
}
