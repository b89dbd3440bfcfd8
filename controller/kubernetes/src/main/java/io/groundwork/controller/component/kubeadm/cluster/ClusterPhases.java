package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.resource.ContainerImages;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.KubernetesNodeLabels;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.NetworkSource;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.SourceFile;
import io.groundwork.controller.component.kubeadm.node.NameServers;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Defines how prepared machines become a cluster, and in which order: see {@link #all}. */
public final class ClusterPhases {
  private static final String NETWORK_FILE = "network.yaml";

  private final PlanContext planContext;
  private final KubernetesCluster cluster;
  private final boolean isReverted;
  private final Host first;

  private ClusterPhases(PlanContext planContext, KubernetesCluster cluster, boolean isReverted) {
    this.planContext = planContext;
    this.cluster = cluster;
    this.isReverted = isReverted;
    this.first = cluster.controlPlane();
  }

  /**
   * Returns the phases; none if Groundwork only prepares the machines, or if no control plane can
   * be asked in a run that only reads.
   *
   * @param isReverted whether the phases are reverted, in reverse order
   * @param chart the resources and gates of a pod network that is a chart
   */
  public static List<Phase> of(PlanContext planContext, boolean isReverted, Phase chart) {
    return KubernetesCluster.of(planContext)
        .filter(cluster -> planContext.facts().containsKey(cluster.controlPlane().name()))
        .map(cluster -> new ClusterPhases(planContext, cluster, isReverted).all(chart))
        .orElse(List.of());
  }

  /** Control planes join one at a time, because etcd accepts one new member at a time. */
  private List<Phase> all(Phase chart) {
    List<Host> nodes = planContext.hostsWith(KubeNode.NAME);
    List<Phase> phases = new ArrayList<>();
    if (cluster.importsImages()) {
      phases.add(phase("Images", nodes, host -> images(planContext, cluster, host), List.of()));
    }
    VirtualAddress address = new VirtualAddress(planContext, cluster);
    phases.addAll(address.phases());
    for (Host each : present(cluster.controlPlanes())) {
      String title = each.equals(first) ? "Create" : "Join";
      phases.add(phase(title, List.of(each), this::member, List.of(new ControlPlaneReady(each))));
    }
    List<Gate> joined = new ArrayList<>(address.gates().toList());
    joined.add(new NodesReady(first.name(), nodes, true));
    phases.add(phase("Join", present(cluster.workers()), this::member, joined));
    List<Host> absent =
        planContext.inventory().with(KubeNode.NAME).stream()
            .filter(planContext::isUnreachable)
            .toList();
    List<Gate> gates = new ArrayList<>(chart.gates());
    NodesInitialized.of(cluster, nodes).ifPresent(gates::add);
    gates.add(new NodesReady(first.name(), nodes, false));
    gates.add(
        new PodsConnected(
            first.name(),
            nodes,
            absent,
            node(first).sandboxImage(),
            cluster.settings().dnsDomain()));
    Phase network = phase("Network", nodes, host -> network(host, chart), gates);
    phases.add(AppliedManifests.alsoOnFutureFirst(planContext, network));
    List<Gate> pulls = ImagesPulled.of(first.name(), nodes);
    if (!pulls.isEmpty() && planContext.inventory().bundle() == null) {
      phases.add(phase("Pull", nodes, host -> List.of(), pulls));
    }
    return phases;
  }

  private static Phase phase(
      String title, List<Host> hosts, Function<Host, List<Resource>> resources, List<Gate> gates) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    hosts.forEach(host -> work.put(host.name(), resources.apply(host)));
    return new Phase(KubeNode.NAME, title, work).withGates(gates);
  }

  private List<Host> present(List<Host> hosts) {
    return hosts.stream().filter(host -> planContext.facts().containsKey(host.name())).toList();
  }

  private RoutedNetwork routed(Host host) {
    return new RoutedNetwork(planContext, cluster.settings(), host);
  }

  private KubeNode node(Host host) {
    return KubeNode.of(planContext, host);
  }

  static List<Resource> images(PlanContext planContext, KubernetesCluster cluster, Host host) {
    List<Resource> images = new ArrayList<>();
    String processor = planContext.facts(host).arch();
    for (SourceFile each : cluster.settings().images(planContext.inventory(), processor)) {
      ArchiveFile file = planContext.archive(each.file());
      images.add(new ContainerImages(file.name(), file.algorithm(), file.digest(), file.size()));
    }
    return images;
  }

  private List<Resource> member(Host host) {
    KubeNode node = node(host);
    boolean creates = host.equals(first);
    boolean needsCertificates = !creates && node.settings().controlPlane();
    List<Resource> work = new ArrayList<>();
    // A control plane that is removed sets its data aside there, after the facts were read.
    boolean mayLeave = node.settings().controlPlane() && cluster.controlPlanes().size() > 1;
    if (isReverted && (mayLeave || node.has(ClusterUpgrade.SNAPSHOTS.path()))) {
      work.add(ClusterUpgrade.SNAPSHOTS);
    }
    if (isReverted && cluster.settings().usesRoutes()) {
      // Removed only after the node has left the cluster, because pods need it to end.
      work.add(routed(host).plugins());
    }

    if (isReverted && node.has(ProgramSettings.FOLDER)) {
      work.add(new NodeSettings(planContext.inventory(), cluster, node).all().get(0));
    } else if (!node.isMember()) {
      work.addAll(new NodeSettings(planContext.inventory(), cluster, node).due());
    }
    work.add(
        new KubernetesMember(
            new KubeadmConfig(cluster, node, !creates).text(),
            node.settings().controlPlane(),
            KernelRequirements.ignored(host),
            node.criSocket(),
            creates ? "" : first.name(),
            needsCertificates ? new KubeadmConfig(cluster, node(first), false).text() : "",
            Map.of()));
    if (creates) {
      work.addAll(NameServers.resources(planContext, node));
    }
    return work;
  }

  private List<Resource> network(Host host, Phase chart) {
    List<Resource> work = new ArrayList<>();
    NetworkSource source = cluster.settings().network();
    if (source == null) {
      if (!isReverted) {
        work.add(routed(host).plugins());
      }
      work.addAll(routed(host).resources(isReverted));
    } else if (host.equals(first) && source.file() != null) {
      work.addAll(objects(planContext.archive(source.file())));
    }
    if (host.equals(first)) {
      work.addAll(labels());
      // After the labels and taints, which decide where the hooks of the chart can run.
      work.addAll(chart.resourcesByHost().getOrDefault(host.name(), List.of()));
    }
    return work;
  }

  /** Returns the manifest of the pod network, in a directory that is named after its digest. */
  private static List<Resource> objects(ArchiveFile file) {
    return List.of(
        new Directory(KubernetesCluster.manifests(), "root", "root", "0700", false),
        new ProgramFile(
            directory(file),
            NETWORK_FILE,
            false,
            file.name(),
            file.algorithm(),
            file.digest(),
            file.size()),
        networkObjects(file));
  }

  /** Returns the objects of the pod network, if the inventory has a manifest for it. */
  public static Optional<KubernetesObjects> networkObjects(PlanContext planContext) {
    return KubernetesCluster.of(planContext)
        .map(cluster -> cluster.settings().network())
        .map(NetworkSource::file)
        .map(file -> networkObjects(planContext.archive(file)));
  }

  private static KubernetesObjects networkObjects(ArchiveFile file) {
    String path = directory(file) + "/" + NETWORK_FILE;
    return new KubernetesObjects("pod network", file.text(), path, true, List.of());
  }

  private static String directory(ArchiveFile network) {
    return KubernetesCluster.manifests() + "/network-%.12s".formatted(network.digest());
  }

  /** Returns a resource for every node, because it may have labels that are not wanted any more. */
  private List<Resource> labels() {
    List<Resource> labels = new ArrayList<>();
    for (Host host : planContext.hostsWith(KubeNode.NAME)) {
      KubeadmSettings settings = KubeNode.settings(host);
      labels.add(
          new KubernetesNodeLabels(
              KubeNode.NAME,
              KubeNode.nodeName(host),
              settings.labels(),
              NodeTaints.wanted(node(host))));
    }
    labels.sort(Comparator.comparing(Resource::id));
    return labels;
  }
}
