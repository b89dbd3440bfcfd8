package io.groundwork.controller.engine.review;

/** The commands that change hosts or clusters. A dry run is reviewed like its command. */
public enum ChangingCommand {
  /** Also {@code plan}. */
  INSTALL,
  RESTART,
  START,
  STOP,
  REBOOT,
  /** Before its first host. The return of each host is reviewed as a {@link #REBUILD}. */
  REINSTALL,
  REBALANCE,
  REMOVE_HOST,
  /** {@code remove --host --gone}. */
  REMOVE_DEAD_HOST,
  /** Also the deletion of expired messages from full disks, before an install. */
  REMOVE_TOPIC,
  REMOVE_CONNECTOR,
  RESTART_CONNECTOR,
  REMOVE_MIRROR,
  /** In the receiving cluster, and in a source whose writes it denies. */
  FAILOVER,
  REBUILD,
  /** The repair of the quorum. The rest is reviewed as a {@link #START} and as rebuilds. */
  RECOVER,
  /** {@code restore --definitions} and {@code --group}. */
  RESTORE,
  RESTORE_ETCD,
  RESET,
  /** A {@code reset} that hands an adopted cluster back. */
  HAND_BACK;

  /** Checks whether the inventory describes what is on the hosts of its plan afterwards. */
  boolean appliesInventory() {
    return this == INSTALL || removesHost() || this == REBUILD;
  }

  boolean removesHost() {
    return this == REMOVE_HOST || this == REMOVE_DEAD_HOST;
  }

  /** Checks whether its plan has the members' services, so that a repair must leave some out. */
  boolean mayRepair() {
    return appliesInventory() || this == START || this == RECOVER;
  }
}
