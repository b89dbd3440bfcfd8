package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetes.ConfigFile;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.StatefulService.Container;
import io.groundwork.controller.component.kubernetes.StatefulService.Port;
import io.groundwork.controller.component.kubernetes.StatefulService.Storage;
import io.groundwork.controller.component.kubernetes.StatefulService.Variable;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Kafka cluster that an inventory describes in a Kubernetes cluster. */
public final class KubernetesKafka {
  /** The name of the component. */
  public static final String NAME = "kubernetes-kafka";

  /** The name of the service in the cluster. */
  static final String SERVICE = "kafka";

  /** Ports in the pods, which are not visible outside of the cluster. */
  static final int CONTROLLER_PORT = 9093;

  static final int EXTERNAL_PORT = 9094;

  private static final int CATCH_UP_SECONDS = 30;
  private static final int USUAL_CONTROLLERS = 3;

  private KubernetesKafka() {}

  static KubernetesKafkaSettings settings(Host host) {
    return host.settings(NAME, KubernetesKafkaSettings.class);
  }

  static int replicas(Inventory inventory) {
    List<Host> hosts = inventory.with(NAME);
    Integer replicas = settings(hosts.get(0)).replicas();
    return replicas == null ? hosts.size() : replicas;
  }

  /** Returns how many of the brokers are controllers, too. */
  static int controllers(KubernetesKafkaSettings settings, int replicas) {
    Integer controllers = settings.controllers();
    return controllers == null ? replicas < USUAL_CONTROLLERS ? 1 : USUAL_CONTROLLERS : controllers;
  }

  /** Returns the address for clients in the cluster, as HOST:PORT; empty without the component. */
  public static Optional<String> endpoint(Inventory inventory) {
    return inventory.with(NAME).stream()
        .findFirst()
        .map(KubernetesKafka::settings)
        .map(each -> SERVICE + "." + each.namespace() + ".svc:" + each.port());
  }

  /** Returns the service; empty without the component or without a cluster. */
  static Optional<StatefulService> service(Inventory inventory) {
    return inventory.with(NAME).stream()
        .findFirst()
        .flatMap(host -> service(inventory, settings(host).nodePort()));
  }

  /** Returns the service with this first node port, or with none. */
  static Optional<StatefulService> service(Inventory inventory, @Nullable Integer nodePort) {
    return KubernetesCluster.of(inventory).map(cluster -> service(inventory, cluster, nodePort));
  }

  private static StatefulService service(
      Inventory inventory, KubernetesCluster cluster, @Nullable Integer nodePort) {
    KubernetesKafkaSettings settings = settings(inventory.with(NAME).get(0));
    int replicas = replicas(inventory);
    BrokerConfig config = new BrokerConfig(inventory, settings, replicas);
    return new StatefulService(
        "Kafka " + settings.version(),
        SERVICE,
        settings.namespace(),
        replicas,
        PodPlacement.of(inventory, NAME),
        cluster.version(),
        container(settings, nodePort),
        new Storage(settings.storageClass(), settings.size()),
        CATCH_UP_SECONDS,
        files(settings, config, nodePort),
        ConfigFile.ofProgram(KubernetesKafka.class, "empty-volume.sh").text(),
        settings.isKraft() ? config.permanentFiles() : List.of());
  }

  private static Container container(KubernetesKafkaSettings settings, @Nullable Integer nodePort) {
    List<Port> ports = new ArrayList<>();
    ports.add(new Port("internal", settings.port()));
    ports.add(new Port("external", EXTERNAL_PORT));
    if (settings.isKraft()) {
      ports.add(new Port("controller", CONTROLLER_PORT));
    }
    List<Variable> environment =
        new ArrayList<>(
            List.of(
                Variable.ofField("POD", "metadata.name"),
                Variable.ofField(
                    "NODE_ADDRESS", nodePort == null ? "status.podIP" : "status.hostIP"),
                Variable.of("HEAP", settings.heap()),
                Variable.of("DOMAIN", domain(settings)),
                Variable.of("PORT", settings.port())));
    if (nodePort != null) {
      environment.add(Variable.of("FIRST_NODE_PORT", nodePort));
    }
    return new Container(
        settings.image() == null ? "apache/kafka:" + settings.version() : settings.image(),
        settings.heap(),
        ports,
        List.of(),
        environment);
  }

  /** Returns what follows a pod's name in its address. */
  static String domain(KubernetesKafkaSettings settings) {
    return StatefulService.headless(SERVICE) + "." + settings.namespace() + ".svc";
  }

  /**
   * Without a node port, the listener EXTERNAL advertises the pod's own address, at which the gates
   * ask from a node. The script has no branch for it, because an edit would restart all brokers.
   */
  private static ConfigFile startScript(@Nullable Integer nodePort) {
    ConfigFile script = ConfigFile.ofProgram(KubernetesKafka.class, "start.sh");
    return nodePort == null
        ? new ConfigFile(
            script.name(),
            script.text().replace("$((FIRST_NODE_PORT + id))", String.valueOf(EXTERNAL_PORT)))
        : script;
  }

  private static List<ConfigFile> files(
      KubernetesKafkaSettings settings, BrokerConfig config, @Nullable Integer nodePort) {
    String log = settings.isKraft() ? "log4j2.yaml" : "log4j.properties";
    return List.of(
        config.serverProperties(),
        ConfigFile.ofProgram(KubernetesKafka.class, log),
        startScript(nodePort),
        ConfigFile.ofProgram(KubernetesKafka.class, "messages.sh"),
        ConfigFile.ofProgram(KubernetesKafka.class, "program.sh"),
        ConfigFile.ofVolumeCheck());
  }
}
