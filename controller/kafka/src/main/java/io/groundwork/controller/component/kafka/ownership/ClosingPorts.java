package io.groundwork.controller.component.kafka.ownership;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Connection;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Service;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the services that would lose their way to the brokers, because a run closes a port and
 * gives them no other.
 *
 * @param isInRun whether the run applies a component on a host
 */
record ClosingPorts(Brokers brokers, BiPredicate<String, String> isInRun) {
  /** Checks whether the run closes any port for clients, or the plaintext one for workers. */
  boolean exist() {
    return beginsToLimit()
        || brokers.reachable().stream().anyMatch(broker -> !closed(broker).isEmpty());
  }

  List<Finding> findings(KafkaOwnership owned) {
    List<Finding> found = new ArrayList<>();
    for (Connection each : owned.connections()) {
      if (!follows(each.service()) && isCut(each)) {
        found.add(refusal(each));
      } else if (beginsToLimit() && getsNoLogin(each)) {
        found.add(
            Finding.error(
                null,
                SecurityChecklist.ANONYMOUS_CLIENTS,
                each.describe() + " without a login",
                "such clients lose Connect's topics, and the inventory gives it no login",
                each.owner().release()));
      }
    }
    return found;
  }

  private boolean beginsToLimit() {
    return brokers.all().get(0).listeners().beginsToLimit();
  }

  private boolean getsNoLogin(Connection connection) {
    return connection.isWorker()
        && connection.service() == null
        && AnonymousClients.isPlain(connection, brokers);
  }

  private boolean follows(@Nullable Service service) {
    return service != null && isInRun.test(service.component(), service.host());
  }

  private boolean isCut(Connection connection) {
    boolean losesOne = false;
    for (ServiceAddress server : connection.servers()) {
      for (Broker broker : brokers.all()) {
        if (leadsTo(server, broker)) {
          if (closed(broker).contains(server.port())) {
            losesOne = true;
          } else if (keeps(broker, server.port())) {
            return false;
          }
        }
      }
    }
    return losesOne;
  }

  static boolean leadsTo(ServiceAddress server, Broker broker) {
    Facts facts = broker.process().facts();
    return List.of(broker.name(), broker.host().address(), facts.hostname()).contains(server.host())
        || facts.addresses().stream()
            .anyMatch(own -> IpAddresses.isSameAddress(own, server.host()));
  }

  /**
   * Checks whether the broker answers at a port that this run does not close: an earlier run may
   * have closed it. The ports of a broker with kept listeners are not judged.
   */
  private boolean keeps(Broker broker, int port) {
    Map<String, ServiceAddress> started = broker.process().listeners();
    boolean getsWanted = isInRun.test(Broker.NAME, broker.name()) || started.isEmpty();
    return KeptListeners.of(broker.host()).isPresent()
        || broker.networks().stream()
            .anyMatch(each -> each.port() == port || each.advertisedPort() == port)
        || (getsWanted
            ? wanted(broker).containsValue(port)
            : started.values().stream().anyMatch(each -> each.port() == port));
  }

  private static Map<String, Integer> wanted(Broker broker) {
    Map<String, Integer> wanted = new HashMap<>();
    EncryptionStage stage = broker.listeners().wanted();
    if (stage.isPlain()) {
      wanted.put(KeptListeners.PLAINTEXT, broker.settings().port());
    }
    if (stage.isEncrypted()) {
      SecuritySettings security = KafkaListeners.settings(broker.host());
      wanted.put(KafkaListeners.SCRAM, security.scramPort());
      wanted.put(KafkaListeners.CERTIFICATE, security.certificatePort());
    }
    return wanted;
  }

  private List<Integer> closed(Broker broker) {
    if (!isInRun.test(Broker.NAME, broker.name()) || KeptListeners.of(broker.host()).isPresent()) {
      return List.of();
    }
    Map<String, Integer> wanted = wanted(broker);
    List<Integer> closed = new ArrayList<>();
    for (String name :
        List.of(KeptListeners.PLAINTEXT, KafkaListeners.SCRAM, KafkaListeners.CERTIFICATE)) {
      ServiceAddress started = broker.process().listeners().get(name);
      if (started != null && !Objects.equals(wanted.get(name), started.port())) {
        closed.add(started.port());
      }
    }
    return closed;
  }

  private static Finding refusal(Connection connection) {
    return Finding.error(
        null,
        MemberChecklist.PORT_IN_USE,
        connection.describe(),
        "the brokers close this port, and this run gives it no other",
        connection.owner().release());
  }
}
