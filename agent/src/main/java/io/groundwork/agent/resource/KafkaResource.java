package io.groundwork.agent.resource;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;

/** A state of a running Kafka process or cluster, which the probe changes. */
public sealed interface KafkaResource extends Resource
    permits KafkaAcceptances,
        KafkaAccounts,
        KafkaCertificate,
        KafkaClusterSettings,
        KafkaConnector,
        KafkaLiftedBlocks,
        KafkaLogLevels,
        KafkaMirror,
        KafkaQuotas,
        KafkaTopics {
  /** Returns the difference for a value that the brokers did not report. */
  static Difference unanswered(String what, String wanted) {
    return new Difference(
        what, "unknown, the cluster did not answer", wanted, Difference.Kind.UNANSWERED);
  }

  /**
   * Returns the difference for a value of a stopped process. One that is not installed has none.
   */
  static Difference ofStopped(UnitState unit, String process, String what, String wanted) {
    return unit.load().equals("loaded")
        ? new Difference(
            what, "unknown until the " + process + " runs", wanted, Difference.Kind.NOT_RUNNING)
        : new Difference(what, "", wanted);
  }

  /**
   * Returns the drift that outlasts a change. A broker that has not learned of the change yet can
   * answer even after others have confirmed it.
   */
  @Override
  default Drift observeApplied(NodeView node) throws IOException {
    return observe(node).isEmpty() ? Drift.NONE : BrokerAgreement.await(this, node);
  }

  /** Returns false: it disappears with the process, or with the data of the cluster. */
  @Override
  default boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  default boolean needsProbe() {
    return true;
  }
}
