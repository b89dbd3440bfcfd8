package io.groundwork.controller.component.kuberneteszookeeper;

import com.google.auto.service.AutoService;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RebootHooks;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kubeadm.machine.ImageSupply;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.UnlistedWorkload;
import io.groundwork.controller.component.kubernetes.VolumeClaim;
import io.groundwork.controller.component.kubernetes.WorkloadPhases;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs ZooKeeper in the Kubernetes cluster, on the hosts with the role. */
@AutoService(Component.class)
public final class KubernetesZooKeeperComponent
    implements KubernetesWorkload, RebootHooks, InstalledValues {
  private static final String NAME = KubernetesZooKeeper.NAME;

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(
        NAME, KubernetesZooKeeperSettings.class, true, false, List.of("kubeadm"));
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    KubernetesZooKeeperValidation.check(inventory, problems);
  }

  @Override
  public boolean owns(Inventory inventory, VolumeClaim claim) {
    return KubernetesZooKeeper.service(inventory).filter(claim::belongsTo).isPresent();
  }

  @Override
  public List<ManifestFile> manifests(Inventory inventory) {
    return KubernetesZooKeeper.service(inventory)
        .map(service -> List.of(new ManifestFile(NAME + ".yaml", service.manifest())))
        .orElse(List.of());
  }

  @Override
  public Map<String, String> listedSettings(Host host) {
    return Map.of("namespace", KubernetesZooKeeper.settings(host).namespace());
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return LiveChecks.of(
        LiveCheck.EDITS.check((nodeQueries, findings) ->
            KubernetesZooKeeper.service(planContext.inventory())
                .ifPresent(service -> {
                  ClusterObjects objects = new ClusterObjects(planContext, nodeQueries);
                  objects.checkNamespace(NAME, service, findings);
                  objects.checkReplicas(NAME, service, findings);
                  PortChange.check(objects, service, findings);
                })));
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    KubernetesZooKeeper.service(planContext.inventory())
        .ifPresent(service ->
            new ImageSupply(planContext, nodeQueries, findings)
                .check(host, List.of(service.container().image()), NAME + ".image"));
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    names.add(Part.NAMESPACE, KubernetesZooKeeper.settings(host).namespace());
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    Optional<StatefulService> service = KubernetesZooKeeper.service(planContext.inventory());
    Optional<Host> controlPlane = WorkloadPhases.controlPlane(planContext);
    return service.isEmpty() || controlPlane.isEmpty()
        ? List.of()
        : WorkloadPhases.ofStatefulService(
            planContext,
            NAME,
            controlPlane.get(),
            manifests(planContext.inventory()),
            service.get(),
            gates(controlPlane.get().name(), service.get()),
            List.of());
  }

  private static List<Gate> gates(String controlPlane, StatefulService service) {
    return List.of(
        WorkloadReady.of(NAME, controlPlane, service),
        new EnsembleLeader(controlPlane, service),
        new WriteAndReadBack(controlPlane, service));
  }

  @Override
  public List<Gate> gatesBeforeReboot(PlanContext planContext, Host host) {
    Optional<StatefulService> service = KubernetesZooKeeper.service(planContext.inventory());
    Optional<Host> controlPlane = WorkloadPhases.controlPlane(planContext);
    if (service.isEmpty()) {
      return new UnlistedWorkload(planContext, NAME, KubernetesZooKeeper.SERVICE)
          .beforeDraining(host);
    }
    return !host.has(KubeNode.NAME) || controlPlane.isEmpty()
        ? List.of()
        : List.of(new OtherMembersServe(controlPlane.get().name(), service.get(), host));
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return KubernetesZooKeeper.endpoint(planContext.inventory())
        .map(endpoint -> List.of("ZooKeeper on Kubernetes  " + endpoint))
        .orElse(List.of());
  }
}
