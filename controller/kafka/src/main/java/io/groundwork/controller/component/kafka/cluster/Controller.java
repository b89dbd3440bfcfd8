package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;

/**
 * One KRaft controller.
 *
 * @param id from the inventory or from its disk
 * @param process the configuration that it was last started with
 * @param listeners those of the whole cluster
 */
public record Controller(
    Host host,
    int id,
    KafkaControllerSettings settings,
    RunningProcess process,
    KafkaListeners listeners) {

  public String name() {
    return host.name();
  }

  /** Checks whether it runs in the process of the broker on its host. */
  public boolean isCombined() {
    return Controllers.isCombined(host);
  }

  /** Returns the name of the component that installs and starts it. */
  public String component() {
    return isCombined() ? Broker.NAME : Controllers.NAME;
  }

  /** Returns the name of the listener at which Groundwork reaches it. */
  public String listenerName() {
    ControllerListener kept = Controllers.keptListener(host);
    return kept == null ? listeners.reachedControllerName() : kept.bound().name();
  }

  /** Checks whether Groundwork reaches it without encryption and without a login. */
  boolean isReachedInPlainText() {
    ControllerListener kept = Controllers.keptListener(host);
    return (kept == null ? listeners.scheme() : kept.scheme()).isEmpty();
  }

  /** Returns the port at which Groundwork reaches the controller. */
  public int port() {
    return listeners.controllerPort(host, settings.port());
  }

  /**
   * Returns the address at which Groundwork reaches the controller: host:port, after {@code SSL://}
   * if the connection is encrypted.
   */
  public String endpoint() {
    return listeners.scheme() + address();
  }

  /**
   * Returns the address under which the other controllers reach it, as host:port. The host is empty
   * if Kafka takes the machine's canonical name.
   */
  public String advertised() {
    ControllerListener kept = Controllers.keptListener(host);
    if (kept == null) {
      return address();
    }
    KeptListener at = kept.advertised();
    return at.isOnEveryAddress() ? ":" + at.port() : at.on(host.address()).toString();
  }

  /**
   * Returns its addresses for a query, separated by commas. An adopted one is asked under the name
   * that it advertises, which its certificate has.
   */
  public String servers() {
    ControllerListener kept = Controllers.keptListener(host);
    if (kept == null) {
      return listeners.servers(addresses());
    }
    List<ServiceAddress> addresses = new ArrayList<>(addresses());
    if (!kept.advertised().isOnEveryAddress()) {
      addresses.set(0, kept.advertised().on(host.address()));
    }
    return String.join(",", addresses.stream().map(address -> kept.scheme() + address).toList());
  }

  /** Returns the addresses at which it answers during a run, the inventory's first. */
  public List<ServiceAddress> addresses() {
    ControllerListener kept = Controllers.keptListener(host);
    return process.addresses(
        listenerName(),
        kept == null
            ? new ServiceAddress(host.address(), port())
            : kept.bound().on(host.address()));
  }

  /** Returns the same address as host:port. */
  public String address() {
    return addresses().get(0).toString();
  }

  /** Returns the service to diagnose when a gate stays closed. */
  public Gate.Suspect suspect() {
    return new Gate.Suspect(name(), process.unit(), port(), settings.dataDir());
  }
}
