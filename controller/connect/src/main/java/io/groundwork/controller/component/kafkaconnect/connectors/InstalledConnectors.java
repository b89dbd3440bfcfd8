package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectorsInKafka;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Reads the connectors of a cluster from a worker, or else from the topic that stores them. */
public record InstalledConnectors(PlanContext planContext, Brokers brokers) {
  /**
   * Returns them by name; none if Connect has never run.
   *
   * @throws IOException if neither a worker nor Kafka answers
   */
  public Map<String, ConnectorState> read(NodeQueries nodeQueries) throws IOException {
    Optional<ClusterConnectors> reported =
        Workers.of(planContext).flatMap(all -> ClusterConnectors.ifAnswering(all, nodeQueries));
    return reported.isPresent()
        ? reported.get().byName()
        : new ConnectorsInKafka(brokers).read(nodeQueries);
  }
}
