package io.groundwork.controller.component.kafka.tiered;

import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.TieredStorage;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The settings of the client with which a broker reads and writes the metadata of remote segments.
 * Kafka gives that client neither a listener nor a key. Groundwork owns both, so it adds what the
 * inventory leaves out.
 */
public final class MetadataClient {
  private static final String LISTENER = "remote.log.metadata.manager.listener.name";
  private static final String OWN = "remote.log.metadata.";
  private static final String COMMON = OWN + "common.client.";
  private static final List<String> STORES = List.of("ssl.keystore.", "ssl.truststore.");

  /** The inventory's properties. */
  private final Map<String, String> given;

  private final String prefix;

  private MetadataClient(Map<String, String> given) {
    this.given = given;
    this.prefix = TieredStorage.metadataPrefix(given);
  }

  /**
   * Returns the lines to add or replace.
   *
   * @param lines the broker's other lines, with its listeners
   */
  public static Map<String, String> lines(
      Brokers brokers, Broker broker, Map<String, String> lines) {
    Map<String, String> given = broker.settings().properties();
    if (!TieredStorage.usesMetadataTopic(given)) {
      return Map.of();
    }
    MetadataClient client = new MetadataClient(given);
    if (client.isGiven("bootstrap.servers")) {
      return Map.of();
    }
    Map<String, String> added = new TreeMap<>(client.replicas(brokers.replication()));
    boolean isOurs = KeptListeners.of(broker.host()).isEmpty();
    String listener = client.listener(lines, isOurs);
    if (!listener.equalsIgnoreCase(given.getOrDefault(LISTENER, "").strip())) {
      added.put(LISTENER, listener);
    }
    if (isOurs && listener.equals(KafkaListeners.CERTIFICATE)) {
      added.putAll(client.stores());
    }
    return added;
  }

  /**
   * Returns the keys and certificates that Groundwork has given the client. It reads them only at
   * the broker's start, so their renewal needs a restart.
   *
   * @param file the text of the broker's server.properties
   */
  public static List<String> files(Broker broker, Supplier<String> file) {
    Map<String, String> given = broker.settings().properties();
    if (!TieredStorage.usesMetadataTopic(given)) {
      return List.of();
    }
    Properties lines = PropertiesFormat.parse(file.get());
    return STORES.stream()
        .map(store -> TieredStorage.metadataPrefix(given) + COMMON + store + "location")
        .filter(name -> lines.containsKey(name) && !given.containsKey(name))
        .map(lines::getProperty)
        .toList();
  }

  /** Checks whether the inventory gives the client a connection of its own without a login. */
  public static boolean lacksLogin(Host host) {
    Map<String, String> given = Broker.settings(host).properties();
    if (!TieredStorage.usesMetadataTopic(given)) {
      return false;
    }
    MetadataClient client = new MetadataClient(given);
    if (client.isGiven("security.protocol")) {
      return given.entrySet().stream()
          .filter(each -> each.getKey().startsWith(client.prefix + OWN))
          .anyMatch(each -> each.getValue().strip().equalsIgnoreCase(KeptListeners.PLAINTEXT));
    }
    String named = given.getOrDefault(LISTENER, "").strip().toLowerCase(Locale.ROOT);
    return client.isGiven("bootstrap.servers")
        || Broker.settings(host).listeners().containsKey(named);
  }

  /** Checks whether the inventory has a setting that begins like this, for any of the clients. */
  private boolean isGiven(String setting) {
    return given.keySet().stream()
        .anyMatch(name -> name.startsWith(prefix + OWN) && name.contains("." + setting));
  }

  /** Kafka's default of three replicas needs three brokers. */
  private Map<String, String> replicas(int replication) {
    String factor = prefix + OWN + "topic.replication.factor";
    if (replication >= 3 || given.containsKey(factor)) {
      return Map.of();
    }
    String minimum = prefix + OWN + "topic.min.isr";
    return Map.of(factor, String.valueOf(replication), minimum, given.getOrDefault(minimum, "1"));
  }

  /**
   * Returns the inventory's listener, or else the one between brokers. A change of the encryption
   * opens and closes Groundwork's two listeners, so the client then follows the brokers.
   */
  private String listener(Map<String, String> lines, boolean isOurs) {
    KeptListeners listeners = new KeptListeners(lines);
    String between = listeners.betweenBrokers();
    String named = given.getOrDefault(LISTENER, between).strip().toUpperCase(Locale.ROOT);
    if (!isOurs || isGiven("security.protocol")) {
      return named;
    }
    return named.equals(KeptListeners.PLAINTEXT) || named.equals(KafkaListeners.CERTIFICATE)
        ? between
        : named;
  }

  /** Returns the broker's own key and its CA, unless the inventory has others. */
  private Map<String, String> stores() {
    HostIdentity identity = new HostIdentity(Broker.NAME);
    Map<String, String> stores = new TreeMap<>();
    identity
        .kafkaProperties(identity.authorityPath())
        .forEach((name, value) -> {
          if (STORES.stream().filter(name::startsWith).noneMatch(this::isGiven)) {
            stores.put(prefix + COMMON + name, value);
          }
        });
    return stores;
  }
}
