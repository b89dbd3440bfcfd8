package io.groundwork.controller.command;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.moves.PartitionRebalance;
import io.groundwork.controller.component.kafka.partitions.LeadersReturned;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.StageControl;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.plan.UnknownIds;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import java.util.List;

/**
 * Distributes Kafka's partitions evenly over all brokers of the inventory: shows the plan, asks for
 * consent, moves the partitions, and removes the throttles.
 */
public final class RebalanceOperation implements Operation {
  private final RebalanceOptions rebalanceOptions;

  /**
   * The options of a rebalance.
   *
   * @param bytesPerSecond the rate at which each broker may send and receive replicas
   * @param measure what is evened out
   * @param dryRun whether to show the plan only
   * @param consent is requested after the plan has been shown
   */
  public record RebalanceOptions(
      long bytesPerSecond, Measure measure, boolean dryRun, UserConsent consent) {}

  /** What a rebalance evens out. The names are those of the command line. */
  public enum Measure {
    replicas,
    bytes
  }

  public RebalanceOperation(RebalanceOptions rebalanceOptions) {
    this.rebalanceOptions = rebalanceOptions;
  }

  @Override
  public void run(RunContext context) {
    PlanContext planContext =
        new ClusterReader(context).read(rebalanceOptions.dryRun() ? Access.VERIFY : Access.CHANGE);
    if (!planContext.unreachable().isEmpty()) {
      throw new RunAbortedException("some hosts cannot be reached");
    }
    ReviewedChange<?> reviewed =
        new ChangeReview(context, ChangingCommand.REBALANCE)
            .require(planContext, hosts -> new IntendedChange.InCluster(hosts, false));
    PartitionMoveSteps reassignmentGates =
        PartitionMoveSteps.of(planContext).orElseThrow(() -> unknown(planContext));
    PartitionRebalance partitionRebalance =
        new PartitionRebalance(
            new StageControl(context),
            reassignmentGates,
            rebalanceOptions.bytesPerSecond(),
            rebalanceOptions.dryRun());
    int changes =
        reviewed.resume(() ->
            rebalanceOptions.measure() == Measure.bytes
                ? partitionRebalance.planByBytes()
                : partitionRebalance.plan(reassignmentGates.hosts().keySet()));
    if (!rebalanceOptions.dryRun()) {
      reviewed.confirm(
          changes > 0 ? rebalanceOptions.consent() : UserConsent.GIVEN,
          List.of("Partitions to move: " + changes + "."));
      partitionRebalance.run();
      new StageControl(context)
          .run(
              new LeadersReturned(
                  reassignmentGates.brokers(), List.copyOf(reassignmentGates.hosts().keySet())));
    }
    planContext.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private static InvalidInputException unknown(PlanContext planContext) {
    return planContext.inventory().with("kafka").isEmpty()
        ? new InvalidInputException(
            "rebalance",
            "no host has the role kafka",
            "Move the partitions of other brokers with kafka-reassign-partitions.sh.")
        : new InvalidInputException("rebalance", UnknownIds.CAUSE, UnknownIds.NEXT);
  }
}
