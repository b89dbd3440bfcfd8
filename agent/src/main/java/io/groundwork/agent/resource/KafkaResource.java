package io.groundwork.agent.resource;

import io.groundwork.agent.node.UnitState;

/** A state of a running Kafka process or cluster, which the probe changes. */
public sealed interface KafkaResource extends Resource
    permits KafkaAcceptances,
        KafkaAccounts,
        KafkaCertificate,
        KafkaClusterSettings,
        KafkaConnector,
        KafkaLiftedBlocks,
        KafkaMirror,
        KafkaQuotas,
        KafkaTopics {
  /** The text that a plan shows for a value that the brokers did not report. */
  String UNANSWERED = "unknown, the cluster did not answer";

  /** Returns the text for a value of a stopped broker; empty if the broker is not installed. */
  static String unknown(UnitState broker) {
    return broker.load().equals("loaded") ? "unknown until the broker runs" : "";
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
