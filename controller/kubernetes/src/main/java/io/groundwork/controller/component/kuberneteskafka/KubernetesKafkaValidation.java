package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.kafka.broker.BrokerHeap;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kubernetes.StatefulService.Storage;
import io.groundwork.controller.component.kubernetes.WorkloadRules;
import io.groundwork.controller.component.kubernetesstorage.StorageVolumes;
import io.groundwork.controller.component.kuberneteszookeeper.KubernetesZooKeeper;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the settings of Kafka on Kubernetes, before any connection is made. */
final class KubernetesKafkaValidation {
  private static final String NAME = KubernetesKafka.NAME;
  private static final Pattern CONNECT =
      Pattern.compile("[\\w.-]+:\\d{1,5}(,[\\w.-]+:\\d{1,5})*(/[\\w.-]+)*");

  private static final String LISTENERS =
      "the listeners are INTERNAL (kubernetes-kafka.port) and EXTERNAL (kubernetes-kafka.node_port)";

  private static final String CONTROLLERS = "set kubernetes-kafka.controllers";

  private static final Map<String, String> OURS =
      Map.ofEntries(
          Map.entry("broker.id", "it is the number at the end of the pod's name"),
          Map.entry("node.id", "it is the number at the end of the pod's name"),
          Map.entry("listeners", LISTENERS),
          Map.entry("advertised.listeners", LISTENERS),
          Map.entry("listener.security.protocol.map", LISTENERS),
          Map.entry("inter.broker.listener.name", LISTENERS),
          Map.entry("security.inter.broker.protocol", LISTENERS),
          Map.entry("log.dirs", "the data is on the volume of the pod"),
          Map.entry("log.dir", "the data is on the volume of the pod"),
          Map.entry("metadata.log.dir", "the data is on the volume of the pod"),
          Map.entry("zookeeper.connect", "set kubernetes-kafka.zookeeper"),
          Map.entry("process.roles", CONTROLLERS),
          Map.entry("controller.listener.names", CONTROLLERS),
          Map.entry("controller.quorum.voters", CONTROLLERS),
          Map.entry("controller.quorum.bootstrap.servers", CONTROLLERS));

  private KubernetesKafkaValidation() {}

  static void check(Inventory inventory, Problems problems) {
    if (inventory.with(NAME).isEmpty()) {
      return;
    }
    WorkloadRules.requireCluster(inventory, problems, NAME);
    WorkloadRules.refuseEncryption(inventory, problems, NAME);
    WorkloadRules.requireSameSettings(inventory, problems, NAME);
    SettingProblems settings = new SettingProblems(inventory, problems, NAME);
    int replicas = KubernetesKafka.replicas(inventory);
    settings.check(h -> KafkaSettings.unsupported(of(h).version()), "version");
    settings.check(h -> officialImage(of(h)), "version");
    settings.check(h -> WorkloadRules.image(of(h).image()), "image");
    settings.check(h -> WorkloadRules.namespace(of(h).namespace()), "namespace");
    settings.check(h -> BrokerHeap.check(of(h).heap(), of(h).properties(), false), "heap");
    settings.check(
        h -> WorkloadRules.replicas(replicas, inventory.with(NAME).size(), NAME), "replicas");
    settings.check(h -> controllers(of(h), replicas), "controllers");
    settings.check(h -> port(of(h).port()), "port");
    settings.check(h -> WorkloadRules.nodePorts(of(h).nodePort(), replicas), "node_port");
    settings.check(h -> zookeeper(of(h), inventory), "zookeeper");
    settings.check(h -> storage(inventory, of(h), replicas), "storage_class");
    settings.checkProperties(
        h -> of(h).properties(), (h, name) -> property(name, of(h), inventory, replicas));
    KafkaProperties.check(inventory, settings, h -> of(h).version(), h -> of(h).properties());
  }

  private static KubernetesKafkaSettings of(Host host) {
    return KubernetesKafka.settings(host);
  }

  private static @Nullable Violation officialImage(KubernetesKafkaSettings settings) {
    return settings.image() == null
            && KafkaSettings.unsupported(settings.version()) == null
            && !settings.version().atLeast("3.7")
        ? new Violation(
            "Apache has no image of Kafka " + settings.version(),
            "set image to one of your own, or version to 3.7.0 or later")
        : null;
  }

  private static @Nullable Violation controllers(KubernetesKafkaSettings settings, int replicas) {
    Integer controllers = settings.controllers();
    if (controllers == null) {
      return null;
    }
    if (!settings.isKraft()) {
      return new Violation("Kafka " + settings.version() + " has no controllers", "remove it");
    }
    return List.of(1, 3, 5).contains(controllers) && controllers <= replicas
        ? null
        : new Violation(
            controllers + " of " + replicas + " brokers cannot be controllers",
            "set 1, 3 or 5, and at most the number of brokers");
  }

  private static @Nullable Violation port(int port) {
    return port == KubernetesKafka.CONTROLLER_PORT || port == KubernetesKafka.EXTERNAL_PORT
        ? new Violation(
            "port " + port + " is used within the pods for another purpose", "set another port")
        : null;
  }

  private static @Nullable Violation zookeeper(
      KubernetesKafkaSettings settings, Inventory inventory) {
    String connect = settings.zookeeper();
    if (settings.isKraft()) {
      return connect == null
          ? null
          : new Violation("Kafka " + settings.version() + " does not use ZooKeeper", "remove it");
    }
    if (connect == null) {
      return KubernetesZooKeeper.endpoint(inventory).isPresent()
          ? null
          : new Violation(
              "Kafka " + settings.version() + " needs ZooKeeper",
              "add kubernetes-zookeeper to the roles of one or three hosts, or set its address");
    }
    return CONNECT.matcher(connect).matches()
        ? null
        : new Violation(
            "'" + connect + "' is not a valid address of ZooKeeper",
            "expected HOST:PORT,HOST:PORT/PATH");
  }

  private static @Nullable Violation storage(
      Inventory inventory, KubernetesKafkaSettings settings, int replicas) {
    Storage storage = new Storage(settings.storageClass(), settings.size());
    return StorageVolumes.shortage(inventory, NAME, storage, replicas);
  }

  private static @Nullable Violation property(
      String name, KubernetesKafkaSettings settings, Inventory inventory, int replicas) {
    Violation ours = SettingRules.property(name, OURS);
    if (ours != null) {
      return ours;
    }
    String value = settings.properties().getOrDefault(name, "");
    if (name.endsWith("replication.factor")
        && value.matches("\\+?[0-9]{1,9}")
        && Integer.parseInt(value) > replicas) {
      return new Violation(
          name + " is " + value + ", but the number of brokers is " + replicas,
          "set at most " + replicas + ", or these topics cannot be created");
    }
    return WorkloadRules.secret(name, value, inventory);
  }
}
