package io.groundwork.controller.component.shared.setting;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sets and validates the setting {@code id} of members. */
public final class MemberIds {
  private MemberIds() {}

  /** Returns the host with this value for the setting {@code id} of a component. */
  public static Host withId(Host host, String component, int id) {
    return SettingOverride.with(host, component, "id", id);
  }

  /** Reports the hosts that set an id which an earlier one has. */
  public static void checkUnique(
      Inventory inventory,
      String component,
      Function<Host, @Nullable Integer> ids,
      String hint,
      Problems problems) {
    Map<Integer, String> seen = new HashMap<>();
    for (Host host : inventory.with(component)) {
      Integer id = ids.apply(host);
      String other = id == null ? null : seen.putIfAbsent(id, host.name());
      if (other != null) {
        String message = component + " id " + id + " is already used by " + other;
        problems.error(message, hint, "hosts", host.name(), component, "id");
      }
    }
  }
}
