package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Cidr;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A broker's listener for clients in another network.
 *
 * @param name as Kafka knows it, in capital letters
 * @param address of the interface
 * @param advertised name or address under which clients reach it
 * @param advertisedPort port at which clients reach it
 */
public record NetworkListener(
    String name,
    String address,
    String advertised,
    int port,
    int advertisedPort,
    ClientLogin login) {

  /** Returns the further listeners of a host, in the order of their names. */
  public static List<NetworkListener> of(Host host, Facts facts) {
    List<NetworkListener> all = new ArrayList<>();
    new TreeMap<>(Broker.settings(host).listeners())
        .forEach((name, settings) -> {
          String address = address(host, facts, settings.network());
          String advertised = settings.advertised();
          all.add(
              new NetworkListener(
                  kafkaName(name, settings.login()),
                  address,
                  advertised == null ? address : advertised.replace("{host}", host.name()),
                  settings.port(),
                  Objects.requireNonNullElse(settings.advertisedPort(), settings.port()),
                  settings.login()));
        });
    return all;
  }

  /**
   * Kafka stores the trusted certificates under a listener's name. The ending keeps the company's
   * authority from a listener for Groundwork's own certificates that gets the same name later:
   * there, any certificate of the company could name the super user.
   */
  private static String kafkaName(String name, ClientLogin login) {
    return name.toUpperCase(Locale.ROOT)
        + (login == ClientLogin.COMPANY_CERTIFICATE ? "-COMPANY" : "");
  }

  /** Returns the host's address in the network; empty if it has none there. */
  private static String address(Host host, Facts facts, @Nullable Cidr network) {
    return network == null || network.contains(host.address())
        ? host.address()
        : facts.addresses().stream().filter(network::contains).findFirst().orElse("");
  }

  /** Returns the names that the certificate of a host must contain besides its own. */
  public static List<String> names(Host host, Facts facts) {
    return Stream.concat(
            of(host, facts).stream().map(NetworkListener::advertised),
            Broker.bindsAll(host) ? Stream.of("localhost", "127.0.0.1", "::1") : Stream.empty())
        .distinct()
        .toList();
  }

  /** Returns the name and port at which clients reach it. */
  public String advertisedEndpoint() {
    return IpAddresses.endpoint(advertised, advertisedPort);
  }

  public boolean isEncrypted() {
    return login != ClientLogin.NONE;
  }

  /** Returns the entry for listeners. */
  public String listener() {
    return name + "://" + IpAddresses.endpoint(address, port);
  }

  /** Returns the entry for advertised.listeners. */
  public String advertisedListener() {
    return name + "://" + advertisedEndpoint();
  }
}
