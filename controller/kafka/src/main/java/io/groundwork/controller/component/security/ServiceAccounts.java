package io.groundwork.controller.component.security;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A component whose services log in to Kafka. Their accounts are created with those of the users,
 * and {@link Credentials#password} computes their passwords.
 */
public interface ServiceAccounts {

  /** Returns the accounts by name; empty if no host has the component. */
  Map<String, UserSettings> accounts(Inventory inventory);

  /** Returns the accounts that may also delete their consumer groups. */
  Set<String> groupOwners(Inventory inventory);

  /** Checks whether a name is of the kind that its accounts have, also if none is listed now. */
  boolean hasAccountsLike(String name);

  /** Returns the accounts of all components, and the given users. */
  static Map<String, UserSettings> with(Map<String, UserSettings> users, Inventory inventory) {
    Map<String, UserSettings> all = new TreeMap<>(users);
    for (Component component : Components.of(inventory)) {
      if (component instanceof ServiceAccounts services) {
        all.putAll(services.accounts(inventory));
      }
    }
    return all;
  }

  /** Returns the names of all such components. */
  static Set<String> components(Inventory inventory) {
    return Components.of(inventory).stream()
        .filter(ServiceAccounts.class::isInstance)
        .map(each -> each.schema().name())
        .collect(Collectors.toSet());
  }

  /** Returns the hosts of all such components, which a broker's firewall must let in. */
  static List<Host> hosts(Inventory inventory) {
    return Components.of(inventory).stream()
        .filter(ServiceAccounts.class::isInstance)
        .flatMap(each -> inventory.with(each.schema().name()).stream())
        .toList();
  }
}
