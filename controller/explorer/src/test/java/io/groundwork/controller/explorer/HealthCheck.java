package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import java.io.IOException;
import org.apache.kafka.common.KafkaException;

/** If {@code status} calls a cluster healthy, a new client must be able to use it. */
final class HealthCheck {
  private HealthCheck() {}

  static void run(ExploredCluster cluster, InventoryVersion inventory) throws IOException {
    if (cluster.run(inventory, "status").requireRegularExit().exit() == 0) {
      try {
        cluster.useEveryPartition();
      } catch (KafkaException e) {
        throw new Violation(Check.HEALTH, "status exits with 0, but a new client fails: " + e);
      }
    }
  }
}
