package io.groundwork.controller.command.execution;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;

/** Finds the host that an option of a repair or a removal names. */
public final class HostArgument {
  private HostArgument() {}

  /** Returns the host, or throws if the inventory lacks it. */
  public static Host require(Inventory inventory, String option, String name) {
    Host host = inventory.hosts().get(name);
    if (host == null) {
      throw new InvalidInputException(
          option + " " + name,
          "not found in the inventory",
          "If you have deleted it there, put it back for this command, with its roles and ids."
              + " Otherwise use one of these hosts: "
              + String.join(", ", inventory.hosts().keySet()));
    }
    return host;
  }
}
