package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.InterBrokerProtocol;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Inventory;
import java.util.Map;
import java.util.TreeMap;

/** Creates the values with which a Kafka process connects to ZooKeeper. */
public final class ZooKeeperClient {
  /** The property that names the authorizer. */
  public static final String AUTHORIZER_CLASS = "authorizer.class.name";

  /** Kafka's authorizer that keeps the rights in ZooKeeper. */
  public static final String AUTHORIZER = "kafka.security.authorizer.AclAuthorizer";

  /** The one that takes its place without ZooKeeper. */
  public static final String KRAFT_AUTHORIZER =
      "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  private ZooKeeperClient() {}

  /** Checks whether a property is needed to connect to ZooKeeper, or to decrypt what is there. */
  public static boolean isForZooKeeper(String name) {
    return name.startsWith("zookeeper.") || name.startsWith("password.encoder.");
  }

  /**
   * Returns the inventory's properties for a broker in a stage. Those of Kafka 3 serve for the
   * whole way and the way back, so what only ZooKeeper mode needs is left out without it.
   */
  public static Map<String, String> propertiesIn(MetadataStage stage, KafkaSettings settings) {
    Map<String, String> properties = new TreeMap<>(settings.properties());
    if (!stage.hasZooKeeperBrokers() && !settings.isKafka4()) {
      properties
          .keySet()
          .removeIf(name -> isForZooKeeper(name) || name.equals(InterBrokerProtocol.SETTING));
      properties.replace(AUTHORIZER_CLASS, AUTHORIZER, KRAFT_AUTHORIZER);
    }
    return properties;
  }

  /** Returns ZooKeeper's connect string with the chroot, for an inventory that has brokers. */
  public static String connect(Inventory inventory, KafkaListeners listeners) {
    return String.join(",", ZooKeeper.endpoints(inventory, listeners.wanted().isPreferred()))
        + Broker.settings(inventory.with(Broker.NAME).get(0)).zookeeperPath();
  }

  /** Returns the lines that encrypt the connections of a service. */
  public static Map<String, String> encryption(String service) {
    EnsembleIdentity identity = new EnsembleIdentity(service);
    return Map.of(
        "zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty",
        "zookeeper.ssl.client.enable", "true",
        "zookeeper.ssl.keystore.type", "PEM",
        "zookeeper.ssl.keystore.location", identity.keyPath(),
        "zookeeper.ssl.truststore.type", "PEM",
        "zookeeper.ssl.truststore.location", identity.authorityPath());
  }
}
