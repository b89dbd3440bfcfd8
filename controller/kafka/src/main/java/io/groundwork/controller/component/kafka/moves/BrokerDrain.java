package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.RunAbortedException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which partitions move where when a broker leaves.
 *
 * <p>While other brokers are away, only the partitions of the leaving one move, and only to brokers
 * that serve. They also leave the brokers that are away: with ZooKeeper, a move ends only when all
 * of its targets are in sync.
 *
 * @param stay ids of the remaining brokers
 */
record BrokerDrain(
    RunControl run, PartitionMoveSteps steps, Set<Integer> stay, Answer.Layout layout) {
  /** Returns the partitions that the leaving broker has. */
  List<PartitionLayout> held() {
    return layout.partitions().stream().filter(each -> !stay.containsAll(each.replicas())).toList();
  }

  /** Returns the hosts of the remaining brokers that are away. */
  List<String> away() {
    Brokers brokers = steps.brokers();
    return brokers.unreachable().ids().stream()
        .filter(stay::contains)
        .map(id -> brokers.withId(id).name())
        .toList();
  }

  /** Returns the ids of the brokers that may get partitions. */
  Set<Integer> targets() {
    Set<Integer> targets = new TreeSet<>(stay);
    targets.removeAll(steps.brokers().unreachable().ids());
    return targets;
  }

  /** Returns the partitions to distribute. Refuses those that cannot be copied now. */
  Answer.Layout movable() {
    List<String> offline =
        held().stream().filter(each -> each.leader() < 0).map(PartitionLayout::toString).toList();
    if (!offline.isEmpty()) {
      throw refuse(
          "partitions have no leader: " + Format.shortList(offline),
          "their newest messages are only on a broker that is down");
    }
    return away().isEmpty() ? layout : new Answer.Layout(layout.brokers(), held());
  }

  /**
   * Refuses the removal until the brokers that are down are back. The start says what they need.
   */
  RunAbortedException refuse(String what, String why) {
    run.report(
        new Event.Failed(
            null,
            what,
            why,
            Advice.of(AdviceStep.run("start"), AdviceStep.again()),
            ExitCodes.FAILED));
    return new RunAbortedException(what);
  }
}
