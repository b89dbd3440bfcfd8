package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.check.PortCheck.PlannedPort;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;

/**
 * Lets Kafka's TLS listeners have the ports of the plain ones, which encryption: required closes.
 */
public final class PlainPorts {
  private PlainPorts() {}

  /** Checks whether a TLS listener of the host takes the port of a closed plain one. */
  public static boolean isTakenByTls(Inventory inventory, Host host, int port) {
    if (SecuritySettings.wanted(inventory).isPlain() || !host.has(SecuritySettings.NAME)) {
      return false;
    }
    SecuritySettings security = KafkaListeners.settings(host);
    if (host.has(Controllers.NAME) && port == security.controllerPort()) {
      return true;
    }
    return host.has(Broker.NAME)
        && (port == security.scramPort()
            || port == security.certificatePort()
            || Broker.settings(host).listeners().values().stream()
                .anyMatch(each -> each.port() == port));
  }

  /** Reserves a plain port, unless TLS takes it. It is open until all members have left it. */
  public static void require(
      HostRequirements requirements, Inventory inventory, Host host, RequiredPort port) {
    if (!isTakenByTls(inventory, host, port.first())) {
      requirements.ports(
          List.of(port),
          planContext -> {
            KafkaListeners listeners = KafkaListeners.of(planContext);
            return PortUse.of(listeners.wanted().isPlain(), listeners.present().isPlain());
          });
    }
  }

  /** Checks that a plain port is free or, if TLS takes it, that the cluster has closed it. */
  public static void check(
      PlanContext planContext, Host host, PlannedPort port, String unit, Findings findings) {
    if (!isTakenByTls(planContext.inventory(), host, port.port())) {
      PortCheck.checkSandboxed(findings, host.name(), planContext.facts(host), List.of(port), unit);
    } else if (KafkaListeners.of(planContext).present().isPlain()) {
      new HostCheck(findings, host.name(), KafkaChecklist.LISTENERS)
          .error(
              "TLS would take port " + port.port() + " from a plain listener",
              "the cluster needs both listeners while it switches to TLS",
              "Install encryption: required with another port for TLS first. Then set this port, and run install again.");
    }
  }
}
