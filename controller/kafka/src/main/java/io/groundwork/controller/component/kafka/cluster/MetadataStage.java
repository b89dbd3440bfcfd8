package io.groundwork.controller.component.kafka.cluster;

/** Where a cluster keeps its metadata, in the order in which a migration passes the stages. */
public enum MetadataStage {
  /** There are no controllers. */
  ZOOKEEPER,
  /**
   * The brokers still run with ZooKeeper, and are known to controllers. These copy the metadata and
   * take over as soon as they know all brokers. No inventory asks for this stage.
   */
  BRIDGED,
  /** The brokers run with the controllers, which keep ZooKeeper up to date for the way back. */
  MIGRATING,
  /** There is no ZooKeeper. */
  KRAFT;

  /** Checks whether controllers run. */
  public boolean hasControllers() {
    return this != ZOOKEEPER;
  }

  /** Checks whether brokers or controllers connect to ZooKeeper. */
  public boolean usesZooKeeper() {
    return this != KRAFT;
  }

  /** Checks whether the brokers themselves connect to ZooKeeper, and register there. */
  public boolean hasZooKeeperBrokers() {
    return this == ZOOKEEPER || this == BRIDGED;
  }
}
