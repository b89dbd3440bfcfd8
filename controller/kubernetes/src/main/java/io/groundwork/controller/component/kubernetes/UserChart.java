package io.groundwork.controller.component.kubernetes;

import static java.util.Objects.requireNonNull;

import io.groundwork.agent.resource.HelmChart;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;
import io.groundwork.inventory.Host;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The pod network or an entry of {@code cluster.manifests}, if it is a Helm chart. */
record UserChart(PlanContext planContext, String name) {
  /** Begins the name of a chart's directory, {@code chart-RELEASE.NAMESPACE}. */
  static final String PREFIX = "chart-";

  private static final String FILE = "chart.tgz";

  /** Returns what every control plane keeps. The values are only in the cluster. */
  List<Resource> files() {
    ArchiveFile file = archive();
    return List.of(
        new ProgramFile(
            directory(), FILE, false, file.name(), file.algorithm(), file.digest(), file.size()));
  }

  /** Returns the phase that installs the release. */
  Phase phase(String component, Host first, Instant start) {
    ChartValues values = values();
    HelmChart release =
        new HelmChart(
            name,
            entry().releaseNamespace(),
            new HelmChart.Source(directory() + "/" + FILE, archive().name(), archive().digest()),
            new HelmChart.Values(
                values.texts(),
                values.digest(entry().skipCrds()),
                values.secrets(planContext.inventory())),
            entry().skipCrds());
    ManifestReady objects =
        new ManifestReady(component, first.name(), name, directory(), start, true);
    Gate ready = new ChartReady(release, objects, entry().wait_());
    return new Phase(component, "Manifests", Map.of(first.name(), List.of(release)))
        .withGates(List.of(ready));
  }

  ChartValues values() {
    return ChartValues.of(planContext.inventory(), entry());
  }

  String directory() {
    return KubernetesCluster.manifests() + "/" + PREFIX + name + "." + entry().releaseNamespace();
  }

  private ArchiveFile archive() {
    return planContext.archive(entry().source().file());
  }

  UserManifest entry() {
    return requireNonNull(
        KubernetesCluster.of(planContext).orElseThrow().settings().charts().get(name));
  }
}
