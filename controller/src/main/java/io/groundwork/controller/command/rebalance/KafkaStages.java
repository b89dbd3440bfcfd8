package io.groundwork.controller.command.rebalance;

import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.SettingOverride;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.GateRunner;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.engine.PhaseScheduler;
import io.groundwork.controller.engine.PlanEffects;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Applies parts of a plan, so that replicas can be moved between them. */
record KafkaStages(RunContext context) {

  /** Checks whether a plan changes topics. */
  static boolean changesTopics(ClusterPlan plan) {
    return plan.itemsByHost().values().stream()
        .flatMap(List::stream)
        .anyMatch(item -> item.hasDrift() && item.resource() instanceof KafkaTopics);
  }

  private static boolean isTopics(Phase phase) {
    return phase.component().equals(Broker.NAME)
        && phase.title().equals(TopicPhases.AFTER_RESTARTS);
  }

  /**
   * Starts the brokers on these hosts, and leaves the others as they are.
   *
   * @return the state of the hosts afterwards
   */
  PlanContext start(PlanContext planContext, Set<String> hosts) {
    applyUpToStart(context, planContext, hosts);
    return new Preflight(context).refreshFacts(planContext);
  }

  /**
   * Restarts brokers with their former and their new log directories.
   *
   * @return the state of the hosts afterwards
   */
  PlanContext restartWithBoth(PlanContext planContext, List<DroppedDirectories> changes) {
    Inventory both = planContext.inventory();
    Set<String> hosts = new TreeSet<>();
    for (DroppedDirectories each : changes) {
      both =
          both.with(
              SettingOverride.with(each.broker().host(), Broker.NAME, "logDirs", each.both()));
      hosts.add(each.broker().name());
    }
    applyUpToStart(
        context.withInventory(both),
        new PlanContext(
            both, planContext.facts(), planContext.archives(), planContext.unreachable()),
        hosts);
    return new Preflight(context).refreshFacts(planContext);
  }

  /**
   * Applies the components before Kafka, and Kafka up to the start of the brokers on some hosts.
   */
  private static void applyUpToStart(RunContext run, PlanContext before, Set<String> hosts) {
    PlanContext planContext = new Preflight(run).refreshFacts(before);
    List<Phase> phases = new ArrayList<>();
    for (Phase phase : PhaseList.of(run, planContext).phases()) {
      boolean isBrokers =
          phase.component().equals(Broker.NAME)
              && !phase.title().equals(TopicPhases.BEFORE_RESTARTS);
      phases.add(isBrokers ? limited(phase, hosts) : phase);
      if (isBrokers && phase.rollingRestartPolicy() != null) {
        break;
      }
    }
    ClusterPlan plan = new Planner(run).plan(new PhaseList(phases), planContext);
    run.stopAtError(new PlanEffects(plan, run.sessionPool(), Map.of()).membersWithoutData());
    apply(run, plan, run.gateRunner(plan.phaseList()));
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

  /**
   * Applies a plan in two parts: up to the phase for topics, and from there on.
   *
   * @param between gets the state of the hosts after the first part
   */
  void applyAroundTopics(ClusterPlan plan, GateRunner gateRunner, Consumer<PlanContext> between) {
    List<Phase> phases = plan.phaseList().phases();
    int topics = (int) phases.stream().takeWhile(phase -> !isTopics(phase)).count();
    if (topics == phases.size()) {
      new PhaseScheduler(context, gateRunner).apply(plan);
      between.accept(new Preflight(context).refreshFacts(plan.planContext()));
      return;
    }
    apply(context, part(plan, phases.subList(0, topics)), gateRunner);
    between.accept(new Preflight(context).refreshFacts(plan.planContext()));
    new PhaseScheduler(context, gateRunner)
        .apply(part(plan, phases.subList(topics, phases.size())));
  }

  private ClusterPlan part(ClusterPlan plan, List<Phase> phases) {
    return new Planner(context).plan(new PhaseList(phases), plan.planContext());
  }

  /** Applies a part after which every host has more to do. */
  private static void apply(RunContext run, ClusterPlan part, GateRunner gateRunner) {
    new PhaseScheduler(run, gateRunner).apply(part);
    run.hostOutcomes().markIncomplete(part.planContext().facts().keySet());
    run.cancellation().throwIfCancelled();
  }
}
