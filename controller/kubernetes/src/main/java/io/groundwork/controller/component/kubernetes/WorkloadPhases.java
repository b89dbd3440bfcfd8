package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.HelmRelease;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.KubernetesPassword;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kubeadm.cluster.AppliedManifests;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the phases that apply manifests on a control plane node, followed by their gates. */
public final class WorkloadPhases {
  private WorkloadPhases() {}

  /**
   * Returns the node on which manifests are applied. Empty if there is no cluster, or if the node
   * does not take part in this run.
   */
  public static Optional<Host> controlPlane(PlanContext planContext) {
    return KubernetesCluster.of(planContext)
        .map(KubernetesCluster::controlPlane)
        .filter(host -> planContext.facts().containsKey(host.name()));
  }

  /** Returns the phases of a service whose pods have volumes. */
  public static List<Phase> ofStatefulService(
      PlanContext planContext,
      String component,
      Host controlPlane,
      List<ManifestFile> manifests,
      StatefulService service,
      List<Gate> gates,
      List<Step> steps) {
    ManifestFile completion =
        new ManifestFile(component + "-complete.yaml", service.completionManifest());
    List<Phase> phases = new ArrayList<>(review(planContext, component, controlPlane));
    phases.add(
        apply(planContext, component, controlPlane, manifests, gates)
            .withSteps(lacksNode(planContext, component) ? List.of() : steps));
    phases.add(complete(planContext, component, controlPlane, completion));
    return phases;
  }

  /** Returns the phase after the gates, which tells the pods that their service has data. */
  public static Phase complete(
      PlanContext planContext, String component, Host controlPlane, ManifestFile completion) {
    return phase(
        planContext,
        component,
        "Complete",
        controlPlane,
        objects(planContext, completion),
        List.of());
  }

  /** Returns the phase that checks the edits of a workload, if no API server could be asked. */
  public static List<Phase> review(PlanContext planContext, String component, Host controlPlane) {
    return new WorkloadEdits(planContext, component).gate(controlPlane).stream().toList();
  }

  /** Returns the phase that applies these manifests. */
  public static Phase apply(
      PlanContext planContext,
      String component,
      Host controlPlane,
      List<ManifestFile> manifests,
      List<Gate> gates) {
    List<Resource> resources = new ArrayList<>(List.of(directory()));
    manifests.forEach(manifest -> resources.addAll(objects(planContext, manifest)));
    return phase(planContext, component, "Apply", controlPlane, resources, gates);
  }

  /**
   * Returns a phase with these resources on the control plane node. A repair leaves the objects of
   * a workload alone while one of its nodes is away: a restart would take down a second pod, and
   * the gates need them all.
   */
  public static Phase phase(
      PlanContext planContext,
      String component,
      String title,
      Host controlPlane,
      List<Resource> resources,
      List<Gate> gates) {
    boolean waits = lacksNode(planContext, component);
    List<Resource> work =
        resources.stream()
            .filter(each ->
                !(waits
                    && (each instanceof KubernetesObjects
                        || each instanceof KubernetesPassword
                        || each instanceof HelmRelease)))
            .toList();
    Phase phase = new Phase(component, title, Map.of(controlPlane.name(), work));
    return AppliedManifests.alsoOnFutureFirst(planContext, waits ? phase : phase.withGates(gates));
  }

  private static boolean lacksNode(PlanContext planContext, String component) {
    return planContext.isRepair()
        && planContext.inventory().with(component).stream()
            .anyMatch(host -> host.has(KubeNode.NAME) && planContext.isUnreachable(host));
  }

  /** Checks whether the control plane has the manifest of a workload from an earlier run. */
  static boolean wasApplied(PlanContext planContext, String component) {
    return controlPlane(planContext)
        .map(host -> planContext.facts(host).file(KubernetesCluster.manifests()))
        .filter(directory -> directory.entries().contains(component + ".yaml"))
        .isPresent();
  }

  /** Returns the directory for the files. */
  public static Resource directory() {
    return new Directory(KubernetesCluster.manifests(), "root", "root", "0700", false);
  }

  /** Returns the file on the control plane node. */
  public static Resource file(PlanContext planContext, ManifestFile file) {
    List<String> secrets =
        file.isSecret()
            ? List.of(file.text())
            : InventorySecrets.in(file.text(), planContext.inventory());
    return new File(file.path(), file.text(), "root", "root", "0600", secrets);
  }

  /** Returns the file and the objects in it. */
  public static List<Resource> objects(PlanContext planContext, ManifestFile manifest) {
    String name = manifest.name().replace(".yaml", "");
    String text = manifest.isSecret() ? "" : manifest.text();
    return List.of(file(planContext, manifest), new KubernetesObjects(name, text, manifest.path()));
  }
}
