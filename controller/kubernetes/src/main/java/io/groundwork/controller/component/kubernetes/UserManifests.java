package io.groundwork.controller.component.kubernetes;

import static java.util.Objects.requireNonNull;

import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.NetworkSource;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies {@code cluster.manifests}, and never deletes their objects. Every control plane keeps the
 * files, so that any of them can take the place of the first.
 */
public final class UserManifests {
  private static final String PREFIX = "manifest-";
  private static final String STORAGE = "kubernetes-storage";

  private UserManifests() {}

  /**
   * Returns a phase for each manifest, if they follow this component: the volumes, which their pods
   * may claim, or else the cluster. A repair does not depend on them.
   */
  public static List<Phase> after(String component, PlanContext planContext) {
    String last = planContext.inventory().with(STORAGE).isEmpty() ? KubeNode.NAME : STORAGE;
    Host first = WorkloadPhases.controlPlane(planContext).orElse(null);
    if (first == null || !component.equals(last) || planContext.isRepair()) {
      return List.of();
    }
    Instant start = Instant.ofEpochMilli(planContext.facts(first).clockMillis());
    List<Phase> phases = new ArrayList<>();
    for (String name : listed(planContext).keySet()) {
      if (isChart(planContext, name)) {
        phases.add(new UserChart(planContext, name).phase(component, first, start));
        continue;
      }
      List<Resource> objects = List.of(objects(planContext, name));
      Gate ready = new ManifestReady(component, first.name(), name, directory(name), start, true);
      Phase phase = new Phase(component, "Manifests", Map.of(first.name(), objects));
      boolean waits = requireNonNull(listed(planContext).get(name)).wait_();
      phases.add(waits ? phase.withGates(List.of(ready)) : phase);
    }
    return phases;
  }

  /** Returns the phase that brings the files to the control planes; none without manifests. */
  public static List<Phase> upload(PlanContext planContext) {
    if (listed(planContext).isEmpty()) {
      return List.of();
    }
    List<Resource> resources = new ArrayList<>(List.of(WorkloadPhases.directory()));
    for (String name : listed(planContext).keySet()) {
      resources.addAll(
          isChart(planContext, name)
              ? new UserChart(planContext, name).files()
              : List.of(file(planContext, name)));
    }
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    controlPlanes(planContext).forEach(host -> work.put(host.name(), resources));
    return List.of(new Phase(KubeNode.NAME, "Manifests", work));
  }

  /**
   * Returns what the first control plane does for a pod network that is a chart; nothing for any
   * other. A repair and a reset do not depend on the release.
   */
  public static Phase networkChart(PlanContext planContext, boolean isReverted) {
    NetworkSource network =
        KubernetesCluster.of(planContext).map(cluster -> cluster.settings().network()).orElse(null);
    Host first = WorkloadPhases.controlPlane(planContext).orElse(null);
    if (first == null || network == null || network.chart() == null) {
      return new Phase(KubeNode.NAME, "Network", Map.of());
    }
    UserChart chart = new UserChart(planContext, network.release());
    List<Resource> work = new ArrayList<>(List.of(WorkloadPhases.directory()));
    work.addAll(chart.files());
    if (isReverted || planContext.isRepair()) {
      return new Phase(KubeNode.NAME, "Network", Map.of(first.name(), work));
    }
    Instant start = Instant.ofEpochMilli(planContext.facts(first).clockMillis());
    Phase release = chart.phase(KubeNode.NAME, first, start);
    release.resourcesByHost().values().forEach(work::addAll);
    return release.with(Map.of(first.name(), work));
  }

  /** Warns of manifests that the control planes have, and the inventory lacks. */
  public static void checkRemoved(PlanContext planContext, Findings findings) {
    Map<String, List<String>> hosts = new TreeMap<>();
    for (Host host : controlPlanes(planContext)) {
      Stream.ofNullable(planContext.facts(host).file(KubernetesCluster.manifests()))
          .flatMap(directory -> directory.entries().stream())
          .filter(entry -> entry.matches(PREFIX + "[\\w-]+"))
          .map(entry -> entry.substring(PREFIX.length()))
          .filter(name -> !listed(planContext).containsKey(name) || isChart(planContext, name))
          .forEach(name -> hosts.computeIfAbsent(name, key -> new ArrayList<>()).add(host.name()));
    }
    hosts.forEach((name, having) ->
        findings.add(
            Finding.warning(
                null,
                WorkloadChecklist.REMOVED_MANIFEST,
                "the inventory no longer has the manifest " + name,
                "its objects stay, because deleting them can delete data",
                "If you have renamed the entry, or another entry now has any of its objects, delete no object. Otherwise 'kubectl --kubeconfig=%s delete -f %s' deletes them all. To end this warning, delete that directory on %s."
                    .formatted(Kubectl.ADMIN, directory(name), String.join(", ", having)))));
  }

  static KubernetesObjects objects(PlanContext planContext, String name) {
    UserManifest entry = requireNonNull(listed(planContext).get(name));
    String text = planContext.archive(entry.source().file()).text();
    String path = directory(name) + "/" + file(planContext, name).program();
    return new KubernetesObjects("manifest " + name, text, path, true, entry.accept());
  }

  /** A file is named after its digest, so that no plan compares the objects with an old one. */
  private static ProgramFile file(PlanContext planContext, String name) {
    ArchiveFile file =
        planContext.archive(requireNonNull(listed(planContext).get(name)).source().file());
    String stored = "%.12s.yaml".formatted(file.digest());
    return new ProgramFile(
        directory(name), stored, false, file.name(), file.algorithm(), file.digest(), file.size());
  }

  static boolean isChart(PlanContext planContext, String name) {
    return requireNonNull(listed(planContext).get(name)).isChart();
  }

  static Map<String, UserManifest> listed(PlanContext planContext) {
    return KubernetesCluster.of(planContext)
        .map(cluster -> cluster.settings().manifests())
        .orElse(Map.of());
  }

  private static List<Host> controlPlanes(PlanContext planContext) {
    return planContext.hostsWith(KubeNode.NAME).stream()
        .filter(host -> KubeNode.settings(host).controlPlane())
        .toList();
  }

  private static String directory(String name) {
    return KubernetesCluster.manifests() + "/" + PREFIX + name;
  }
}
