package io.groundwork.controller.component.metrics;

import io.groundwork.inventory.Inventory;
import java.util.List;

/** A component with alerts whose limits are settings of the inventory. */
public interface InventoryAlerts {
  /**
   * A rule for Prometheus. It fires after a minute, and is critical.
   *
   * @param query {@code $c} stands for the selection of the cluster
   * @param runbook the page of the manual that says what to do
   */
  record Alert(String name, String query, String summary, String action, String runbook) {}

  List<Alert> alerts(Inventory inventory);
}
