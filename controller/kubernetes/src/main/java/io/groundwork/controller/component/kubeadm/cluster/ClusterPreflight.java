package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.EtcdUpgradeCheck;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive.Name;
import io.groundwork.controller.component.kubeadm.node.NameServers;
import io.groundwork.controller.component.kubeadm.node.NodeVersion;
import io.groundwork.inventory.value.Cidr;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether the machines can become the cluster of the inventory, or are its nodes already.
 */
public final class ClusterPreflight {
  public static final String AUTHORITY = "/etc/kubernetes/pki/ca.crt";
  public static final String BRIDGE_PLUGIN = "/opt/cni/bin/bridge";
  public static final FactRequest.WholeFile ROUTES = new FactRequest.WholeFile("/proc/net/route");

  /** Columns in the table of routes. */
  private static final int GATEWAY = 2;

  private static final int MASK = 7;

  private final KubernetesCluster cluster;
  private final Findings findings;

  private ClusterPreflight(KubernetesCluster cluster, Findings findings) {
    this.cluster = cluster;
    this.findings = findings;
  }

  public static void check(PlanContext planContext, List<KubeNode> nodes, Findings findings) {
    Optional<KubernetesCluster> cluster = KubernetesCluster.of(planContext);
    if (cluster.isEmpty()) {
      return;
    }
    ClusterPreflight preflight = new ClusterPreflight(cluster.get(), findings);
    new VirtualAddress(planContext, cluster.get()).check(findings);
    Optional<Version> raisedTo =
        new ClusterUpgrade(planContext, cluster.get()).pendingServerVersion();
    for (KubeNode node : cluster.get().members(planContext)) {
      new UpgradePreflight(node, findings).check(raisedTo);
      EtcdUpgradeCheck.check(new NodeVersion(node), findings);
    }
    for (KubeNode node : nodes) {
      if (!cluster.get().settings().usesRoutes()) {
        PodNetworkLeftovers.checkFilesBesideManifest(node, findings);
      } else if (!isForeign(planContext, cluster.get(), node)) {
        PodNetworkLeftovers.checkFiles(node, findings);
      }
      if (node.isMember()) {
        preflight.membership(planContext, node);
      } else {
        preflight.ranges(node);
        preflight.plugins(node);
        NameServers.check(node, findings);
      }
    }
  }

  /**
   * Checks whether a node belongs to a cluster that the inventory does not describe. All nodes of a
   * cluster have the same certificate authority.
   */
  public static boolean isForeign(
      PlanContext planContext, KubernetesCluster cluster, KubeNode node) {
    if (!planContext.facts().containsKey(cluster.controlPlane().name())) {
      return false; // Cannot be determined in this run, which therefore changes no member.
    }
    KubeNode first = KubeNode.of(planContext, cluster.controlPlane());
    return node.isMember() && !(first.isMember() && authority(first).equals(authority(node)));
  }

  static String authority(KubeNode node) {
    return node.facts().smallText(AUTHORITY).orElse("").strip();
  }

  private void membership(PlanContext planContext, KubeNode node) {
    HostCheck check = new HostCheck(findings, node.name(), KubeadmChecklist.SAME_CLUSTER);
    if (isForeign(planContext, cluster, node)) {
      String first = cluster.controlPlane().name();
      check.error(
          node.name() + " is a node of another cluster than " + first,
          "its CA differs, or " + first + " is not a member of a cluster",
          "Correct the inventory. If the other cluster is not needed any more, run 'kubeadm reset'"
              + " on "
              + node.name()
              + ".");
    } else {
      check.pass("member of the cluster");
      new ClusterEdits(cluster, node, findings).check();
    }
  }

  /** Finds networks that would become unreachable from pods, also of other interfaces. */
  private void ranges(KubeNode node) {
    HostCheck check = new HostCheck(findings, node.name(), KubeadmChecklist.CLUSTER_NETWORKS);
    Cidr pods = cluster.settings().podNetwork();
    Cidr services = cluster.settings().serviceNetwork();
    List<String> inside =
        Stream.concat(
                node.facts().addresses().stream()
                    .filter(address -> pods.contains(address) || services.contains(address))
                    .map(address -> "has the address " + address),
                networks(node)
                    .filter(route ->
                        pods.overlaps(route.network()) || services.overlaps(route.network()))
                    .map(route -> "is in the network " + route.network() + " on " + route.device()))
            .toList();
    boolean isBridgeTaken =
        cluster.settings().usesRoutes()
            && networks(node).anyMatch(route -> route.device().equals(PodNetworkLeftovers.BRIDGE));
    if ((inside.isEmpty() && !isBridgeTaken) || node.isInterrupted()) {
      check.pass("no interface uses " + pods + " or " + services);
    } else if (inside.isEmpty()) {
      check.error(
          PodNetworkLeftovers.BRIDGE + " has an address of another network",
          "the pod network needs a bridge of this name, and no pod starts while it has that address",
          removal(List.of(PodNetworkLeftovers.BRIDGE)));
    } else {
      List<String> leftovers = PodNetworkLeftovers.interfaces(node);
      check.error(
          "the machine " + String.join(" and ", inside),
          "pod_network "
              + pods
              + " and service_network "
              + services
              + " must not overlap with the networks of the machines",
          leftovers.isEmpty()
              ? "Set other networks under components.kubeadm.cluster, or reboot the machine if this is"
                  + " left over from an earlier cluster."
              : removal(leftovers));
    }
  }

  private static String removal(List<String> interfaces) {
    return "If the earlier pod network is not needed any more, reboot the machine, or run as root: "
        + String.join("; ", interfaces.stream().map(name -> "ip link delete " + name).toList());
  }

  record LinkRoute(String device, Cidr network) {}

  /**
   * Returns the networks of the machine's interfaces. The kernel lists them as routes without a
   * gateway, with numbers in the byte order of the machine.
   */
  static Stream<LinkRoute> networks(KubeNode node) {
    return node.facts()
        .text(ROUTES)
        .orElse("")
        .lines()
        .map(line -> line.strip().split("\\s+"))
        .filter(words -> words.length > MASK && words[GATEWAY].equals("00000000"))
        .filter(words -> !words[MASK].equals("00000000"))
        .map(words ->
            new LinkRoute(
                words[0],
                Cidr.parse(address(words[1]) + "/" + Long.bitCount(number(words[MASK])))));
  }

  private static long number(String hex) {
    return Long.parseLong(hex, 16);
  }

  private static String address(String hex) {
    long bytes = number(hex);
    return "%d.%d.%d.%d"
        .formatted(bytes & 0xff, bytes >> 8 & 0xff, bytes >> 16 & 0xff, bytes >> 24 & 0xff);
  }

  /** Packages bring the plugins for pod networks, archives only if there is one for them. */
  private void plugins(KubeNode node) {
    boolean missing =
        node.fromArchives()
            && node.settings().archive(Name.CNI_PLUGINS).isEmpty()
            && !node.has(BRIDGE_PLUGIN);
    if (missing) {
      new HostCheck(findings, node.name(), KubeadmChecklist.CNI_PLUGINS)
          .error(
              BRIDGE_PLUGIN + " does not exist",
              "pods get their network from the standard CNI plugins",
              "Add an archive with the name cni-plugins to components.kubeadm.archives.");
    }
  }
}
