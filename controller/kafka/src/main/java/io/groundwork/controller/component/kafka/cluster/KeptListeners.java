package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.MemberLogin;
import io.groundwork.agent.query.PortResults;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of an adopted broker, which Kafka's own properties define in place of {@link
 * KafkaListeners}. Groundwork reaches such a broker at the listener between brokers.
 *
 * @param properties of the process, without placeholders
 */
public record KeptListeners(Map<String, String> properties) {
  public static final String LISTENERS = "listeners";
  public static final String ADVERTISED = "advertised.listeners";
  public static final String PROTOCOLS = "listener.security.protocol.map";
  public static final String BETWEEN_BROKERS = "inter.broker.listener.name";
  public static final String PROTOCOL_BETWEEN_BROKERS = "security.inter.broker.protocol";
  public static final String PLAINTEXT = "PLAINTEXT";

  /** Kafka's default for {@link #PROTOCOLS}. */
  public static final String DEFAULT_PROTOCOLS =
      "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL";

  /** The properties that Kafka 2 reads where the two lists of listeners are missing. */
  public static final Set<String> BEFORE_KAFKA_3 =
      Set.of("host.name", "port", "advertised.host.name", "advertised.port");

  private static final String ADDRESS = "{address}";
  private static final String HOST = "{host}";
  private static final Set<String> MECHANISMS = Set.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");

  /** Returns the listeners of a host's broker; empty if they are Groundwork's. */
  public static Optional<KeptListeners> of(Host host) {
    KafkaSettings settings = Broker.settings(host);
    return settings.adopted() && settings.properties().containsKey(LISTENERS)
        ? Optional.of(of(host, settings.properties()))
        : Optional.empty();
  }

  /** Returns the listeners that properties of the inventory define on a host. */
  public static KeptListeners of(Host host, Map<String, String> properties) {
    Map<String, String> filled = new TreeMap<>(properties);
    for (String line : List.of(LISTENERS, ADVERTISED)) {
      filled.computeIfPresent(
          line,
          (name, value) ->
              value
                  .replace(ADDRESS, IpAddresses.bracketed(host.address()))
                  .replace(HOST, host.name()));
    }
    return new KeptListeners(filled);
  }

  /** Returns the listeners of a process of this version that runs with these properties. */
  public static KeptListeners of(Map<String, String> properties, Version version) {
    Map<String, String> lines = new TreeMap<>(properties);
    lines.keySet().removeAll(BEFORE_KAFKA_3);
    Map<String, String> old = version.atLeast("3.0") ? Map.of() : properties;
    String host = old.getOrDefault("host.name", "");
    String port = old.getOrDefault("port", "9092");
    lines.putIfAbsent(LISTENERS, plain(host, port));
    if (old.containsKey("advertised.host.name") || old.containsKey("advertised.port")) {
      lines.putIfAbsent(
          ADVERTISED,
          plain(
              old.getOrDefault("advertised.host.name", host),
              old.getOrDefault("advertised.port", port)));
    }
    return new KeptListeners(lines);
  }

  private static String plain(String host, String port) {
    return PLAINTEXT + "://" + IpAddresses.bracketed(host.strip()) + ":" + port.strip();
  }

  /**
   * Returns the properties as an inventory has them: with placeholders for the host's address and
   * name, so that brokers can share their lines.
   */
  public Map<String, String> forInventory(String hostName, String address) {
    Map<String, String> lines = new TreeMap<>(properties);
    for (String line : List.of(LISTENERS, ADVERTISED)) {
      lines.computeIfPresent(
          line,
          (name, value) ->
              value
                  .replace("://" + IpAddresses.bracketed(address) + ":", "://" + ADDRESS + ":")
                  .replace("://" + hostName + ":", "://" + HOST + ":")
                  .replace("://" + hostName + ".", "://" + HOST + "."));
    }
    return lines;
  }

  /** Returns the lines listeners and, if it is set, advertised.listeners. */
  public Map<String, String> lines() {
    Map<String, String> lines = new TreeMap<>(properties);
    lines.keySet().retainAll(Set.of(LISTENERS, ADVERTISED));
    return lines;
  }

  /** Returns the entries of a property that is separated by commas. */
  public List<String> entries(String property) {
    return split(properties.getOrDefault(property, ""));
  }

  private static List<String> split(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).filter(e -> !e.isEmpty()).toList();
  }

  private List<KeptListener> parse(String property) {
    return entries(property).stream().flatMap(e -> KeptListener.parse(e).stream()).toList();
  }

  /** Returns where the process listens. */
  public List<KeptListener> bound() {
    return parse(LISTENERS);
  }

  /** Checks whether all its listeners for clients and brokers are on every address. */
  public boolean bindsAll() {
    return bound().stream()
        .allMatch(each -> each.isOnEveryAddress() || isForControllers(each.name()));
  }

  /** Returns where the process listens, for a test of new connections. */
  public List<PortResults.Target> targets(Host host) {
    return bound().stream()
        .map(each ->
            new PortResults.Target(
                each.on(host.address()).host(),
                each.port(),
                String.valueOf(protocol(each.name())).endsWith("SSL")
                    ? PortResults.Protocol.TLS
                    : PortResults.Protocol.FRAMES))
        .toList();
  }

  /** Returns the addresses that the broker gives to clients and other brokers. */
  public List<KeptListener> advertised() {
    return parse(properties.containsKey(ADVERTISED) ? ADVERTISED : LISTENERS).stream()
        .filter(listener -> !isForControllers(listener.name()))
        .toList();
  }

  /** Returns the advertised listener with this name. */
  public Optional<KeptListener> advertised(String name) {
    return advertised().stream().filter(listener -> listener.name().equals(name)).findFirst();
  }

  /** Checks whether a listener is that of the controller in the same process. */
  public boolean isForControllers(String name) {
    List<String> names = entries("controller.listener.names");
    return names.isEmpty()
        ? name.equals(KafkaListeners.CONTROLLER) && !name.equals(betweenBrokers())
        : names.stream().anyMatch(name::equalsIgnoreCase);
  }

  /** Returns the security protocol of a listener; null if it has none. */
  public @Nullable String protocol(String name) {
    for (String entry : split(properties.getOrDefault(PROTOCOLS, DEFAULT_PROTOCOLS))) {
      String[] parts = entry.toUpperCase(Locale.ROOT).split(":", 2);
      if (parts.length == 2 && parts[0].strip().equals(name)) {
        return parts[1].strip();
      }
    }
    return isForControllers(name) && !properties.containsKey(PROTOCOLS) ? PLAINTEXT : null;
  }

  /** Returns the name of the listener that brokers use among themselves. */
  public String betweenBrokers() {
    return properties
        .getOrDefault(BETWEEN_BROKERS, properties.getOrDefault(PROTOCOL_BETWEEN_BROKERS, PLAINTEXT))
        .strip()
        .toUpperCase(Locale.ROOT);
  }

  private String mechanism() {
    return properties.getOrDefault("sasl.mechanism.inter.broker.protocol", "GSSAPI").strip();
  }

  private boolean canLogIn() {
    String protocol = protocol(betweenBrokers());
    return protocol == null || !protocol.startsWith("SASL_") || MECHANISMS.contains(mechanism());
  }

  /** Returns the name of the listener at which Groundwork reaches the broker. */
  public String reached() {
    return canLogIn()
        ? betweenBrokers()
        : advertised().stream()
            .map(KeptListener::name)
            .filter(name -> PLAINTEXT.equals(protocol(name)))
            .findFirst()
            .orElse(betweenBrokers());
  }

  /** Returns why Groundwork cannot talk to the broker; null if it can. */
  public @Nullable String refusal() {
    return canLogIn() || !reached().equals(betweenBrokers())
        ? null
        : "the brokers log in with "
            + mechanism()
            + " and have no listener without a login, but Groundwork can only use mTLS, PLAIN and SCRAM";
  }

  /** Returns the address at which Groundwork reaches the broker on the machine at an address. */
  public ServiceAddress address(String machine) {
    return advertised(reached())
        .map(listener -> listener.on(machine))
        .orElseThrow(() -> new IllegalStateException(reached() + " is not advertised"));
  }

  /** Returns what precedes the addresses of a listener in a query. */
  public String scheme(String name) {
    return PLAINTEXT.equals(protocol(name)) ? "" : MemberLogin.mark(name);
  }

  /** Returns {@link #address} for a query. */
  public String server(String machine) {
    return scheme(reached()) + address(machine);
  }

  /** Names no property, because some are passwords. */
  @Override
  public String toString() {
    return lines().toString();
  }
}
