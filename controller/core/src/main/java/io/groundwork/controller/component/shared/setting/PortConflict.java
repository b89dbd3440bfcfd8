package io.groundwork.controller.component.shared.setting;

import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds ports that two components of a host would use. */
public final class PortConflict {
  private PortConflict() {}

  /** Returns the problem if another component of the host needs the port, or null. */
  public static @Nullable Violation check(
      Inventory inventory, Host host, String component, int port) {
    return check(inventory, host, component, port, owner -> "another port");
  }

  /** Returns that problem with a hint for the component that needs the port. */
  public static @Nullable Violation check(
      Inventory inventory, Host host, String component, int port, UnaryOperator<String> hint) {
    return Components.of(inventory).stream()
        .filter(c -> !c.schema().name().equals(component) && host.has(c.schema().name()))
        .filter(c -> c.reservesPorts(inventory))
        .flatMap(c ->
            c.requirements(inventory, host).ports().stream()
                .filter(other -> other.first() <= port && port <= other.last())
                .map(other ->
                    new Violation(
                        "port " + port + " is also " + other.what(),
                        hint.apply(c.schema().name()))))
        .findFirst()
        .orElse(null);
  }
}
