package io.groundwork.controller.component.kafka.partitions;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;

/** Lists the partitions assigned to some brokers, as stored in the metadata. */
public final class PartitionAssignments {
  /** The same timeout as for {@link PartitionStatus}, which reads the same data. */
  private static final int METADATA_MILLIS = 30_000;

  private PartitionAssignments() {}

  /** Reads the assignments. */
  public static Answer.AssignedPartitions read(
      Brokers brokers, BrokerSet on, NodeQueries nodeQueries) throws UnreadableException {
    return UnreadableException.expect(
        nodeQueries.ask(
            brokers.queryHost(),
            new KafkaQuery.Assignments(brokers.source(), on, METADATA_MILLIS)));
  }
}
