package io.groundwork.controller.component.kubeadm;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostDrain;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RebootHooks;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kubeadm.cluster.ClusterCertificates;
import io.groundwork.controller.component.kubeadm.cluster.ClusterEdits;
import io.groundwork.controller.component.kubeadm.cluster.ClusterPreflight;
import io.groundwork.controller.component.kubeadm.cluster.ClusterUpgrade;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.cluster.NodeDrain;
import io.groundwork.controller.component.kubeadm.cluster.NodeReboot;
import io.groundwork.controller.component.kubeadm.cluster.NodeRecovery;
import io.groundwork.controller.component.kubeadm.cluster.WorkerExit;
import io.groundwork.controller.component.kubeadm.machine.ContainerRuntimePlan;
import io.groundwork.controller.component.kubeadm.machine.DuplicateMachineIds;
import io.groundwork.controller.component.kubeadm.machine.ImageSupply;
import io.groundwork.controller.component.kubeadm.machine.KubernetesLeftovers;
import io.groundwork.controller.component.kubeadm.machine.NodeSupply;
import io.groundwork.controller.component.kubeadm.machine.RequiredTools;
import io.groundwork.controller.component.kubeadm.machine.SingleRuntimeCheck;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.PackageSource;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.SourceFile;
import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;
import io.groundwork.controller.component.kubeadm.node.NameServers;
import io.groundwork.controller.component.kubeadm.node.NodeVersion;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import io.groundwork.controller.component.packages.RepositoryValidation;
import io.groundwork.controller.report.Refusal;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prepares machines for kubeadm. If the inventory describes a Kubernetes cluster, also creates it
 * with kubeadm, and adds the nodes.
 */
@AutoService(Component.class)
public final class KubeadmComponent implements ClusteredComponent, RebootHooks {

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(KubeNode.NAME, KubeadmSettings.class, true, false, List.of("hosts"));
  }

  /** Returns null if the machines are only prepared, and do not depend on one another. */
  @Override
  public @Nullable String cluster(Inventory inventory) {
    return KubernetesCluster.of(inventory).isPresent() ? KubeNode.NAME : null;
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    KubeadmValidation.check(inventory, problems);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    HostRequirements requirements =
        new HostRequirements()
            .ports(ports(inventory, host))
            .waivers(waivers(host))
            .evidence(evidence(host));
    String version = KubeNode.settings(host).version().toString();
    for (ProgramArchive each : KubeNode.settings(host).archivesOfNode()) {
      String place = KubeNode.NAME + ".archives." + each.name().text();
      requirements.archive(
          new ArchiveSpec(place, version, each.archive(), each.sha512(), each.sha256(), null)
              .downloadedOn(each.download()));
    }
    KubernetesClusterSettings cluster = KubeNode.settings(host).cluster();
    if (cluster != null && KubeNode.settings(host).controlPlane()) {
      requirements.data(
          List.of(KubernetesMember.ETCD_DATA), DataDirectory.Kind.STORE, KubeNode.UNIT);
    }
    if (cluster != null) {
      cluster.images().forEach(each -> requirements.archive(file("images", each)));
      SourceFile network = cluster.network();
      if (network != null) {
        requirements.archive(file("network", network));
      }
    }
    return requirements;
  }

  @Override
  public Optional<String> useOfDirectory(
      PlanContext planContext, Host host, String path, NodeQueries nodeQueries) {
    return KubeNode.isMember(host, planContext.facts(host))
            && planContext.facts(host).files().containsKey(KubernetesMember.ETCD)
        ? Optional.of("this machine runs a member of etcd")
        : Optional.empty();
  }

  private static ArchiveSpec file(String setting, SourceFile file) {
    String place = KubeNode.NAME + ".cluster." + setting;
    return new ArchiveSpec(place, null, file.file(), file.sha512(), file.sha256(), null, true)
        .downloadedOn(file.download());
  }

  private static List<String> evidence(Host host) {
    List<String> paths = new ArrayList<>();
    KubernetesLeftovers.evidence().forEach(paths::add);
    SingleRuntimeCheck.evidence().forEach(paths::add);
    RequiredTools.evidence().forEach(paths::add);
    ClusterEdits.evidence().forEach(paths::add);
    NameServers.evidence().forEach(paths::add);
    if (KubeNode.settings(host).cluster() != null) {
      NodeVersion.evidence().forEach(paths::add);
      ClusterCertificates.evidence().forEach(paths::add);
      paths.add(ClusterUpgrade.SNAPSHOTS.path());
    }
    KernelRequirements.sysctls(host)
        .keySet()
        .forEach(key -> paths.add(KernelRequirements.path(key)));
    paths.addAll(
        List.of(
            KubeNode.BRIDGE,
            KubeNode.PACKAGED_KUBEADM,
            DuplicateMachineIds.UUID,
            DuplicateMachineIds.ADDRESSES,
            ClusterPreflight.BRIDGE_PLUGIN,
            ClusterPreflight.ROUTES,
            KernelRequirements.CGROUP_2,
            ContainerRuntimePlan.DAEMON_JSON));
    return paths;
  }

  private static List<String> waivers(Host host) {
    KubernetesMinorVersion minorVersion =
        KubernetesMinorVersion.of(KubeNode.settings(host).version()).orElse(null);
    if (minorVersion == null) {
      return List.copyOf(host.accept());
    }
    List<String> names = new ArrayList<>(KernelRequirements.acceptable(host, minorVersion));
    if (KubeNode.settings(host).repository() != null) {
      names.add(RepositoryValidation.unsigned(PackageSource.NAME));
    }
    if (KubeNode.settings(host).dockerRepository() != null) {
      names.add(RepositoryValidation.unsigned(PackageSource.DOCKER));
    }
    names.add(ImageSupply.NAME);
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
    openings.add(RequiredPort.tcp("kubelet's API", PreflightRules.KUBELET_PORT).from(planes));
    if (KubeNode.settings(host).controlPlane()) {
      openings.add(
          RequiredPort.tcp("Kubernetes' API server", KubernetesCluster.API_PORT)
              .from(nodes)
              .fromNetworks(podNetwork(inventory))
              .fromClients());
      openings.add(RequiredPort.tcp("etcd", 2379).through(2380).from(planes));
      openings.add(RequiredPort.tcp("kube-controller-manager", 10257).from(planes));
      openings.add(RequiredPort.tcp("kube-scheduler", 10259).from(planes));
    } else {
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

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    KubeadmPreflight.check(planContext, findings);
    checkExpiry(planContext, findings);
  }

  @Override
  public void checkExpiry(PlanContext planContext, Findings findings) {
    KubernetesCluster.of(planContext)
        .ifPresent(cluster -> new ClusterCertificates(planContext, cluster).check(findings));
  }

  /** Certificates come first, because an upgrade needs a cluster that answers. */
  @Override
  public List<Stage> stages(PlanContext planContext) {
    List<Stage> work = new ArrayList<>();
    KubernetesCluster.of(planContext)
        .ifPresent(
            cluster -> {
              work.addAll(new ClusterCertificates(planContext, cluster).maintenance());
              new ClusterUpgrade(planContext, cluster).maintenance().ifPresent(work::add);
            });
    return work;
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    new NodeSupply(planContext, host, nodeQueries, findings).check();
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return new KubeadmPhases(planContext, false).all();
  }

  @Override
  public List<Phase> installedPhases(PlanContext planContext) {
    boolean isManaged = KubernetesCluster.of(planContext).isPresent();
    return new KubeadmPhases(planContext, isManaged).all();
  }

  /** Returns none, because Groundwork does not stop the nodes of a cluster. */
  @Override
  public List<Gate> stopGates(PlanContext planContext, Set<String> hosts) {
    return List.of();
  }

  @Override
  public void checkReboot(
      PlanContext planContext, Host host, Supplier<Condition> condition, Findings findings) {
    NodeReboot.check(planContext, host, findings);
  }

  @Override
  public Optional<HostDrain> drain(PlanContext planContext, Host host) {
    return NodeDrain.of(planContext, host);
  }

  @Override
  public MemberRecovery recovery(Inventory inventory, PlanContext rest, Host host) {
    Optional<KubernetesCluster> cluster = KubernetesCluster.of(rest);
    boolean isAhead =
        cluster
            .flatMap(each -> new ClusterUpgrade(rest, each).pendingServerVersion())
            .filter(KubeNode.settings(host).version()::equals)
            .isPresent();
    return new NodeRecovery(host, cluster.orElse(null), isAhead);
  }

  @Override
  public @Nullable MemberExit exit(PlanContext all, PlanContext rest, Host host) {
    boolean isGone = !all.facts().containsKey(host.name());
    return KubernetesCluster.of(rest)
        .map(cluster -> WorkerExit.of(cluster, host, isGone))
        .orElse(null);
  }

  @Override
  public @Nullable Refusal revertBlockedBy(
      PlanContext planContext, Host host, boolean deletesData) {
    KubeNode node = KubeNode.of(planContext, host);
    Optional<KubernetesCluster> cluster = KubernetesCluster.of(planContext);
    if (!node.isMember() && !node.isInterrupted()) {
      return null;
    }
    if (cluster.isEmpty() || ClusterPreflight.isForeign(planContext, cluster.get(), node)) {
      return new Refusal(
          "reset refused",
          "it is a node of a Kubernetes cluster",
          "Nothing was changed. Drain the node and run kubeadm reset on it first.");
    }
    return node.settings().controlPlane() && !deletesData
        ? new Refusal(
            "reset refused",
            "it holds the data of the Kubernetes cluster",
            "Nothing was changed. To delete them, too, add --delete-data "
                + planContext.inventory().cluster())
        : null;
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return KubernetesCluster.of(planContext)
        .map(
            cluster ->
                List.of("Kubernetes " + cluster.version() + "  https://" + cluster.endpoint()))
        .orElseGet(
            () -> KubeNode.all(planContext).stream().map(KubeadmComponent::nextStep).toList());
  }

  private static String nextStep(KubeNode kubeNode) {
    String state =
        kubeNode.isMember()
            ? "already a cluster member"
            : kubeNode.settings().controlPlane()
                ? "ready for kubeadm init"
                : "ready for kubeadm join";
    return "Kubernetes " + kubeNode.settings().version() + "  " + kubeNode.name() + ": " + state;
  }
}
