package io.groundwork.controller.component.kubernetesstorage;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.StorageProvider;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.ChartChecks;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.StaticVolumes;
import io.groundwork.controller.component.kubernetes.StaticVolumes.StaticVolume;
import io.groundwork.controller.component.kubernetes.UserManifests;
import io.groundwork.controller.component.kubernetes.VolumeClaim;
import io.groundwork.controller.component.kubernetes.WorkloadChecklist;
import io.groundwork.controller.component.kubernetes.WorkloadPhases;
import io.groundwork.controller.component.kubernetesstorage.StorageSettings.LocalVolume;
import io.groundwork.controller.component.nfs.VolumePaths;
import io.groundwork.controller.component.nfs.VolumeProvider;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Provides persistent volumes on the storage of hosts with the role: on their exports over NFS, and
 * on their own directories.
 */
@AutoService(Component.class)
public final class KubernetesStorageComponent
    implements KubernetesWorkload, StorageProvider, VolumeProvider {
  private static final String NAME = StorageVolumes.NAME;

  /**
   * Only the pods have access. The setgid bit shows the kubelet that the owner is right, so that it
   * does not change all files.
   */
  private static final String MODE = "2770";

  /** Bytes that a new volume needs at least; its full size is only a promise to Kubernetes. */
  private static final long LEAST_SPACE = 256L << 20;

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, StorageSettings.class, true, false, List.of("hosts"));
  }

  /** Volumes on a host's own directories exist only as long as it is a Kubernetes node. */
  @Override
  public List<String> needs(Host host) {
    return StorageVolumes.exports(host).findAny().isPresent()
        ? schema().needs()
        : List.of("kubeadm");
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    StorageValidation.check(inventory, problems);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    List<String> paths = paths(host);
    HostRequirements requirements =
        new HostRequirements().data(paths, DataDirectory.Kind.VOLUME, KubeNode.UNIT);
    return paths.isEmpty() ? requirements : requirements.waivers(List.of(DiskChecklist.DATA_PLACE));
  }

  @Override
  public Optional<String> useOfDirectory(
      PlanContext planContext, Host host, String path, NodeQueries nodeQueries) {
    return new ClusterObjects(planContext, nodeQueries).describeClaim(host, path);
  }

  @Override
  public List<NfsClaim> nfsClaims(PlanContext planContext, NodeQueries nodeQueries) {
    return VolumeClaim.readAll(new ClusterObjects(planContext, nodeQueries))
        .orElse(List.of())
        .stream()
        .filter(claim -> claim.kind() == VolumeClaim.Kind.NFS && !claim.isReleased())
        .map(c -> new NfsClaim(c.describe(), c.places().get(0), Objects.toString(c.path(), "")))
        .toList();
  }

  @Override
  public QueryResult<List<NodeVolume>> nodeVolumes(
      PlanContext planContext, Host host, NodeQueries queries) {
    String node = KubernetesCluster.nodeName(host);
    return WorkloadPhases.controlPlane(planContext)
        .filter(asked -> host.has(KubeNode.NAME) && KubeNode.of(planContext, asked).isMember())
        .map(asked -> VolumeClaim.readAll(queries, asked.name()))
        .orElse(new QueryResult.Answered<>(List.of()))
        .map(claims ->
            claims.stream()
                .filter(claim -> claim.isOnlyOn(node, List.of(node)))
                .map(claim -> new NodeVolume(claim.describe(), claim.path()))
                .toList());
  }

  private static List<String> paths(Host host) {
    return StorageVolumes.local(host).stream().map(LocalVolume::path).toList();
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    var volumePaths =
        new VolumePaths(planContext, planContext.inventory().with("kubeadm"), findings);
    for (Host host : planContext.hostsWith(NAME)) {
      StorageVolumes.exports(host).forEach(export -> volumePaths.check(host, export.path()));
      for (String path : paths(host)) {
        checkOwner(
            new HostCheck(findings, host.name(), WorkloadChecklist.VOLUME_OWNER),
            planContext.facts(host),
            path);
        PathFileSystem.checkDataDirectory(
            findings, host, planContext.facts(host), path, LEAST_SPACE);
      }
    }
  }

  /** Rejects data that the pods could not use: Groundwork never changes its owner. */
  private static void checkOwner(HostCheck check, Facts facts, String path) {
    FileFact directory = facts.file(path);
    if (directory != null && directory.hasEntries() && directory.uid() != StatefulService.USER) {
      String user = StatefulService.USER + ":" + StatefulService.USER;
      check.error(
          path + " has data of uid " + directory.uid(),
          "the pods have uid " + StatefulService.USER + " and could not write there",
          "Set another path, or, if the data is meant for them, run: chown -R "
              + user
              + " "
              + path);
    } else {
      check.pass(path + (directory == null ? " does not exist yet" : " can be used"));
    }
  }

  @Override
  public void checkDependants(
      PlanContext planContext,
      Outage outage,
      NodeQueries nodeQueries,
      Function<Host, Condition> conditions,
      Findings findings) {
    new VolumeUsers(planContext, outage, findings).check(nodeQueries);
  }

  @Override
  public List<ManifestFile> manifests(Inventory inventory) {
    List<StaticVolume> volumes = StorageVolumes.of(inventory);
    return volumes.isEmpty()
        ? List.of()
        : List.of(
            new ManifestFile(
                NAME + ".yaml",
                new StaticVolumes(
                        "Persistent volumes", volumes, StorageVolumes.defaultClass(inventory))
                    .manifest()));
  }

  /** With this component, the charts are installed in its phases. */
  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return LiveChecks.of(new ChartChecks(planContext).changes());
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    List<Phase> phases = new ArrayList<>(installedPhases(planContext));
    phases.addAll(UserManifests.after(NAME, planContext));
    return phases;
  }

  @Override
  public List<Phase> installedPhases(PlanContext planContext) {
    Map<String, List<Resource>> resources = new TreeMap<>();
    Map<String, List<String>> directories = new TreeMap<>();
    for (Host host : planContext.hostsWith(NAME)) {
      if (!paths(host).isEmpty()) {
        directories.put(host.name(), paths(host));
        resources.put(
            host.name(),
            new ArrayList<>(
                paths(host).stream().map(KubernetesStorageComponent::directory).toList()));
      }
    }
    List<ManifestFile> manifests = manifests(planContext.inventory());
    Optional<Host> controlPlane =
        WorkloadPhases.controlPlane(planContext).filter(host -> !manifests.isEmpty());
    // The control plane takes part in the first phase, so that it waits for the gate.
    controlPlane.ifPresent(host ->
        resources
            .computeIfAbsent(host.name(), name -> new ArrayList<>())
            .add(WorkloadPhases.directory()));
    List<Phase> phases = new ArrayList<>();
    if (!directories.isEmpty()) {
      phases.add(
          new Phase(NAME, "Directories", resources)
              .withGates(List.of(new VolumeDirectories(directories))));
    }
    controlPlane.ifPresent(
        host -> phases.add(WorkloadPhases.apply(planContext, NAME, host, manifests, List.of())));
    return phases;
  }

  private static Resource directory(String path) {
    String user = Integer.toString(StatefulService.USER);
    return new Directory(path, user, user, MODE, true);
  }
}
