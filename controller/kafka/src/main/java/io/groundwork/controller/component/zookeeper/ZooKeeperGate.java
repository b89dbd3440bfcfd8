package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.Gate;

/** Common defaults for the ensemble's read-only gates. */
interface ZooKeeperGate extends Gate {

  @Override
  default String component() {
    return ZooKeeper.NAME;
  }
}
