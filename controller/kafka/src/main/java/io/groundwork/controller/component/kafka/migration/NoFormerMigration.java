package io.groundwork.controller.component.kafka.migration;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Event.Finding;
import java.util.Optional;

/**
 * Passes when ZooKeeper has no znode /migration, before the first controller starts. With one, the
 * controllers copy nothing, and later make ZooKeeper like themselves: without topics.
 */
record NoFormerMigration(Brokers brokers, MigrationRecords records) implements MigrationCondition {

  @Override
  public String name() {
    return "no former migration";
  }

  @Override
  public Optional<Finding> violation(NodeQueries nodeQueries) throws UnreadableException {
    return records.zookeeper(nodeQueries).offset().isEmpty()
        ? Optional.empty()
        : Optional.of(
            MigrationChecks.refusal(
                "ZooKeeper has the znode " + znode() + " of a former migration",
                "new controllers would copy nothing, and later delete all topics from ZooKeeper",
                "If the controllers of that migration still have their data, put them into the inventory. If the cluster runs without them, delete the znode: zkCli.sh delete "
                    + znode()));
  }

  @Override
  public String proof() {
    return "ZooKeeper has no " + znode();
  }

  private String znode() {
    return records.ensemble().chroot() + "/migration";
  }
}
