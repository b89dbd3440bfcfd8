package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The listener of an adopted controller, as its properties describe it. If it has several, this is
 * the first, which the other members use.
 *
 * @param advertised its entry of advertised.listeners; the bound one if there is none
 * @param scheme what precedes its address in a query
 */
public record ControllerListener(KeptListener bound, KeptListener advertised, String scheme) {
  public static final String NAMES = "controller.listener.names";

  /** The properties that describe it. */
  public static final Set<String> PROPERTIES =
      Set.of(NAMES, KeptListeners.LISTENERS, KeptListeners.ADVERTISED, KeptListeners.PROTOCOLS);

  /** Finds it among the listeners of a process; null if they have none for controllers. */
  public static @Nullable ControllerListener of(KeptListeners listeners) {
    String name = name(listeners.properties());
    String scheme = listeners.protocol(name) == null ? "" : listeners.scheme(name);
    return listeners.bound().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .map(each -> new ControllerListener(each, advertised(listeners, each), scheme))
        .orElse(null);
  }

  private static KeptListener advertised(KeptListeners listeners, KeptListener bound) {
    return listeners.entries(KeptListeners.ADVERTISED).stream()
        .flatMap(entry -> KeptListener.parse(entry).stream())
        .filter(each -> each.name().equals(bound.name()))
        .findFirst()
        .orElse(bound);
  }

  /**
   * Checks whether other members mean this listener on a host by an address. Other installations
   * name a controller by its machine, and its certificate may depend on that name.
   */
  public boolean isNamedBy(String address, Host host) {
    ServiceAddress at = ServiceAddress.parse(address).orElse(null);
    return at != null
        && (at.equals(advertised.on(host.address()))
            || at.equals(bound.on(host.address()))
            || (at.port() == bound.port()
                && !IpAddresses.isLiteral(at.host())
                && (at.host() + ".").startsWith(host.name() + ".")));
  }

  /** Returns the name under which a broker or controller knows the controllers' listener. */
  public static String name(Map<String, String> properties) {
    String names = properties.getOrDefault(NAMES, KafkaListeners.CONTROLLER);
    return names.split(",", -1)[0].strip().toUpperCase(Locale.ROOT);
  }
}
