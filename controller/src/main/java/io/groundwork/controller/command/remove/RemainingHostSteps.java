package io.groundwork.controller.command.remove;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.LiveCheckRunner;
import io.groundwork.controller.engine.LiveVerification;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.engine.PhaseScheduler;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.RestartRisks;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Performs the steps of the remaining hosts when a host leaves their clusters. Each step changes
 * nothing if it is already complete.
 */
final class RemainingHostSteps {
  private final RunContext context;
  private final PlanContext planContext;
  private final String leavingHost;

  /**
   * @param context the run context of the remaining hosts
   * @param planContext the plan context of the remaining hosts
   * @param leavingHost the name of the leaving host
   */
  RemainingHostSteps(RunContext context, PlanContext planContext, String leavingHost) {
    this.context = context;
    this.planContext = planContext;
    this.leavingHost = leavingHost;
  }

  /** Shows what would change on the remaining hosts in the current state. */
  void report() {
    plan(all()).report(context, true);
  }

  /**
   * Reports what the changes of the remaining hosts cost, and checks that the inventory accepts it.
   */
  void requireChangesAccepted() {
    ClusterPlan plan = plan(all());
    new LiveCheckRunner(context).requireChanges(plan);
    RestartRisks.requireAccepted(context, plan);
    List<Phase> topics =
        PhaseList.of(context, planContext).phases().stream()
            .filter(TopicPhases::changesTopics)
            .toList();
    if (plan(new PhaseList(topics)).hasDrift()) {
      String text = "topics differ from the inventory; remove leaves them to the next install";
      context.runInputs().events().add(new Event.Note(null, HostRemoval.KAFKA, text));
    }
  }

  /**
   * Checks that the remaining brokers hold all partitions, and the leaving one none.
   *
   * @param meanwhile when new partitions may have been placed on it, for the message: "while ..."
   * @param next what the user can do then
   */
  void requireNoPartitionsOnLeavingHost(String meanwhile, String next) {
    Set<Integer> stay = RemoveOperation.createReassignmentGates(planContext).hosts().keySet();
    List<Answer.Layout> seen = new ArrayList<>();
    context
        .gateRunner()
        .requireOpen(
            List.of(RemoveOperation.createReassignmentGates(planContext).locationGate(seen::add)));
    List<String> left =
        seen.get(seen.size() - 1).partitions().stream()
            .filter(partitionLayout -> !stay.containsAll(partitionLayout.replicas()))
            .map(PartitionLayout::toString)
            .toList();
    if (!left.isEmpty()) {
      throw context.refuse(
          null,
          leavingHost + " holds partitions again: " + Format.shortList(left),
          "they were created while " + meanwhile,
          next);
    }
  }

  /** Removes the host from the member list of the ZooKeeper ensemble. */
  void removeFromEnsemble() {
    apply(context, planContext, phases(Set.of(HostRemoval.ZOOKEEPER)).phases());
  }

  /**
   * Removes all other references to the host from the remaining hosts, and verifies their clusters.
   */
  void finish() {
    PhaseList all = all();
    apply(context, planContext, all.phases());
    new LiveVerification(context.gateRunner(all))
        .requireOpen(all, planContext, context.hostOutcomes());
    planContext.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private ClusterPlan plan(PhaseList phaseList) {
    return new Planner(context).plan(phaseList, planContext);
  }

  private PhaseList all() {
    return phases(context.scope().selectedComponents());
  }

  private PhaseList phases(Set<String> only) {
    RunInputs runInputs = context.runInputs();
    PhaseList install =
        PhaseList.of(
            runInputs.playbook(),
            runInputs.components(),
            planContext,
            context.scope().changeableHosts(),
            only);
    return new PhaseList(TopicPhases.leaveTopics(install.phases()));
  }

  /**
   * Applies phases to the hosts of the plan context. The hosts do not count as complete yet,
   * because further steps follow.
   */
  static void apply(RunContext on, PlanContext planContext, List<Phase> phases) {
    PhaseList phaseList = new PhaseList(phases);
    ClusterPlan plan = new Planner(on).plan(phaseList, planContext);
    if (plan.hasDrift()) {
      new PhaseScheduler(on, on.gateRunner(phaseList)).apply(plan);
    }
    on.hostOutcomes().markIncomplete(planContext.facts().keySet());
    on.cancellation().throwIfCancelled();
  }
}
