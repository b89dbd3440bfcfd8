package io.groundwork.controller.component.shared.setting;

import io.groundwork.inventory.Host;

/** Adds the id that a cluster remembers to the settings of a member. */
public final class MemberIds {
  private MemberIds() {}

  /** Returns the host with this value for the setting {@code id} of a component. */
  public static Host withId(Host host, String component, int id) {
    return SettingOverride.with(host, component, "id", id);
  }
}
