package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Finds the services that have keys, and those that were started with them. */
final class EncryptedServices {
  static final String BROKER = "kafka";

  /** The line that names the key, for each service that gets one. */
  private static final Map<String, FileLines> KEY_LINES = new TreeMap<>();

  static {
    for (MemberComponent member : MemberComponent.ALL) {
      KEY_LINES.compute(member.schema().name(), (name, none) -> member.keyLine());
    }
  }

  private EncryptedServices() {}

  /** Returns the services of a host that get keys. */
  static List<String> of(Host host) {
    return host.has(SecuritySettings.NAME)
        ? KEY_LINES.keySet().stream().filter(host::has).toList()
        : List.of();
  }

  /** Returns the hosts that get keys, in the order of the inventory. */
  static List<Host> hosts(Inventory inventory) {
    return inventory.hosts().values().stream().filter(host -> !of(host).isEmpty()).toList();
  }

  /** Returns the services of a host that were last started with encrypted connections. */
  static List<String> started(PlanContext planContext, Host host) {
    Facts facts = planContext.facts().getOrDefault(host.name(), Facts.NONE);
    return of(host).stream().filter(service -> facts.hasLine(request(service))).toList();
  }

  /**
   * Returns the request that shows whether a service was last started with encrypted connections.
   */
  static FileLines request(String service) {
    FileLines line = Objects.requireNonNull(KEY_LINES.get(service));
    return new FileLines(
        ServiceStartRecord.copyPath(service + ".service", line.path()), line.beginning());
  }

  static boolean refusesSingleKeys(Inventory inventory, String service) {
    return MemberComponent.ALL.stream()
        .anyMatch(
            each -> each.schema().name().equals(service) && each.refusesSingleKeys(inventory));
  }
}
