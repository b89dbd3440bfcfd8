package io.groundwork.controller.component.shared.installed;

import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.component.KeepsRunningSettings.RunSettings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Optional;

/** Keeps a repair with an older inventory from admitting more than the last inventory does. */
public final class KeptAdmissions {
  private KeptAdmissions() {}

  /** Returns the settings of a run; empty until it has read a host that knows the inventories. */
  public static Optional<RunSettings> of(PlanContext hosts, Purpose purpose) {
    InstalledCluster cluster = InstalledCluster.of(hosts);
    InventoryHistory history = cluster.inventories();
    if (purpose != Purpose.KEEP_CLUSTER) {
      return Optional.of(RunSettings.AS_LISTED);
    }
    if (history.admitted().isEmpty() || !cluster.hasNewerInventory()) {
      return history.entries().isEmpty() ? Optional.empty() : Optional.of(RunSettings.AS_LISTED);
    }
    List<AccessControl> components =
        Components.of(hosts.inventory()).stream()
            .filter(AccessControl.class::isInstance)
            .map(AccessControl.class::cast)
            .toList();
    return Optional.of(
        new RunSettings(host -> without(host, history.addedBy(host, components)), List.of()));
  }

  private static Host without(Host host, List<Admission> added) {
    Host rest = host;
    for (Admission each : added) {
      rest = each.withdrawal().apply(rest);
    }
    return rest;
  }
}
