package io.groundwork.controller.component.kubeadm;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.Runtime;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.NetworkSource;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.SourceFile;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;
import io.groundwork.controller.component.kubeadm.node.PodSubnet;
import io.groundwork.controller.component.kubernetes.ChartValidation;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.value.Cidr;
import io.groundwork.inventory.value.UrlLogin;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates the settings of the cluster to create, before any connection is made. */
final class ClusterValidation {
  private static final String CLUSTER = "cluster";
  private static final String WORD = "[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?";
  private static final String KEY = "([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?" + WORD;
  private static final String TAINT =
      KEY + "(=(" + WORD + ")?)?:(NoSchedule|PreferNoSchedule|NoExecute)";
  private static final String NODE = "[a-z0-9]([a-z0-9.-]*[a-z0-9])?";

  private final List<Host> nodes;
  private final List<Host> controlPlanes;
  private final Map<String, Host> overlapping;
  private final KubernetesClusterSettings cluster;

  private ClusterValidation(Inventory inventory, KubernetesClusterSettings cluster) {
    this.nodes = inventory.with(KubeNode.NAME);
    this.controlPlanes = KubeNode.controlPlanes(inventory);
    this.overlapping = PodSubnet.overlapping(cluster, nodes);
    this.cluster = cluster;
  }

  static void check(Inventory inventory, Problems problems) {
    List<Host> nodes = inventory.with(KubeNode.NAME);
    SettingProblems settings = new SettingProblems(inventory, problems, KubeNode.NAME);
    KubernetesClusterSettings cluster =
        nodes.stream()
            .map(host -> of(host).cluster())
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    if (cluster == null) {
      settings.check(host -> unused(!of(host).labels().isEmpty(), "labels"), "labels");
      settings.check(host -> unused(!of(host).taints().isEmpty(), "taints"), "taints");
      settings.check(host -> unused(!of(host).kubelet().isEmpty(), "kubelet"), "kubelet");
      settings.check(host -> unused(of(host).workloads(), "workloads"), "workloads");
      settings.check(host -> unused(!of(host).atOnce().equals("1"), "at_once"), "at_once");
      return;
    }
    ClusterValidation validation = new ClusterValidation(inventory, cluster);
    settings.check(validation::shared, CLUSTER);
    settings.checkShared(validation.endpoint(), CLUSTER, "endpoint");
    settings.checkShared(validation.virtualAddress(inventory), CLUSTER, "virtual_address");
    settings.checkShared(validation.podNetwork(), CLUSTER, "pod_network");
    settings.checkShared(validation.range(cluster.serviceNetwork()), CLUSTER, "service_network");
    settings.checkShared(validation.files(), CLUSTER);
    cluster
        .manifests()
        .forEach(
            (name, file) -> settings.checkShared(manifest(name, file), CLUSTER, "manifests", name));
    cluster
        .manifests()
        .forEach((name, entry) ->
            new ChartValidation(inventory, name, entry, List.of(CLUSTER, "manifests", name))
                .check(settings));
    NetworkSource network = cluster.network();
    if (network != null) {
      settings.checkShared(validation.network(network), CLUSTER, "network");
      new ChartValidation(
              inventory, network.release(), network.entry(), List.of(CLUSTER, "network"))
          .check(settings);
    }
    settings.checkShared(validation.dnsDomain(), CLUSTER, "dns_domain");
    new ProgramValidation(inventory, settings).check(cluster);
    settings.check(validation::pods, "pods");
    settings.check(ClusterValidation::labels, "labels");
    settings.check(ClusterValidation::taints, "taints");
    nodes.stream()
        .filter(host -> !KubeNode.nodeName(host).matches(NODE))
        .forEach(host ->
            problems.error(
                host.name() + " is not a valid name for a node",
                "use letters, digits and hyphens",
                "hosts",
                host.name()));
  }

  private static KubeadmSettings of(Host host) {
    return KubeNode.settings(host);
  }

  private static @Nullable Violation unused(boolean isSet, String name) {
    return isSet
        ? Violation.warning(
            name + " has no effect: Groundwork only prepares the machines",
            "set cluster: {} to create a cluster")
        : null;
  }

  /** Requires one definition of the cluster, and control planes for it. */
  private @Nullable Violation shared(Host host) {
    if (!cluster.equals(of(host).cluster())) {
      return new Violation(
          "cluster is not the same on all hosts", "set it only under components, for all hosts");
    }
    if (controlPlanes.isEmpty()) {
      return new Violation(
          "no host is a control plane",
          "set kubeadm: {node: control-plane} for one host, or three");
    }
    if (controlPlanes.stream().map(each -> of(each).version()).distinct().count() > 1) {
      return new Violation(
          "the control planes have different versions", "set one version for all of them");
    }
    return controlPlanes.size() % 2 == 0
        ? Violation.warning(
            controlPlanes.size()
                + " control planes tolerate no more failures than "
                + (controlPlanes.size() - 1),
            "use one, three or five")
        : null;
  }

  private @Nullable Violation endpoint() {
    String endpoint = cluster.endpoint();
    if (endpoint == null) {
      return controlPlanes.size() > 1 && !cluster.virtualAddress()
          ? new Violation(
              "endpoint is missing: with several control planes, the nodes need one address for all"
                  + " API servers",
              "set HOST:PORT of a load balancer, or a free ADDRESS:6443 with virtual_address: true")
          : null;
    }
    return endpoint.matches("([A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+]):[0-9]{1,5}")
        ? null
        : new Violation(
            "'" + endpoint + "' is not a valid endpoint",
            "expected HOST:PORT, for example 10.77.0.10:6443");
  }

  private @Nullable Violation virtualAddress(Inventory inventory) {
    if (!cluster.virtualAddress()) {
      return null;
    }
    String address = cluster.virtualIp().orElse("");
    String hint =
        "set endpoint to ADDRESS:6443, with a free address of the control planes' network";
    if (!isIpv4(address) || !(address + ":6443").equals(cluster.endpoint())) {
      return new Violation(
          "virtual_address needs an endpoint with an IPv4 address and port 6443", hint);
    }
    for (Host host : inventory.hosts().values()) {
      if (host.address().equals(address)) {
        return new Violation("the virtual address " + address + " is that of " + host.name(), hint);
      }
      if (controlPlanes.contains(host) && !isIpv4(host.address())) {
        return new Violation(
            "virtual_address needs the IPv4 address of " + host.name(), "set it as its address");
      }
    }
    return null;
  }

  private static boolean isIpv4(String address) {
    return IpAddresses.isLiteral(address) && !address.contains(":");
  }

  private @Nullable Violation podNetwork() {
    Cidr range = cluster.podNetwork();
    boolean isSmall =
        !cluster.usesRoutes()
            && !range.text().contains(":")
            && range.prefix() > PodSubnet.USUAL_PREFIX;
    return isSmall
        ? new Violation(
            range + " is too small: Kubernetes divides it into a /24 for each node",
            "set the network of the manifest, for example 10.244.0.0/16")
        : range(range);
  }

  /** Requires that a network of the cluster contains no address that machines use. */
  private @Nullable Violation range(Cidr range) {
    String hint = "use a network that nothing else uses, also not behind your routers";
    for (Host host : nodes) {
      if (range.contains(host.address())) {
        return new Violation(
            range + " contains the address of " + host.name() + ", " + host.address(), hint);
      }
    }
    return cluster.podNetwork().overlaps(cluster.serviceNetwork())
        ? new Violation(
            "pod_network "
                + cluster.podNetwork()
                + " and service_network "
                + cluster.serviceNetwork()
                + " overlap",
            hint)
        : null;
  }

  private @Nullable Violation files() {
    if (!cluster.images().isEmpty()
        && nodes.stream().anyMatch(host -> of(host).runtime() == Runtime.DOCKER)) {
      return new Violation(
          "images cannot be imported into Docker", "set runtime to containerd, or load them there");
    }
    for (SourceFile file : cluster.images()) {
      Violation digests = SettingRules.digests(file.sha512(), file.sha256());
      if (digests != null) {
        return new Violation(UrlLogin.hide(file.file()) + ": " + digests.message(), digests.hint());
      }
    }
    return null;
  }

  private @Nullable Violation network(NetworkSource network) {
    if (network.file() != null
        && network.chart() == null
        && !(network.accept().isEmpty() && network.release().equals(NetworkSource.RELEASE))) {
      return new Violation(
          "release and accept are only for a chart", "remove them, or set chart instead of file");
    }
    return network.chart() != null && cluster.manifests().containsKey(network.release())
        ? new Violation(
            network.release()
                + " is the name of the pod network's release, and of an entry of manifests",
            "remove that entry if it is the same chart; otherwise set another release")
        : manifest("network", network.entry());
  }

  /** The name of a service adds up to 132 characters, and DNS allows 253. */
  private @Nullable Violation dnsDomain() {
    String label = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    String domain = cluster.dnsDomain();
    return domain.length() <= 121 && domain.matches(label + "(\\." + label + ")*")
        ? null
        : new Violation(
            "'" + domain + "' is not a valid DNS domain",
            "expected lower-case letters, digits, hyphens and dots between them, at most 121, as in k8s.example");
  }

  private static @Nullable Violation manifest(String name, UserManifest file) {
    if (file.isChart() == (file.file() != null)) {
      return new Violation(
          name + " needs either file or chart", "set file for YAML, or chart for a Helm chart");
    }
    if (!file.isChart()
        && !file.accept().stream().allMatch(each -> each.matches("[^/]+/[^/]+=\\d+"))) {
      return new Violation(
          "accept takes only StatefulSets of a file", "write each as NAMESPACE/NAME=REPLICAS");
    }
    return name.matches("[\\w-]{1,63}")
        ? SettingRules.digests(file.sha512(), file.sha256())
        : new Violation(
            "'" + name + "' is not a valid name for a manifest",
            "use letters, digits and hyphens, at most 63");
  }

  /** Requires a network for the pods of each node if routes connect them, and none otherwise. */
  private @Nullable Violation pods(Host host) {
    if (!cluster.usesRoutes()) {
      return of(host).pods() == null
          ? null
          : new Violation(
              "pods is set, but the pod network of the manifest divides itself", "remove pods");
    }
    Cidr own = PodSubnet.of(cluster, host);
    if (!isIpv4(host.address())) {
      return new Violation(
          "routes to pods need the IPv4 address of the node, not " + host.address(),
          "set an address, or cluster.network to the manifest of a pod network");
    }
    if (own == null) {
      return new Violation(
          "pods is missing",
          "set a part of " + cluster.podNetwork() + " for each host, with room for its pods");
    }
    if (!cluster.podNetwork().contains(own.firstAddress())
        || own.prefix() <= cluster.podNetwork().prefix()) {
      return new Violation(
          own + " is not a part of pod_network " + cluster.podNetwork(),
          "set a part of it, for example a /24");
    }
    for (Host other :
        overlapping.containsKey(host.name()) ? overlapping.values() : List.<Host>of()) {
      Cidr pods = other.equals(host) ? null : PodSubnet.of(cluster, other);
      if (pods != null && pods.overlaps(own)) {
        return new Violation(
            "the pods of " + host.name() + " and " + other.name() + " share the network " + own,
            "set pods to a different part of " + cluster.podNetwork() + " for each host");
      }
    }
    return null;
  }

  private static @Nullable Violation labels(Host host) {
    for (Map.Entry<String, String> label : of(host).labels().entrySet()) {
      if (!label.getKey().matches(KEY) || !label.getValue().matches("(" + WORD + ")?")) {
        return new Violation(
            "'" + label.getKey() + ": " + label.getValue() + "' is not a valid label",
            "expected letters, digits and . _ -, at most 63; the key may begin with DOMAIN/");
      }
    }
    return null;
  }

  private static @Nullable Violation taints(Host host) {
    for (String taint : of(host).taints()) {
      if (!taint.matches(TAINT)) {
        return new Violation(
            "'" + taint + "' is not a valid taint",
            "expected KEY=VALUE:EFFECT, with the effect NoSchedule, PreferNoSchedule or NoExecute");
      }
    }
    return null;
  }
}
