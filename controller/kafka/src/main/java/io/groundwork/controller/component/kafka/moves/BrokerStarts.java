package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.resource.KafkaQuotas;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.RunControl.PlannedPhases;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.component.shared.setting.SettingOverride;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts or restarts some brokers before the others change, so that replicas can be moved. */
record BrokerStarts(RunControl run, PlanContext before) {

  /** Restarts brokers with their former and their new log directories. */
  void restartWithBoth(List<DroppedDirectories> changes) {
    Inventory both = before.inventory();
    for (DroppedDirectories each : changes) {
      both =
          both.with(
              SettingOverride.with(each.broker().host(), Broker.NAME, "logDirs", each.both()));
    }
    new BrokerStarts(
            run, new PlanContext(both, before.facts(), before.archives(), before.unreachable()))
        .start(DroppedDirectories.hosts(changes));
  }

  /**
   * Applies the components before Kafka, and Kafka up to the start of the brokers on some hosts.
   */
  void start(Set<String> hosts) {
    PlanContext present = run.refreshFacts(before);
    List<Phase> phases = new ArrayList<>();
    for (Phase phase : run.phases(present, run.changeableHosts(), run.selectedComponents())) {
      boolean isBrokers = phase.component().equals(Broker.NAME) && !preparesCluster(phase);
      phases.add(isBrokers ? limited(phase, hosts) : phase);
      if (isBrokers && phase.rollingRestartPolicy() != null) {
        break;
      }
    }
    PlannedPhases plan = run.plan(present, phases);
    run.stopAtError(plan.membersWithoutData());
    plan.apply();
  }

  /** What protects topics and clients comes before the start of any broker. */
  private static boolean preparesCluster(Phase phase) {
    return TopicPhases.changesTopics(phase)
        || phase.has(KafkaQuotas.class)
        || phase.gates().stream().anyMatch(Gate::isPrecondition);
  }

  /**
   * The gates of the whole cluster are left to the rest of the plan: moves may keep them closed.
   */
  private static Phase limited(Phase phase, Set<String> hosts) {
    Map<String, List<Resource>> resources = new LinkedHashMap<>(phase.resourcesByHost());
    resources.keySet().retainAll(hosts);
    return phase
        .with(resources)
        .withSteps(List.of())
        .withGates(
            phase.gates().stream()
                .filter(gate -> gate.host() != null && hosts.contains(gate.host()))
                .toList());
  }
}
