package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.kubernetes.ConfigFile;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kuberneteszookeeper.KubernetesZooKeeper;
import io.groundwork.inventory.Inventory;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates the configuration that all brokers share. The start script adds what differs: the id and
 * the addresses.
 */
record BrokerConfig(Inventory inventory, KubernetesKafkaSettings settings, int replicas) {
  private static final int MOST_COPIES = 3;

  /**
   * Time that a broker waits for a majority of the controllers, because other nodes may still pull
   * the image. With Kafka's default of one minute, it could restart so often that the gate gives
   * up.
   */
  private static final String REGISTRATION_MILLIS = "180000";

  ConfigFile serverProperties() {
    Map<String, String> lines = new TreeMap<>(defaults());
    lines.putAll(settings.properties());
    lines.put("log.dirs", StatefulService.DATA + "/" + KubernetesKafka.SERVICE);
    lines.put("inter.broker.listener.name", "INTERNAL");
    String protocols = "INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT";
    if (settings.isKraft()) {
      lines.put("controller.listener.names", "CONTROLLER");
      protocols += ",CONTROLLER:PLAINTEXT";
    } else {
      lines.put("zookeeper.connect", zookeeper());
    }
    lines.put("listener.security.protocol.map", protocols);
    return new ConfigFile("server.properties", text(lines));
  }

  private String zookeeper() {
    String given = settings.zookeeper();
    return given == null ? KubernetesZooKeeper.endpoint(inventory).orElse("") + "/kafka" : given;
  }

  /**
   * Returns defaults that the inventory can override. With controllers, the number of copies
   * follows theirs, which never changes: a larger min.insync.replicas in a cluster that grows would
   * block the producers of its old topics.
   */
  private Map<String, String> defaults() {
    int brokers = settings.isKraft() ? KubernetesKafka.controllers(settings, replicas) : replicas;
    String copies = String.valueOf(Math.min(MOST_COPIES, brokers));
    String minimum = brokers < MOST_COPIES ? "1" : "2";
    Map<String, String> defaults = new TreeMap<>();
    defaults.put("default.replication.factor", copies);
    defaults.put("offsets.topic.replication.factor", copies);
    defaults.put("transaction.state.log.replication.factor", copies);
    defaults.put("transaction.state.log.min.isr", minimum);
    if (settings.isKraft()) {
      defaults.put("initial.broker.registration.timeout.ms", REGISTRATION_MILLIS);
      defaults.put("min.insync.replicas", minimum);
      defaults.put("share.coordinator.state.topic.replication.factor", copies);
      defaults.put("share.coordinator.state.topic.min.isr", minimum);
    }
    return defaults;
  }

  /** Returns what all brokers with controllers must agree on forever: their id and controllers. */
  List<ConfigFile> permanentFiles() {
    String voters =
        IntStream.range(0, KubernetesKafka.controllers(settings, replicas))
            .mapToObj(id ->
                "%d@%s-%d.%s:%d"
                    .formatted(
                        id,
                        KubernetesKafka.SERVICE,
                        id,
                        KubernetesKafka.domain(settings),
                        KubernetesKafka.CONTROLLER_PORT))
            .collect(Collectors.joining(","));
    return List.of(
        new ConfigFile("cluster-id", clusterId() + "\n"),
        new ConfigFile("controllers.properties", "controller.quorum.voters=" + voters + "\n"));
  }

  /**
   * Returns an id in Kafka's format, which is always the same for this cluster, so that it need not
   * be stored.
   */
  private String clusterId() {
    String name =
        String.join("/", inventory.cluster(), settings.namespace(), KubernetesKafka.SERVICE);
    UUID uuid = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    byte[] bytes = HexFormat.of().parseHex(uuid.toString().replace("-", ""));
    // Kafka's tools would take an id that begins with a hyphen for an option.
    bytes[0] &= 0x7f;
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static String text(Map<String, String> lines) {
    return String.join("\n", PropertiesFormat.lines(lines)) + "\n";
  }
}
