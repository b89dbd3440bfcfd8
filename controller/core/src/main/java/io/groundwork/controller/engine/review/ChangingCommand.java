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
  RESET,
  /** A {@code reset} that hands an adopted cluster back. */
  HAND_BACK;

  /** Checks whether the inventory describes what is on the hosts of its plan afterwards. */
  boolean appliesInventory() {
    return this == INSTALL || this == REMOVE_HOST || this == REMOVE_DEAD_HOST || this == REBUILD;
  }

  /** Checks whether it is meant to start members, so that its change may be a repair. */
  boolean bringsMembersBack() {
    return this == INSTALL || this == START || this == REBUILD;
  }
}
