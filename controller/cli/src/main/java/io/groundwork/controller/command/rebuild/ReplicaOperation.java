package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.command.execution.ByteRate;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.moves.ReplicaReplacement;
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
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;

/**
 * Implements {@code rebuild --replica}: a running broker gets a new copy of one partition. The
 * replica moves as in a rebalance, so it passes the same review.
 */
record ReplicaOperation(String host, String partition, boolean dryRun, UserConsent consent)
    implements Operation {
  @Override
  public void run(RunContext context) {
    validate(context.runInputs().inventory());
    PlanContext hosts = new ClusterReader(context).read(dryRun ? Access.VERIFY : Access.CHANGE);
    if (!hosts.facts().containsKey(host)) {
      throw new RunAbortedException("the host cannot be reached");
    }
    ReviewedChange<?> reviewed =
        new ChangeReview(context, ChangingCommand.REBALANCE)
            .require(hosts, all -> new IntendedChange.InCluster(all, false));
    PartitionMoveSteps steps =
        PartitionMoveSteps.of(hosts)
            .orElseThrow(
                () -> context.refuse(host, "not replaced", UnknownIds.CAUSE, UnknownIds.NEXT));
    ReplicaReplacement replacement =
        new ReplicaReplacement(
            new StageControl(context),
            steps,
            host,
            partition,
            context.scope().copyRate().orElse(ByteRate.DEFAULT));
    if (dryRun) {
      replacement.reportPlan();
    } else {
      reviewed.confirm(consent, List.of(replacement.question()));
      replacement.run();
    }
    hosts.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private void validate(Inventory inventory) {
    List<String> brokers = inventory.with(Broker.NAME).stream().map(Host::name).toList();
    if (!brokers.contains(host)) {
      throw new InvalidInputException(
          "--host " + host,
          "the inventory has no such broker",
          brokers.isEmpty()
              ? "Leave --replica out."
              : "Use one of these hosts: " + String.join(", ", brokers));
    } else if (!partition.matches(".+-[0-9]+")) {
      throw new InvalidInputException(
          "--replica " + partition,
          "not the name of a partition",
          "Give the topic and the number, such as orders-2.");
    }
  }
}
