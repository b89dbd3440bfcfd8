package io.groundwork.controller.component.kuberneteszookeeper;

import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetes.ConfigFile;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.StatefulService.Container;
import io.groundwork.controller.component.kubernetes.StatefulService.Port;
import io.groundwork.controller.component.kubernetes.StatefulService.Storage;
import io.groundwork.controller.component.kubernetes.StatefulService.Variable;
import io.groundwork.controller.component.zookeeper.ZooCfg;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The ensemble that an inventory describes in a Kubernetes cluster. */
public final class KubernetesZooKeeper {
  /** The name of the component. */
  public static final String NAME = "kubernetes-zookeeper";

  /** The name of the service in the cluster. */
  static final String SERVICE = "zookeeper";

  private static final int CATCH_UP_SECONDS = 10;

  private KubernetesZooKeeper() {}

  static KubernetesZooKeeperSettings settings(Host host) {
    return host.settings(NAME, KubernetesZooKeeperSettings.class);
  }

  static int replicas(Inventory inventory) {
    List<Host> hosts = inventory.with(NAME);
    Integer replicas = settings(hosts.get(0)).replicas();
    return replicas == null ? hosts.size() : replicas;
  }

  /** Returns the address for clients in the cluster, as HOST:PORT; empty without the component. */
  public static Optional<String> endpoint(Inventory inventory) {
    return inventory.with(NAME).stream()
        .findFirst()
        .map(KubernetesZooKeeper::settings)
        .map(each -> SERVICE + "." + each.namespace() + ".svc:" + each.clientPort());
  }

  /** Returns the service; empty without the component or without a cluster. */
  static Optional<StatefulService> service(Inventory inventory) {
    return inventory.with(NAME).isEmpty()
        ? Optional.empty()
        : KubernetesCluster.of(inventory).map(cluster -> service(inventory, cluster));
  }

  private static StatefulService service(Inventory inventory, KubernetesCluster cluster) {
    KubernetesZooKeeperSettings settings = settings(inventory.with(NAME).get(0));
    return new StatefulService(
        "ZooKeeper " + settings.version(),
        SERVICE,
        settings.namespace(),
        replicas(inventory),
        PodPlacement.of(inventory, NAME),
        cluster.version(),
        container(settings),
        new Storage(settings.storageClass(), settings.size()),
        CATCH_UP_SECONDS,
        files(settings),
        "",
        List.of(members(settings, replicas(inventory))));
  }

  private static Container container(KubernetesZooKeeperSettings settings) {
    return new Container(
        settings.image() == null ? "zookeeper:" + settings.version() : settings.image(),
        settings.heap(),
        List.of(
            new Port("client", settings.clientPort()),
            new Port("peer", settings.peerPort()),
            new Port("election", settings.electionPort())),
        List.of("sh", StatefulService.CONFIG + "/serving.sh"),
        List.of(
            Variable.ofField("POD", "metadata.name"),
            Variable.of("HEAP", settings.heap()),
            Variable.of("CLIENT_PORT", settings.clientPort())));
  }

  private static List<ConfigFile> files(KubernetesZooKeeperSettings settings) {
    // A pod's own name may not resolve yet when it starts to listen.
    Map<String, String> properties = new TreeMap<>(Map.of("quorumListenOnAllIPs", "true"));
    properties.putAll(settings.properties());
    String data = StatefulService.DATA + "/" + SERVICE;
    ZooCfg cfg = ZooCfg.of(data, settings.clientPort(), List.of(), properties);
    String log = settings.version().atLeast("3.8") ? "logback.xml" : "log4j.properties";
    return List.of(
        new ConfigFile("zoo.cfg", Templates.render("zookeeper/zoo.cfg", cfg)),
        ConfigFile.ofProgram(KubernetesZooKeeper.class, log),
        ConfigFile.ofProgram(KubernetesZooKeeper.class, "start.sh"),
        ConfigFile.ofProgram(KubernetesZooKeeper.class, "serving.sh"),
        ConfigFile.ofProgram(KubernetesZooKeeper.class, "program.sh"),
        ConfigFile.ofVolumeCheck());
  }

  /**
   * Returns the lines of zoo.cfg with the members; none for a standalone server. They must never
   * change: while pods restart with another list, new members without data could form a majority.
   */
  private static ConfigFile members(KubernetesZooKeeperSettings settings, int replicas) {
    String domain = "." + StatefulService.headless(SERVICE) + "." + settings.namespace() + ".svc:";
    String ports = settings.peerPort() + ":" + settings.electionPort();
    StringBuilder lines = new StringBuilder("# Members: " + replicas + "\n");
    for (int pod = 0; pod < replicas && replicas > 1; pod++) {
      lines.append("server.%d=%s-%d%s%s\n".formatted(pod + 1, SERVICE, pod, domain, ports));
    }
    return new ConfigFile("members.cfg", lines.toString());
  }
}
