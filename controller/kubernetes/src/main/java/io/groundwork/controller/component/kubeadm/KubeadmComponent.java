package io.groundwork.controller.component.kubeadm;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.resource.KubeletUpgrade;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RuntimeChange;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostDrain;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.RebootHooks;
import io.groundwork.controller.component.RecordKeeper;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.UsesLocalFiles;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kubeadm.cluster.ClusterCertificates;
import io.groundwork.controller.component.kubeadm.cluster.ClusterPreflight;
import io.groundwork.controller.component.kubeadm.cluster.ClusterUpgrade;
import io.groundwork.controller.component.kubeadm.cluster.ControlPlaneServer;
import io.groundwork.controller.component.kubeadm.cluster.Keepalived;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.cluster.NetworkHealth;
import io.groundwork.controller.component.kubeadm.cluster.NodeDrain;
import io.groundwork.controller.component.kubeadm.cluster.NodeExit;
import io.groundwork.controller.component.kubeadm.cluster.NodeReboot;
import io.groundwork.controller.component.kubeadm.cluster.NodeRecovery;
import io.groundwork.controller.component.kubeadm.cluster.NodeRounds;
import io.groundwork.controller.component.kubeadm.cluster.NodeSettings;
import io.groundwork.controller.component.kubeadm.cluster.NodeTaints;
import io.groundwork.controller.component.kubeadm.cluster.RuntimeUpgrade;
import io.groundwork.controller.component.kubeadm.cluster.VirtualAddress;
import io.groundwork.controller.component.kubeadm.machine.ContainerdConfig;
import io.groundwork.controller.component.kubeadm.machine.NodeRuntime;
import io.groundwork.controller.component.kubeadm.machine.NodeSupply;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive;
import io.groundwork.controller.component.kubernetes.ChartChecks;
import io.groundwork.controller.component.kubernetes.DrainForecast;
import io.groundwork.controller.component.kubernetes.ImageSource;
import io.groundwork.controller.component.kubernetes.ManifestChecks;
import io.groundwork.controller.component.kubernetes.UserManifests;
import io.groundwork.controller.component.kubernetes.UsesImages;
import io.groundwork.controller.report.Issue;
import io.groundwork.controller.report.StatusSample;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares machines for kubeadm. If the inventory describes a Kubernetes cluster, also creates it
 * with kubeadm, and adds the nodes.
 */
@AutoService(Component.class)
public final class KubeadmComponent
    implements ClusteredComponent,
        RebootHooks,
        InstalledValues,
        UsesLocalFiles,
        UsesImages,
        RecordKeeper {

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(KubeNode.NAME, KubeadmSettings.class, true, false, List.of("hosts"));
  }

  @Override
  public List<String> programDirectories() {
    Stream<String> programs = Stream.of(ProgramArchive.Name.values()).map(name -> name.text());
    return Stream.concat(Stream.of("cni"), programs).map(name -> "/opt/" + name + "/").toList();
  }

  @Override
  public List<ImageSource> images(Inventory inventory) {
    return KubernetesCluster.of(inventory)
        .map(cluster -> NodeRequirements.images(inventory, cluster.settings()))
        .orElse(List.of());
  }

  /** Returns null if the machines are only prepared, and do not depend on one another. */
  @Override
  public @Nullable String cluster(Inventory inventory) {
    return KubernetesCluster.of(inventory).isPresent() ? KubeNode.NAME : null;
  }

  /** Without a majority, etcd takes no write, and a new control plane could found a cluster. */
  @Override
  public @Nullable String replacementBlockedBy(PlanContext planContext) {
    return Quorum.hasMajority(
            KubeNode.controlPlanes(planContext.inventory()),
            host ->
                planContext.facts().containsKey(host.name())
                    && KubeNode.isMember(host, planContext.facts(host)))
        ? null
        : "most control planes must be reached";
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    KubeadmValidation.check(inventory, problems);
  }

  @Override
  public List<Path> localFiles(Inventory inventory) {
    Stream<Path> ofServers =
        KubernetesCluster.of(inventory).stream()
            .flatMap(cluster -> ControlPlaneServer.all(cluster.settings()).stream())
            .flatMap(server -> server.given().files().stream())
            .map(file -> ControlPlaneServer.localPath(inventory, file));
    Stream<Path> authorities =
        inventory.with(KubeNode.NAME).stream()
            .flatMap(host -> KubeNode.settings(host).registries().values().stream())
            .flatMap(registry -> registry.authorityFile(inventory).stream());
    Stream<Path> values =
        KubernetesCluster.of(inventory).stream()
            .flatMap(cluster -> cluster.settings().charts().values().stream())
            .flatMap(entry -> entry.valueParts().stream())
            .filter(part -> !(part instanceof Map))
            .map(file -> ControlPlaneServer.localPath(inventory, file.toString()));
    return Stream.of(ofServers, authorities, values).flatMap(each -> each).distinct().toList();
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    return NodeRequirements.of(inventory, host);
  }

  @Override
  public Optional<String> useOfDirectory(
      PlanContext planContext, Host host, String path, NodeQueries nodeQueries) {
    return KubeNode.isMember(host, planContext.facts(host))
            && planContext.facts(host).exists(KubernetesMember.ETCD)
        ? Optional.of("this machine runs a member of etcd")
        : Optional.empty();
  }

  @Override
  public Map<String, String> listedSettings(Host host) {
    return Map.of("node", KubeNode.settings(host).controlPlane() ? "control-plane" : "worker");
  }

  /** A control plane that is listed as a worker would be reset with its etcd, without a word. */
  @Override
  public Map<String, String> installedSettings(Facts facts) {
    return facts.exists(KubernetesMember.ETCD) ? Map.of("node", "control-plane") : Map.of();
  }

  @Override
  public List<FactRequest<?>> requestsOnEveryHost() {
    return List.of(new PathState(KubernetesCluster.manifests()), NodeReboot.JOINED);
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    KubeadmPreflight.check(planContext, findings);
    UserManifests.checkRemoved(planContext, findings);
    new ChartChecks(planContext).preflight(findings);
    checkExpiry(planContext, findings);
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    LiveCheck<?> formerEtcd =
        LiveCheck.MEMBERS.check(
            (queries, findings) -> KubeadmPreflight.checkFormerEtcd(planContext, findings));
    KubernetesCluster cluster = KubernetesCluster.of(planContext).orElse(null);
    if (cluster == null) {
      return LiveChecks.of(formerEtcd);
    }
    return LiveChecks.of(
        formerEtcd,
        new ChartChecks(planContext).changes(),
        LiveCheck.MEMBERS.check((queries, findings) ->
            new VirtualAddress(planContext, cluster).checkFree(queries, findings)),
        LiveCheck.CHANGES.check(
            (changes, findings) -> checkUpgrade(planContext, changes, findings)),
        LiveCheck.WORK.check(
            (queries, findings) -> NodeTaints.check(planContext, cluster, queries, findings)),
        LiveCheck.WORK.check((queries, findings) ->
            NodeSettings.checkKubelets(planContext, cluster, queries, findings)),
        LiveCheck.EDITS.check(
            (queries, findings) -> ManifestChecks.check(planContext, queries, findings)),
        LiveCheck.WORK.check((queries, findings) ->
            new NetworkHealth(planContext, cluster, queries).checkPolicies(findings)),
        LiveCheck.READINESS.check((queries, findings) ->
            new NetworkHealth(planContext, cluster, queries).checkCluster(findings)),
        LiveCheck.HOST_HEALTH.check((on, findings) ->
            new NetworkHealth(planContext, cluster, on.queries()).checkNode(on.host(), findings)));
  }

  /** Commands that leave a pending upgrade out are not concerned. */
  private static void checkUpgrade(PlanContext hosts, LiveCheck.Changes changes, Findings found) {
    if (changes.drifted().keySet().stream()
        .anyMatch(each -> each instanceof KubeletUpgrade || each instanceof RuntimeChange)) {
      KubernetesCluster cluster = KubernetesCluster.of(hosts).orElseThrow();
      List<KubeNode> nodes = new ClusterUpgrade(hosts, cluster).nodes();
      List<KubeNode> drained =
          Stream.concat(nodes.stream(), new RuntimeUpgrade(hosts, cluster).nodes().stream())
              .distinct()
              .toList();
      DrainForecast.check(
          cluster.controlPlane().name(), NodeRounds.of(cluster, drained), changes.queries(), found);
      for (KubeNode node : nodes) {
        new NodeSettings(hosts.inventory(), cluster, node).checkEdits(changes.queries(), found);
      }
    }
  }

  @Override
  public void checkExpiry(PlanContext planContext, Findings findings) {
    KubernetesCluster.of(planContext)
        .ifPresent(cluster -> new ClusterCertificates(planContext, cluster).check(findings));
  }

  @Override
  public List<StatusSample> certificateEnds(PlanContext planContext) {
    return KubernetesCluster.of(planContext)
        .map(cluster -> new ClusterCertificates(planContext, cluster).ends())
        .orElse(List.of());
  }

  /** Certificates come first, because an upgrade needs a cluster that answers. */
  @Override
  public List<Stage> stages(PlanContext planContext) {
    List<Stage> work = new ArrayList<>();
    KubernetesCluster.of(planContext)
        .ifPresent(cluster -> {
          work.addAll(new ClusterCertificates(planContext, cluster).maintenance());
          NodeSettings.maintenance(planContext, cluster).ifPresent(work::add);
          new RuntimeUpgrade(planContext, cluster).maintenance().ifPresent(work::add);
          new ClusterUpgrade(planContext, cluster).maintenance().ifPresent(work::add);
        });
    return work;
  }

  @Override
  public String recordPath() {
    return NodeRuntime.RECORD.path();
  }

  @Override
  public Map<String, Resource> records(PlanContext hosts, List<Planned> plan, NodeQueries queries) {
    Map<String, Resource> records = new TreeMap<>();
    for (KubeNode node : KubeNode.all(hosts)) {
      if (node.settings().cluster() != null
          && plan.stream()
              .anyMatch(p -> p.host().equals(node.name()) && p.component().equals(KubeNode.NAME))) {
        new NodeRuntime(hosts, node).record().ifPresent(file -> records.put(node.name(), file));
      }
    }
    return records;
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    new NodeSupply(planContext, host, nodeQueries, findings).check();
  }

  @Override
  public Prerequisites prerequisites(PlanContext planContext, Host host) {
    return new KubeadmPhases(planContext, false).prerequisites(KubeNode.of(planContext, host));
  }

  @Override
  public List<String> loggedUnits(PlanContext planContext, Host host) {
    return new KubeadmPhases(planContext, false).loggedUnits(KubeNode.of(planContext, host));
  }

  @Override
  public List<Resource> keptByReset(PlanContext planContext, Host host) {
    return new ContainerdConfig(KubeNode.of(planContext, host)).keptByReset();
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    KubernetesCluster.of(planContext).ifPresent(cluster -> NetworkHealth.showTo(names, cluster));
    Keepalived.of(planContext.inventory(), KubeNode.of(planContext, host))
        .ifPresent(each -> names.command(each.holderCommand()));
    names.add(Part.MANIFESTS, KubernetesCluster.manifests());
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return new KubeadmPhases(planContext, false).all();
  }

  @Override
  public List<Phase> installedPhases(PlanContext planContext) {
    return new KubeadmPhases(planContext, true).all();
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
  public void checkUnlistedReboot(PlanContext planContext, Host host, Findings findings) {
    NodeReboot.checkUnlisted(planContext, host, findings);
  }

  @Override
  public Optional<HostDrain> drain(PlanContext planContext, Host host) {
    return NodeDrain.of(planContext, host);
  }

  @Override
  public Optional<String> drainObstacle(PlanContext all, List<String> round, NodeQueries queries) {
    return KubernetesCluster.of(all)
        .map(cluster -> DrainForecast.obstacle(cluster.controlPlane().name(), round, queries));
  }

  @Override
  public MemberRecovery recovery(Inventory inventory, PlanContext rest, Host host) {
    return new NodeRecovery(host, rest);
  }

  @Override
  public @Nullable MemberExit exit(PlanContext all, PlanContext rest, Host host) {

    return KubernetesCluster.of(rest).map(new NodeExit(all, rest, host)::from).orElse(null);
  }

  @Override
  public @Nullable Issue revertBlockedBy(PlanContext planContext, Host host, boolean deletesData) {
    KubeNode node = KubeNode.of(planContext, host);
    Optional<KubernetesCluster> cluster = KubernetesCluster.of(planContext);
    if (!node.isMember() && !node.isInterrupted()) {
      return null;
    }
    if (cluster.isEmpty() || ClusterPreflight.isForeign(planContext, cluster.get(), node)) {
      return new Issue(
          "reset refused",
          "it is a node of a Kubernetes cluster",
          "Nothing was changed. Drain the node and run kubeadm reset on it first.");
    }
    return node.settings().controlPlane() && !deletesData
        ? new Issue(
            "reset refused",
            "it holds the data of the Kubernetes cluster",
            "Nothing was changed. To delete them, too, add --delete-data "
                + planContext.inventory().cluster())
        : null;
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return KubernetesCluster.of(planContext)
        .map(cluster ->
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
