package io.groundwork.controller.component.kafka.migration;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Event.Finding;
import java.util.Optional;

/**
 * Passes when no broker is registered in ZooKeeper, before the way back closes. Kafka itself ends
 * the migration all the same, and such a broker then gets no more metadata.
 */
record BrokersLeftZooKeeper(Brokers brokers, MigrationRecords records)
    implements MigrationCondition {

  @Override
  public String name() {
    return "no broker with ZooKeeper";
  }

  @Override
  public Optional<Finding> violation(NodeQueries nodeQueries) throws UnreadableException {
    String left = records.zookeeper(nodeQueries).brokers();
    return left.isEmpty()
        ? Optional.empty()
        : Optional.of(
            MigrationChecks.refusal(
                "brokers are still registered in ZooKeeper: " + left,
                "they would get no more metadata once the migration has ended",
                "Run install with kafka.metadata: migrating and all brokers in the inventory first."));
  }

  @Override
  public String proof() {
    return "none is registered there";
  }
}
