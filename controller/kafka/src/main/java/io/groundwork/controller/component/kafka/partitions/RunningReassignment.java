package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery.Reassignments;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.report.Event.Finding;
import java.util.Optional;

/**
 * Names a reassignment in progress, with its throttle. Its new replicas are not in sync, so every
 * restart waits for it. If the brokers do not answer, nothing is named: the gates decide alone.
 */
public final class RunningReassignment {
  private static final int ADMIN_MILLIS = 3000;

  private RunningReassignment() {}

  /** Returns the warning before a rolling restart; empty if no partition moves. */
  public static Optional<Finding> warning(Brokers brokers, NodeQueries nodeQueries) {
    return describe(brokers, nodeQueries)
        .map(seen ->
            Finding.warning(
                null,
                TopicChecklist.KAFKA_REASSIGNMENT,
                seen,
                "no broker restarts before the new replicas are in sync",
                "Wait for it. Or raise the throttle (kafka-reassign-partitions.sh --execute --additional --throttle), or cancel the moves (--cancel)."));
  }

  /** Returns the same as an addition to the reason of a closed gate; else an empty text. */
  static String remark(Brokers brokers, NodeQueries nodeQueries) {
    return describe(brokers, nodeQueries).map(text -> "; " + text).orElse("");
  }

  private static Optional<String> describe(Brokers brokers, NodeQueries nodeQueries) {
    if (brokers.reachable().stream().noneMatch(broker -> broker.process().isListening())) {
      return Optional.empty();
    }
    return nodeQueries
        .ask(brokers.queryHost(), new Reassignments(brokers.servers(), ADMIN_MILLIS))
        .optional()
        .filter(moves -> moves.count() > 0)
        .map(RunningReassignment::describe);
  }

  private static String describe(ClusterAnswer.Reassignments moves) {
    Long rate = moves.throttle();
    String throttle = rate == null ? "without a throttle" : "throttled to " + rate + " bytes/s";
    return "a reassignment is running (partitions: %s, such as %s), %s"
        .formatted(moves.count(), moves.examples(), throttle);
  }
}
