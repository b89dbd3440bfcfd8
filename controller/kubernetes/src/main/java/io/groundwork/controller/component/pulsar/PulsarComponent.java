package io.groundwork.controller.component.pulsar;

import com.google.auto.service.AutoService;
import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.resource.HelmRelease;
import io.groundwork.agent.resource.KubernetesNodeLabels;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.PulsarTokens;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.kubernetes.Helm;
import io.groundwork.agent.resource.kubernetes.ReleaseObjects;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kubeadm.cluster.AppliedManifests;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.kubernetes.ChartChecks;
import io.groundwork.controller.component.kubernetes.ChartValues;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.ImageSource;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.controller.component.kubernetes.VolumeClaim;
import io.groundwork.controller.component.kubernetes.WorkloadChecklist;
import io.groundwork.controller.component.kubernetes.WorkloadPhases;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Installs Pulsar in the Kubernetes cluster with its Helm chart, and prepares what the chart needs:
 * labels and taints, volumes, keys and tokens.
 */
@AutoService(Component.class)
public final class PulsarComponent implements KubernetesWorkload, InstalledValues {
  static final String NAME = "pulsar";

  /** No YAML, so that 'kubectl apply -f DIRECTORY' ignores it. */
  private static final String VALUES = "pulsar.values";

  private static final String TOKENS = "pulsar-tokens";
  private static final List<String> SERVICES = List.of("zookeeper", "bookie", "broker", "proxy");

  /** The jobs that create the metadata, without which no broker starts. */
  private static final ReleaseObjects.Initialization INITIALIZATION =
      new ReleaseObjects.Initialization(
          "initialize",
          Stream.of("bookie-init", "pulsar-init", "pulsar-manager-init")
              .map(PulsarPods::name)
              .toList(),
          PulsarPods.name("broker"));

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, PulsarSettings.class, true, false, List.of("kubeadm"));
  }

  static PulsarSettings settings(Host host) {
    return host.settings(NAME, PulsarSettings.class);
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    PulsarValidation.check(inventory, problems);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    List<Host> hosts = PodPlacement.of(inventory, NAME).hosts();
    List<String> paths =
        new PulsarVolumes(settings(host), hosts.isEmpty() ? List.of(host) : hosts).paths(host);
    // Without the host of a remove or a rebuild, this one may be the first, which has the manager.
    return new HostRequirements()
        .data(paths, DataDirectory.Kind.POD_STORE, KubeNode.UNIT)
        .inspect(new PulsarVolumes(settings(host), List.of(host)).paths(host));
  }

  @Override
  public Optional<String> useOfDirectory(
      PlanContext planContext, Host host, String path, NodeQueries nodeQueries) {
    return new ClusterObjects(planContext, nodeQueries).describeClaim(host, path);
  }

  @Override
  public boolean owns(Inventory inventory, VolumeClaim claim) {
    return inventory.with(NAME).stream()
        .map(PulsarComponent::settings)
        .anyMatch(settings ->
            settings.namespace().equals(claim.namespace())
                && claim.path() != null
                && claim.path().startsWith(settings.directory() + "/"));
  }

  @Override
  public List<ImageSource> images(Inventory inventory) {
    List<ImageSource> images = new ArrayList<>(KubernetesWorkload.super.images(inventory));
    if (!inventory.with(NAME).isEmpty()) {
      String next = "Give pulsar.source as a path, its images with --image, and --skip pulsar.";
      images.add(new ImageSource.UnknownImages(NAME, "its chart is not collected", next));
    }
    return images;
  }

  @Override
  public List<ManifestFile> manifests(Inventory inventory) {
    PodPlacement placement = PodPlacement.of(inventory, NAME);
    if (placement.hosts().isEmpty()) {
      return List.of();
    }
    PulsarSettings settings = settings(placement.hosts().get(0));
    String values = PulsarValues.of(settings, placement).text();
    boolean isSecret =
        YamlValues.hasSecret(settings.values())
            || !InventorySecrets.in(values, inventory).isEmpty();
    return List.of(
        new ManifestFile("pulsar.yaml", new PulsarVolumes(settings, placement.hosts()).manifest()),
        new ManifestFile(VALUES, values, isSecret));
  }

  @Override
  public Map<String, String> listedSettings(Host host) {
    return Map.of("namespace", settings(host).namespace());
  }

  @Override
  public String directorySettings(List<String> directories, Facts facts) {
    return "directory: "
        + directories.get(0).replaceFirst("/(zookeeper|journal|ledgers|manager)$", "");
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    WorkloadPhases.controlPlane(planContext)
        .ifPresent(host -> checkHelm(KubeNode.of(planContext, host), findings));
  }

  /** Only warns, because the operator may run helm on another machine. */
  private static void checkHelm(KubeNode node, Findings findings) {
    boolean isComing = node.settings().archive(ProgramArchive.Name.HELM).isPresent();
    if (!isComing && Helm.PROGRAMS.stream().noneMatch(node::has)) {
      new HostCheck(findings, node.name(), WorkloadChecklist.HELM_AVAILABLE)
          .warning(
              "helm is not installed",
              "install stops when it has to install or change Pulsar's release",
              "Add {name: helm, archive: FILE or URL, sha256: DIGEST} to kubeadm.archives; see docs/guides/pulsar.md.");
    }
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return LiveChecks.of(
        LiveCheck.EDITS.check((nodeQueries, findings) -> {
          PodPlacement placement = PodPlacement.of(planContext.inventory(), NAME);
          PulsarSettings settings = settings(placement.hosts().get(0));
          ClusterObjects objects = new ClusterObjects(planContext, nodeQueries);
          new PulsarVolumes(settings, placement.hosts())
              .findEdit(objects.claimedVolumes())
              .ifPresent(findings::add);
          new PulsarEdits(PulsarValues.of(settings, placement)).check(objects, findings);
        }),
        LiveCheck.CHANGES.check((changes, findings) -> {
          for (Resource resource : changes.drifted().keySet()) {
            if (resource instanceof HelmRelease release) {
              PodPlacement placement = PodPlacement.of(planContext.inventory(), NAME);
              PulsarValues values = PulsarValues.of(settings(placement.hosts().get(0)), placement);
              new ChartChecks(planContext)
                  .checkTypes(
                      release, ChartValues.of(values.merged()), changes.queries(), findings);
            }
          }
        }));
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    names.add(Part.NAMESPACE, settings(host).namespace());
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    PodPlacement placement = PodPlacement.of(planContext.inventory(), NAME);
    if (placement.hosts().isEmpty()) {
      return List.of();
    }
    PulsarSettings settings = settings(placement.hosts().get(0));
    List<Phase> phases = new ArrayList<>();
    phases.add(directories(planContext, new PulsarVolumes(settings, placement.hosts())));
    WorkloadPhases.controlPlane(planContext)
        .ifPresent(host -> {
          List<ManifestFile> manifests = manifests(planContext.inventory());
          phases.addAll(WorkloadPhases.review(planContext, NAME, host));
          phases.add(
              WorkloadPhases.apply(planContext, NAME, host, manifests.subList(0, 1), List.of()));
          phases.add(release(planContext, host, settings, placement, manifests.get(1)));
          phases.add(
              WorkloadPhases.complete(
                  planContext, NAME, host, ZooKeeperGuard.manifest(settings.namespace())));
          // After the gates, the cluster has the keys. Before, both hosts could generate some.
          List<Resource> tokens = List.of(tokens(settings, PulsarValues.of(settings, placement)));
          AppliedManifests.futureFirst(planContext)
              .ifPresent(first -> phases.add(new Phase(NAME, "Tokens", Map.of(first, tokens))));
        });
    return phases;
  }

  private static Phase directories(PlanContext planContext, PulsarVolumes volumes) {
    Map<String, List<Resource>> resources = new TreeMap<>();
    planContext
        .hostsWith(NAME)
        .forEach(host -> resources.put(host.name(), volumes.directories(host)));
    return new Phase(NAME, "Directories", resources);
  }

  private static Phase release(
      PlanContext planContext,
      Host controlPlane,
      PulsarSettings settings,
      PodPlacement placement,
      ManifestFile valuesFile) {
    PulsarValues values = PulsarValues.of(settings, placement);
    List<Resource> resources = new ArrayList<>();
    placement.hosts().forEach(host -> resources.add(labels(host, settings)));
    PulsarTokens tokens = tokens(settings, values);
    resources.add(tokens);
    resources.add(new KubernetesObjects(TOKENS, "", tokens.path()));
    resources.add(WorkloadPhases.file(planContext, valuesFile));
    boolean isRepository = settings.source().startsWith("https:");
    resources.add(
        new HelmRelease(
            PulsarValues.RELEASE,
            settings.namespace(),
            isRepository ? NAME : settings.source(),
            isRepository
                ? List.of("--repo=" + settings.source(), "--version=" + settings.chart())
                : List.of(),
            valuesFile.path(),
            values.revision(),
            INITIALIZATION));
    PulsarPods pods = new PulsarPods(controlPlane.name(), settings.namespace());
    return WorkloadPhases.phase(
        planContext,
        NAME,
        "Release",
        controlPlane,
        resources,
        gates(pods, placement, values, planContext.inventory().keys()));
  }

  private static PulsarTokens tokens(PulsarSettings settings, PulsarValues values) {
    return new PulsarTokens(
        KubernetesCluster.manifests() + "/" + TOKENS + ".yaml",
        settings.namespace(),
        PulsarValues.RELEASE,
        values.administrators().stream().map(Map.Entry::getValue).toList());
  }

  private static Resource labels(Host host, PulsarSettings settings) {
    return new KubernetesNodeLabels(
        NAME,
        KubernetesCluster.nodeName(host),
        Map.of(PulsarValues.LABEL, "true"),
        settings.dedicated() ? List.of(PulsarValues.TAINT) : List.of());
  }

  private static List<Gate> gates(
      PulsarPods pods, PodPlacement placement, PulsarValues values, KeyAccess keys) {
    Map<String, String> hosts = new TreeMap<>();
    // A viewer may connect to a pod only from the host that has listed it.
    if (keys != KeyAccess.NONE) {
      placement.hosts().forEach(host -> hosts.put(KubernetesCluster.nodeName(host), host.name()));
    }
    List<Gate> gates = new ArrayList<>();
    SERVICES.forEach(service -> gates.add(pods.ready(service)));
    gates.add(new BookiesWritable(pods, hosts));
    gates.add(new ProxiesAuthenticate(pods, hosts));
    gates.add(new BrokersHealthy(pods, values.hasTls()));
    gates.add(new MessageThroughProxy(pods));
    gates.add(new TokenRequired(pods));
    return gates;
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return planContext.inventory().with(NAME).stream()
        .limit(1)
        .map(host -> "pulsar-proxy." + settings(host).namespace() + ".svc:6650")
        .map(proxy -> "Pulsar on Kubernetes  pulsar://" + proxy)
        .toList();
  }
}
