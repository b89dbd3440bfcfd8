package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Kubernetes cluster that an inventory describes.
 *
 * @param controlPlanes the first one creates the cluster and is asked about it
 * @param workers by name
 */
public record KubernetesCluster(
    Version version,
    KubernetesClusterSettings settings,
    List<Host> controlPlanes,
    List<Host> workers,
    boolean importsImages) {
  public static final int API_PORT = 6443;

  /** The order of the hosts in the inventory has no meaning. */
  private static final Comparator<Host> BY_NAME = Comparator.comparing(Host::name);

  /** Returns the cluster; empty if Groundwork only prepares the machines for one. */
  public static Optional<KubernetesCluster> of(Inventory inventory) {
    return of(inventory, BY_NAME);
  }

  /**
   * Returns the cluster; empty as above. Control planes that are members already, and can be
   * reached, come first: a new one must join them, whatever its name is. So must one whose join was
   * interrupted.
   */
  public static Optional<KubernetesCluster> of(PlanContext planContext) {
    Comparator<Host> membersFirst =
        Comparator.<Host, Boolean>comparing(host -> !isMember(planContext, host))
            .thenComparing(host ->
                isMember(planContext, host) && KubeNode.of(planContext, host).isInterrupted());
    return of(planContext.inventory(), membersFirst.thenComparing(BY_NAME));
  }

  private static boolean isMember(PlanContext planContext, Host host) {
    Facts facts = planContext.facts().get(host.name());
    return facts != null && KubeNode.isMember(host, facts);
  }

  private static Optional<KubernetesCluster> of(Inventory inventory, Comparator<Host> order) {
    List<Host> nodes = inventory.with(KubeNode.NAME).stream().sorted(order).toList();
    List<Host> controlPlanes =
        nodes.stream().filter(host -> KubeNode.settings(host).controlPlane()).toList();
    if (controlPlanes.isEmpty()) {
      return Optional.empty();
    }
    KubeadmSettings first = KubeNode.settings(controlPlanes.get(0));
    KubernetesClusterSettings settings = first.cluster();
    return settings == null
        ? Optional.empty()
        : Optional.of(
            new KubernetesCluster(
                first.version(),
                settings,
                controlPlanes,
                nodes.stream()
                    .filter(host -> !controlPlanes.contains(host))
                    .sorted(BY_NAME)
                    .toList(),
                !settings.images(inventory, "").isEmpty()));
  }

  /** Returns the control plane node on which kubectl is run. */
  public Host controlPlane() {
    return controlPlanes.get(0);
  }

  /** Checks whether that control plane was reached, and has joined. */
  boolean canBeAsked(PlanContext planContext) {
    return isMember(planContext, controlPlane());
  }

  /** Returns the nodes of this run that have joined: control planes first, each kind by name. */
  List<KubeNode> members(PlanContext planContext) {
    return Stream.concat(controlPlanes.stream(), workers.stream())
        .filter(host -> isMember(planContext, host))
        .map(host -> KubeNode.of(planContext, host))
        .filter(node -> !ClusterPreflight.isForeign(planContext, this, node))
        .toList();
  }

  /** Returns how many workers may be drained together. A share is rounded down, but not to 0. */
  int workersAtOnce() {
    String given = KubeNode.settings(controlPlane()).atOnce();
    int number = Integer.parseInt(given.replace("%", ""));
    return given.endsWith("%") ? Math.max(1, workers.size() * number / 100) : number;
  }

  /** Returns the address of the API server as HOST:PORT. */
  public String endpoint() {
    String endpoint = settings.endpoint();
    return endpoint == null ? IpAddresses.endpoint(controlPlane().address(), API_PORT) : endpoint;
  }

  /** Returns the name of a host's node in the cluster. */
  public static String nodeName(Host host) {
    return KubeNode.nodeName(host);
  }

  /** Returns the directory on the control plane nodes with the applied manifests. */
  public static String manifests() {
    return "/etc/kubernetes/groundwork";
  }
}
