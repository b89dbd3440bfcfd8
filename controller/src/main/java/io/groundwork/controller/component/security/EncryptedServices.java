package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.ServiceStartRecord;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.stream.Stream;

/** Finds the services that have keys, and those that were started with them. */
final class EncryptedServices {
  static final String BROKER = "kafka";
  static final String CONTROLLER = "kafka-controller";
  static final String ZOOKEEPER = "zookeeper";

  private EncryptedServices() {}

  /** Returns the services of a host that get keys. */
  static List<String> of(Host host) {
    return host.has(SecuritySettings.NAME)
        ? Stream.of(BROKER, CONTROLLER, ZOOKEEPER).filter(host::has).toList()
        : List.of();
  }

  /** Returns the hosts that get keys, in the order of the inventory. */
  static List<Host> hosts(Inventory inventory) {
    return inventory.hosts().values().stream().filter(host -> !of(host).isEmpty()).toList();
  }

  /** Returns the services of a host that were last started with encrypted connections. */
  static List<String> started(PlanContext planContext, Host host) {
    Facts facts = planContext.facts().getOrDefault(host.name(), Facts.NONE);
    return of(host).stream().filter(service -> isEncrypted(facts, service)).toList();
  }

  /** Returns the evidence that a service was last started with encrypted connections. */
  static String evidence(String service) {
    String line =
        switch (service) {
          case BROKER -> "/etc/kafka/server.properties#ssl.keystore.location=";
          case CONTROLLER -> "/etc/kafka-controller/controller.properties#ssl.keystore.location=";
          default -> "/etc/zookeeper/zoo.cfg#ssl.keyStore.location=";
        };
    return ServiceStartRecord.copyPath(service + ".service", line);
  }

  private static boolean isEncrypted(Facts facts, String service) {
    FileFact started = facts.files().get(evidence(service));
    return started != null && started.content().startsWith("ssl.");
  }
}
