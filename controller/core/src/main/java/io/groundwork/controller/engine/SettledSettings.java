package io.groundwork.controller.engine;

import io.groundwork.controller.component.KeepsRunningSettings;
import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.component.KeepsRunningSettings.RunSettings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Holds the settings that a run takes from its cluster instead of the inventory. The first reading
 * that shows the cluster settles them for the rest of the run.
 */
public final class SettledSettings {
  private final Map<KeepsRunningSettings, RunSettings> settled = new ConcurrentHashMap<>();

  /** Replaced with every change, because inventories keep its result. */
  private volatile Function<Inventory, Inventory> change = inventory -> inventory;

  /** Asks the components whose settings are not settled yet. */
  public synchronized void settle(
      List<KeepsRunningSettings> components, PlanContext hosts, Purpose purpose) {
    for (KeepsRunningSettings component : components) {
      if (!settled.containsKey(component)) {
        component
            .runSettings(hosts, purpose)
            .ifPresent(settings -> {
              settled.put(component, settings);
              change = change.andThen(settings::applyTo);
            });
      }
    }
  }

  /** Returns the inventory with the settled settings. */
  public Inventory applyTo(Inventory inventory) {
    return inventory.once(change);
  }

  /** Returns the errors that name what the inventory must state. */
  public List<Finding> unstated() {
    return settled.values().stream().flatMap(each -> each.unstated().stream()).toList();
  }
}
