package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.resource.HelmChart;
import io.groundwork.agent.resource.HelmRelease;
import io.groundwork.agent.resource.kubernetes.ChartRevision;
import io.groundwork.agent.resource.kubernetes.Helm;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reviews the charts of the inventory against the hosts and the cluster's releases. */
public record ChartChecks(PlanContext planContext) {
  /** Requires helm, and warns of the charts that the inventory no longer has. */
  public void preflight(Findings findings) {
    List<String> listed =
        KubernetesCluster.of(planContext).stream()
            .flatMap(cluster -> cluster.settings().charts().keySet().stream())
            .map(name -> new UserChart(planContext, name).directory())
            .toList();
    if (!listed.isEmpty() && !planContext.isRepair()) {
      WorkloadPhases.controlPlane(planContext)
          .map(host -> KubeNode.of(planContext, host))
          .filter(node -> node.settings().archive(ProgramArchive.Name.HELM).isEmpty())
          .filter(node -> Helm.PROGRAMS.stream().noneMatch(node::has))
          .ifPresent(node ->
              new HostCheck(findings, node.name(), WorkloadChecklist.HELM_AVAILABLE)
                  .error(
                      "helm is not installed",
                      "it installs the inventory's charts",
                      "Add {name: helm, archive: FILE or URL, sha256: DIGEST} to kubeadm.archives; see docs/guides/kubernetes-charts.md."));
    }
    Map<String, List<String>> removed = new TreeMap<>();
    for (Host host : planContext.hostsWith(KubeNode.NAME)) {
      Stream.ofNullable(planContext.facts(host).file(KubernetesCluster.manifests()))
          .flatMap(directory -> directory.entries().stream())
          .filter(entry -> entry.matches(UserChart.PREFIX + "[a-z0-9-]+\\.[a-z0-9-]+"))
          .filter(entry -> !listed.contains(KubernetesCluster.manifests() + "/" + entry))
          .forEach(
              entry -> removed.computeIfAbsent(entry, k -> new ArrayList<>()).add(host.name()));
    }
    removed.forEach((entry, hosts) -> findings.add(removed(entry, hosts)));
  }

  private static Finding removed(String entry, List<String> hosts) {
    String[] release = entry.substring(UserChart.PREFIX.length()).split("\\.", 2);
    return Finding.warning(
        null,
        WorkloadChecklist.REMOVED_MANIFEST,
        "the inventory no longer has the chart %s in the namespace %s"
            .formatted(release[0], release[1]),
        "its release stays, because uninstalling it can delete data",
        "If it should go, run '%s'. To end this warning, delete %s/%s on %s."
            .formatted(
                uninstall(release[0], release[1]),
                KubernetesCluster.manifests(),
                entry,
                String.join(", ", hosts)));
  }

  private static String uninstall(String name, String namespace) {
    return "helm --kubeconfig=%s uninstall %s --namespace=%s"
        .formatted(Kubectl.ADMIN, name, namespace);
  }

  /** Returns the check that names the changed values, and asks before a release is taken over. */
  public LiveCheck<?> changes() {
    return LiveCheck.CHANGES.check((changes, findings) -> {
      for (var resource : changes.drifted().keySet()) {
        if (resource instanceof HelmChart release) {
          check(release, changes.queries(), findings);
        }
      }
    });
  }

  private void check(HelmChart release, NodeQueries queries, Findings findings) {
    String host = WorkloadPhases.controlPlane(planContext).orElseThrow().name();
    List<ChartRevision> all = revisions(release.name(), host, queries);
    ChartRevision last = all.stream().filter(release::has).findFirst().orElse(null);
    if (last == null) {
      all.stream()
          .filter(ChartRevision::isDeployed)
          .forEach(other -> checkOtherNamespace(release, other, findings));
      return;
    }
    if (last.isUninstalled()) {
      return;
    }
    String comparison;
    try {
      JsonNode stored = stored(last, host, queries);
      UserChart chart = new UserChart(planContext, release.name());
      ChartValues values = chart.values();
      comparison = compare(values, stored);
      new ValueTypes(planContext.inventory(), release.id(), values, chart.entry().accept())
          .check(stored.path("config"), findings);
    } catch (IOException | IllegalArgumentException e) {
      comparison = "its values cannot be compared: " + e.getMessage();
    }
    findings.addNote(release.id() + ": " + comparison);
    if (!last.isGroundworks()) {
      findings.addLoss(
          "Revision %d of the %s was made with helm. Groundwork takes the release over, and replaces its chart and values (%s)."
              .formatted(last.number(), release.id(), comparison));
    }
  }

  private static void checkOtherNamespace(
      HelmChart release, ChartRevision other, Findings findings) {
    String seen = "the release " + other.name() + " is in the namespace " + other.namespace();
    if (other.isGroundworks()) {
      findings.add(
          Finding.error(
              null,
              WorkloadChecklist.CHART_NAMESPACE,
              seen + ", not in " + release.namespace(),
              "helm cannot move a release, and would install a second one",
              "Set namespace: %s again. Or, if its objects and data may go, run '%s' first."
                  .formatted(other.namespace(), uninstall(other.name(), other.namespace()))));
    } else {
      findings.addLoss(
          "A second release is installed in " + release.namespace() + ", although " + seen + ".");
    }
  }

  /** Refuses changes of types in the release of a chart whose values Groundwork merges. */
  public void checkTypes(
      HelmRelease release, ChartValues values, NodeQueries queries, Findings findings) {
    String host = WorkloadPhases.controlPlane(planContext).orElseThrow().name();
    ChartRevision last =
        revisions(release.name(), host, queries).stream()
            .filter(each -> each.namespace().equals(release.namespace()))
            .findFirst()
            .orElse(null);
    if (last == null || last.isUninstalled()) {
      return;
    }
    try {
      new ValueTypes(planContext.inventory(), release.id(), values, null)
          .check(stored(last, host, queries).path("config"), findings);
    } catch (IOException | IllegalArgumentException e) {
      findings.addNote(release.id() + ": its values cannot be compared: " + e.getMessage());
    }
  }

  /** Without an answer, the drift says so; the cluster may not exist yet. */
  private static List<ChartRevision> revisions(String name, String host, NodeQueries queries) {
    return queries
        .ask(host, ChartRevision.query(name))
        .mapOrElse(table -> ChartRevision.parse(table.text()), List.of());
  }

  private static String compare(ChartValues values, JsonNode stored) {
    List<String> paths = values.differences(stored.path("config"));
    return "it has the chart %s-%s; %s"
        .formatted(
            stored.at("/chart/metadata/name").asString(""),
            stored.at("/chart/metadata/version").asString(""),
            paths.isEmpty()
                ? "no value differs"
                : "values that differ: " + String.join(", ", paths));
  }

  /** Reads helm's record without helm, which the same run may yet have to install. */
  private static JsonNode stored(ChartRevision revision, String host, NodeQueries queries)
      throws IOException {
    String labels = "owner=helm,name=" + revision.name() + ",version=" + revision.number();
    String field = ".data.release";
    String release =
        ObjectRows.list(queries, host, "secrets", revision.namespace(), labels, List.of(field))
            .orThrow()
            .stream()
            .map(secret -> secret.text(field))
            .findFirst()
            .orElse("");
    Base64.Decoder base64 = Base64.getDecoder();
    byte[] packed = base64.decode(base64.decode(release));
    try (InputStream json = new GZIPInputStream(new ByteArrayInputStream(packed))) {
      return JsonMapper.builderWithJackson2Defaults().build().readTree(json.readAllBytes());
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }
}
