package io.groundwork.controller.component.kubeadm;

import static io.groundwork.agent.resource.archive.ArchiveInfo.Content.MANIFEST;
import static io.groundwork.agent.resource.archive.ArchiveInfo.Content.OTHER_FILE;
import static io.groundwork.agent.resource.archive.ArchiveInfo.Content.USER_FILE;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.agent.resource.kubernetes.Helm;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.kubeadm.cluster.ClusterCertificates;
import io.groundwork.controller.component.kubeadm.cluster.ClusterEdits;
import io.groundwork.controller.component.kubeadm.cluster.ClusterPreflight;
import io.groundwork.controller.component.kubeadm.cluster.ClusterUpgrade;
import io.groundwork.controller.component.kubeadm.cluster.ControlPlaneReplacement;
import io.groundwork.controller.component.kubeadm.cluster.ControlPlaneServer;
import io.groundwork.controller.component.kubeadm.cluster.Keepalived;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.cluster.NodeSettings;
import io.groundwork.controller.component.kubeadm.cluster.PodNetworkLeftovers;
import io.groundwork.controller.component.kubeadm.cluster.RoutedNetwork;
import io.groundwork.controller.component.kubeadm.machine.ContainerdConfig;
import io.groundwork.controller.component.kubeadm.machine.DaemonJson;
import io.groundwork.controller.component.kubeadm.machine.DuplicateMachineIds;
import io.groundwork.controller.component.kubeadm.machine.ImageSupply;
import io.groundwork.controller.component.kubeadm.machine.KubernetesLeftovers;
import io.groundwork.controller.component.kubeadm.machine.NodeRuntime;
import io.groundwork.controller.component.kubeadm.machine.RequiredTools;
import io.groundwork.controller.component.kubeadm.machine.RuntimeAccess;
import io.groundwork.controller.component.kubeadm.machine.SingleRuntimeCheck;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.PackageSource;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.NetworkSource;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.SourceFile;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;
import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;
import io.groundwork.controller.component.kubeadm.node.NameServers;
import io.groundwork.controller.component.kubeadm.node.NodeVersion;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import io.groundwork.controller.component.kubernetes.ImageSource;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Collects what a Kubernetes node needs of its host: archives, ports, and the paths to read first.
 */
final class NodeRequirements {
  private NodeRequirements() {}

  static HostRequirements of(Inventory inventory, Host host) {
    HostRequirements requirements =
        new HostRequirements()
            .ports(ports(inventory, host))
            .options(List.of(ImageSupply.REGISTRIES, "/etc/docker/certs.d"))
            .waivers(waivers(host))
            .inspect(pathsToInspect(host))
            .request(InstalledMachine.KUBERNETES_REQUESTS)
            .request(ClusterEdits.requests())
            .request(NodeRuntime.requests(KubeNode.settings(host)))
            .request(NameServers.requests())
            .request(ContainerdConfig.PRESENT, ContainerdConfig.ORIGINAL, DaemonJson.ORIGINAL)
            .request(RoutedNetwork.UNIT_FILE)
            .request(ClusterPreflight.ROUTES)
            .request(new FactRequest.NetworkCard(host.address()), DaemonJson.REQUEST);
    requirements.resolves(
        Stream.ofNullable(KubeNode.settings(host).cluster())
            .flatMap(cluster -> Stream.ofNullable(cluster.endpoint()))
            .map(endpoint -> endpoint.replaceFirst(":[0-9]+$", ""))
            .toList());
    RequiredTools.addTo(requirements, KubeNode.settings(host));
    Object resolvConf = KubeNode.settings(host).kubelet().get("resolvConf");
    if (resolvConf != null && !resolvConf.toString().equals("/etc/resolv.conf")) {
      requirements.options(List.of(resolvConf.toString()));
    }
    String version = KubeNode.settings(host).version().toString();
    for (ProgramArchive each : KubeNode.settings(host).archivesOfNode()) {
      String place = KubeNode.NAME + ".archives." + each.name().text();
      requirements.archive(
          new ArchiveSpec(place, version, each.archive(), each.sha512(), each.sha256(), null)
              .downloadedOn(each.download()));
      each.release().ifPresent(release -> requirements.program(each.name().text(), release));
    }
    KubernetesClusterSettings cluster = KubeNode.settings(host).cluster();
    if (cluster != null && KubeNode.settings(host).controlPlane()) {
      requirements.request(Keepalived.requests());
      if (!inventory.with("kubernetes-kafka").isEmpty()
          || !inventory.with("kafka-console").isEmpty()) {
        requirements.request(new FactRequest.NodePorts());
      }
      ControlPlaneServer.all(cluster).forEach(each -> requirements.options(each.filesOfNode()));
      requirements.data(
          List.of(KubernetesMember.ETCD_DATA),
          KubeNode.controlPlanes(inventory).size() > ControlPlaneReplacement.LEAST_OTHERS
              ? DataDirectory.Kind.MEMBER
              : DataDirectory.Kind.STORE,
          KubeNode.UNIT);
    }
    if (cluster != null) {
      requirements.request(NodeVersion.requests()).request(ClusterCertificates.requests());
      requirements.request(NodeSettings.requests(cluster));
      requirements.inspect(
          List.of(ClusterUpgrade.SNAPSHOTS.path(), RoutedNetwork.INSTALLED_SCRIPT));
      var images = cluster.images(inventory, "");
      images.forEach(each -> requirements.archive(file("images", each, OTHER_FILE)));
      cluster
          .manifests()
          .forEach((name, entry) -> requirements.archive(file("manifests." + name, entry)));
      NetworkSource network = cluster.network();
      if (network != null) {
        requirements.archive(file("network", network.entry()));
      }
    }
    return requirements;
  }

  /** Returns the sources of the images that the cluster and the user's manifests need. */
  static List<ImageSource> images(Inventory inventory, KubernetesClusterSettings cluster) {
    List<ImageSource> images = new ArrayList<>(List.of(new ImageSource.KubeadmImages()));
    for (Host host : inventory.with(KubeNode.NAME)) {
      images.add(new ImageSource.NamedImage(KubeNode.of(host, Facts.NONE).sandboxImage()));
    }
    for (SourceFile each : cluster.images()) {
      images.add(new ImageSource.ImageArchive(file("images", each, OTHER_FILE)));
    }
    cluster
        .manifests()
        .forEach((name, entry) -> images.add(images("manifests." + name, name, entry)));
    NetworkSource network = cluster.network();
    if (network != null) {
      images.add(images("network", network.release(), network.entry()));
    }
    return images;
  }

  private static ImageSource images(String setting, String release, UserManifest entry) {
    return entry.isChart()
        ? new ImageSource.GivenChart(release, entry, file(setting, entry))
        : new ImageSource.GivenManifest(file(setting, entry));
  }

  private static ArchiveSpec file(String setting, UserManifest entry) {
    return file(setting, entry.source(), entry.isChart() ? USER_FILE : MANIFEST);
  }

  private static ArchiveSpec file(String setting, SourceFile file, ArchiveInfo.Content content) {
    String place = KubeNode.NAME + ".cluster." + setting;
    return new ArchiveSpec(
        place, null, file.file(), file.sha512(), file.sha256(), null, content, file.download());
  }

  private static List<String> pathsToInspect(Host host) {
    List<String> paths = new ArrayList<>();
    KubernetesLeftovers.pathsToInspect().forEach(paths::add);
    PodNetworkLeftovers.pathsToInspect().forEach(paths::add);
    paths.addAll(Helm.PROGRAMS);
    SingleRuntimeCheck.pathsToInspect().forEach(paths::add);
    RequiredTools.pathsToInspect().forEach(paths::add);

    KernelRequirements.sysctls(host)
        .keySet()
        .forEach(key -> paths.add(KernelRequirements.path(key)));
    paths.addAll(
        List.of(
            KubeNode.BRIDGE,
            ImageSupply.REGISTRIES,
            RuntimeAccess.DROP_IN,
            RuntimeAccess.DROP_INS,
            KubeNode.PACKAGED_KUBEADM,
            DuplicateMachineIds.UUID,
            ClusterPreflight.BRIDGE_PLUGIN,
            KernelRequirements.CGROUP_2));
    return paths;
  }

  private static List<Check> waivers(Host host) {
    KubernetesMinorVersion minorVersion =
        KubernetesMinorVersion.of(KubeNode.settings(host).version()).orElse(null);
    if (minorVersion == null) {
      // Validation refuses this version, which is the only error to report.
      return Checklist.allChecks().stream().filter(Check::isAcceptable).toList();
    }
    List<Check> names = new ArrayList<>(KernelRequirements.acceptable(host, minorVersion));
    if (KubeNode.settings(host).repository() != null) {
      names.add(MachineChecklist.UNSIGNED.about(PackageSource.NAME));
    }
    if (KubeNode.settings(host).dockerRepository() != null) {
      names.add(MachineChecklist.UNSIGNED.about(PackageSource.DOCKER));
    }
    return names;
  }

  /**
   * The ports are those of Kubernetes' documentation. The pod network needs others, which its own
   * documentation lists.
   */
  private static List<RequiredPort> ports(Inventory inventory, Host host) {
    List<Host> nodes = inventory.with(KubeNode.NAME);
    List<Host> planes = KubeNode.controlPlanes(inventory);
    List<RequiredPort> openings = new ArrayList<>();
    KubernetesClusterSettings cluster = KubeNode.settings(host).cluster();
    // An add-on such as metrics-server asks every kubelet, from the node that runs its pod.
    List<Host> askers = cluster == null || cluster.manifests().isEmpty() ? planes : nodes;
    openings.add(RequiredPort.tcp("kubelet's API", PreflightRules.KUBELET_PORT).from(askers));
    if (KubeNode.settings(host).controlPlane()) {
      openings.add(
          RequiredPort.tcp("Kubernetes' API server", KubernetesCluster.API_PORT)
              .from(nodes)
              .fromNetworks(podNetwork(inventory))
              .fromClients());
      openings.add(RequiredPort.tcp("etcd", 2379).through(2380).from(planes));
      openings.add(RequiredPort.tcp("kube-controller-manager", 10257).from(planes));
      openings.add(RequiredPort.tcp("kube-scheduler", 10259).from(planes));
      if (cluster != null && cluster.virtualAddress()) {
        openings.add(RequiredPort.vrrp("keepalived").from(planes));
      }
    }
    if (KubeNode.settings(host).takesOrdinaryPods()) {
      openings.add(
          RequiredPort.tcp("NodePort services", 30000).through(32767).from(nodes).fromClients());
      openings.add(
          RequiredPort.udp("NodePort services", 30000).through(32767).from(nodes).fromClients());
    }
    return openings;
  }

  /** Returns the network of the pods, which ask the API server; none without a cluster. */
  private static List<String> podNetwork(Inventory inventory) {
    return KubernetesCluster.of(inventory).stream()
        .map(cluster -> cluster.settings().podNetwork().text())
        .toList();
  }
}
