package io.groundwork.controller.component.kubeadm;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.EnabledUnit;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KernelModule;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RuntimeChange;
import io.groundwork.agent.resource.SwapOff;
import io.groundwork.agent.resource.Sysctl;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.cluster.ClusterPhases;
import io.groundwork.controller.component.kubeadm.cluster.Keepalived;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.cluster.RoutedNetwork;
import io.groundwork.controller.component.kubeadm.machine.ContainerRuntimePlan;
import io.groundwork.controller.component.kubeadm.machine.KubeadmPreflightGate;
import io.groundwork.controller.component.kubeadm.machine.NodeRuntime;
import io.groundwork.controller.component.kubeadm.machine.PackagePlan;
import io.groundwork.controller.component.kubeadm.machine.PodFirewall;
import io.groundwork.controller.component.kubeadm.machine.ProgramInstall;
import io.groundwork.controller.component.kubeadm.machine.RuntimeAccess;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive.Name;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.TemplateModels;
import io.groundwork.controller.component.kubernetes.UserManifests;
import io.groundwork.controller.component.shared.service.KernelRepair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Defines what is installed on the machines, and in which order: see {@link #all()}. */
final class KubeadmPhases {
  private final PlanContext planContext;
  private final List<KubeNode> machines;
  private final boolean isReverted;
  private final boolean isComplete;

  /**
   * @param isReverted whether a reset takes the phases back. In a cluster of the inventory, they
   *     then include what is not changed any more on its members
   */
  KubeadmPhases(PlanContext planContext, boolean isReverted) {
    this.planContext = planContext;
    this.machines = KubeNode.all(planContext);
    this.isReverted = isReverted;
    this.isComplete = isReverted && KubernetesCluster.of(planContext).isPresent();
  }

  List<Phase> all() {
    if (machines.isEmpty()) {
      return List.of();
    }
    List<Phase> phases =
        new ArrayList<>(
            List.of(
                phase("Packages", false, List.of(), this::packages),
                // After the packages, which may bring modprobe and the modules.
                phase("Prepare", false, List.of(), this::prepare),
                phase("Unpack", true, List.of(), this::unpack),
                phase("Configure", false, List.of(), this::configure),
                phase("Start", false, gates(), unlessMember(this::start))));
    if (!isComplete) {
      phases.addAll(RuntimeAccess.onMembers(planContext));
    }
    phases.addAll(
        ClusterPhases.of(
            planContext, isComplete, UserManifests.networkChart(planContext, isComplete)));
    phases.addAll(UserManifests.upload(planContext));
    if (!isComplete) {
      phases.addAll(UserManifests.after(KubeNode.NAME, planContext));
    }
    return phases;
  }

  /** Leaves out the packages, which have repositories and advice of their own. */
  Prerequisites prerequisites(KubeNode node) {
    return Prerequisites.of(prepare(node))
        .and(ofKeepalived(node))
        .and(Prerequisites.of(unlessMember(this::start).apply(node)));
  }

  private Prerequisites ofKeepalived(KubeNode node) {
    return Keepalived.of(planContext.inventory(), node)
        .map(Keepalived::prerequisites)
        .orElseGet(Prerequisites::ofUnits);
  }

  List<String> loggedUnits(KubeNode node) {
    List<String> units = new ArrayList<>(Prerequisites.of(start(node)).units());
    units.addAll(KernelRepair.loggedUnits(prepare(node)));
    units.addAll(ofKeepalived(node).units());
    KubernetesClusterSettings cluster = node.settings().cluster();
    if (cluster != null && cluster.usesRoutes()) {
      units.addAll(RoutedNetwork.UNITS);
    }
    return units;
  }

  private Phase phase(
      String title, boolean ahead, List<Gate> gates, Function<KubeNode, List<Resource>> resources) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    machines.forEach(m -> work.put(m.name(), resources.apply(m)));
    Phase phase = new Phase(KubeNode.NAME, title, work).withGates(gates);
    return ahead ? phase.runningAhead() : phase;
  }

  /** Returns no resources for a machine that has joined a cluster, so that it is not changed. */
  private Function<KubeNode, List<Resource>> unlessMember(Function<KubeNode, List<Resource>> of) {
    return kubeNode -> stays(kubeNode) ? List.of() : of.apply(kubeNode);
  }

  private boolean stays(KubeNode kubeNode) {
    return kubeNode.isMember() && !isComplete;
  }

  private List<Resource> packages(KubeNode node) {
    return stays(node)
        ? new NodeRuntime(planContext, node).holds()
        : Bundle.withKeys(planContext.inventory(), new PackagePlan(node).all(isReverted));
  }

  private List<Gate> gates() {
    return machines.stream().<Gate>map(KubeadmPreflightGate::new).toList();
  }

  private List<Resource> prepare(KubeNode kubeNode) {
    List<Resource> work = new ArrayList<>();
    for (String module : KernelRequirements.MODULES) {
      if (!kubeNode.accepts(KubeadmChecklist.MODULE.about(module))) {
        work.add(new KernelModule(module, !kubeNode.hasModule(module)));
      }
    }
    KernelRequirements.sysctls(kubeNode.host())
        .forEach((key, value) -> {
          if (!KernelRequirements.isAccepted(kubeNode.host(), key)) {
            work.add(new Sysctl(key, value));
          }
        });
    work.addAll(KernelRepair.resources(work));
    if (!stays(kubeNode) && !kubeNode.accepts(MachineChecklist.SWAP)) {
      work.add(new SwapOff("swap stays off for Kubernetes"));
    }
    work.addAll(PodFirewall.resources(kubeNode, planContext.inventory()));
    return work;
  }

  /** A member gets only the tools that no service runs. */
  private List<ProgramArchive> archives(KubeNode node) {
    return node.settings().archivesOfNode().stream()
        .filter(a -> !stays(node) || a.name() == Name.HELM || a.name() == Name.CRICTL)
        .toList();
  }

  private List<Resource> unpack(KubeNode kubeNode) {
    return archives(kubeNode).stream().map(a -> given(kubeNode, a).unpacked()).toList();
  }

  private List<Resource> configure(KubeNode kubeNode) {
    List<Resource> work = new ArrayList<>();
    for (ProgramArchive each : archives(kubeNode)) {
      work.add(given(kubeNode, each).links());
    }
    if (stays(kubeNode)) {
      return work;
    }
    if (isReverted && kubeNode.has(RuntimeChange.STATE)) {
      work.add(new NodeRuntime(planContext, kubeNode).change());
    }
    work.addAll(new KubeletFiles(kubeNode).all());
    work.addAll(new ContainerRuntimePlan(planContext, kubeNode).files(isReverted));
    return work;
  }

  private ProgramInstall given(KubeNode kubeNode, ProgramArchive archive) {
    return new ProgramInstall(kubeNode, archive, planContext.archive(archive.archive()));
  }

  private List<Resource> start(KubeNode kubeNode) {
    return List.of(
        new ContainerRuntimePlan(planContext, kubeNode).service(),
        new EnabledUnit(KubeletFiles.UNIT));
  }

  /** Returns the files that the kubelet needs. Packages contain its unit, archives do not. */
  private record KubeletFiles(KubeNode kubeNode) {
    static final String UNIT = "kubelet.service";
    private static final String DROP_INS = "/etc/systemd/system/kubelet.service.d";

    List<Resource> all() {
      List<Resource> files = new ArrayList<>();
      for (String each : List.of("/etc/cni", "/etc/cni/net.d", "/opt/cni", "/opt/cni/bin")) {
        files.add(new Directory(each, "root", "root", null, false));
      }
      files.add(new Directory("/etc/kubernetes", "root", "root", null, false));
      if (kubeNode.fromArchives()) {
        TemplateModels.Kubelet model = new TemplateModels.Kubelet("/usr/local/bin/kubelet");
        files.add(new Directory(DROP_INS, "root", "root", "0755", false));
        files.add(file(DROP_INS + "/10-kubeadm.conf", "kubeadm/10-kubeadm.conf", model));
        files.add(new Unit(UNIT, Templates.render("kubeadm/kubelet.service", model)));
      }
      return files;
    }

    private static File file(String path, String template, Record model) {
      return new File(path, Templates.render(template, model), "root", "root", "0644", false);
    }
  }
}
