package io.groundwork.controller.component.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetesstorage.KubernetesStorageComponent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks when the user's own manifests are applied, and what is awaited. */
class UserManifestsTest {
  private static final String SETTING = "/components/kubeadm/cluster/manifests";
  private static final String TWO = "{web: {file: /dist/web.yaml}, api: {file: /dist/api.yaml}}";
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3")
          .set("/components/kubeadm/cluster", "{}")
          .set(SETTING, TWO);

  private static List<String> objects(List<Phase> phases) {
    return phases.stream()
        .flatMap(phase -> phase.resourcesByHost().values().stream())
        .flatMap(List::stream)
        .filter(KubernetesObjects.class::isInstance)
        .map(Resource::id)
        .toList();
  }

  @Test
  void manifestsAreAppliedInTheOrderOfTheInventory() {
    assertThat(objects(cluster.phases("kubeadm")))
        .containsExactly("objects manifest web", "objects manifest api");
  }

  @Test
  void manifestsFollowTheVolumesAndOutlastTheirReset() {
    PlanContextBuilder stored =
        PlanContextBuilder.example("kafka-on-kubernetes.yaml").set(SETTING, TWO);
    assertThat(objects(stored.phases("kubeadm"))).isEmpty();
    assertThat(objects(stored.phases("kubernetes-storage")))
        .containsExactly(
            "objects kubernetes-storage", "objects manifest web", "objects manifest api");
    assertThat(objects(new KubernetesStorageComponent().installedPhases(stored.planContext())))
        .containsExactly("objects kubernetes-storage");
  }

  @Test
  void statusFindsTheGatesWithoutTheFiles() {
    PlanContext real =
        cluster.set("/components/kubeadm/cluster/network", "{file: /dist/net.yaml}").planContext();
    Map<String, ArchiveFile> described = new HashMap<>(real.archives());
    described.replaceAll((name, file) -> new ArchiveFile(name, "sha256", "", 0, 0, "", Map.of()));
    assertThat(
            new KubeadmComponent()
                .phases(new PlanContext(real.inventory(), real.facts(), described)))
        .flatMap(Phase::gates)
        .map(Gate::name)
        .endsWith("manifest web ready", "manifest api ready");
  }

  @Test
  void aRemovedManifestIsReported() {
    cluster
        .facts("cp1")
        .directory(KubernetesCluster.manifests(), "manifest-web", "manifest-old", "pulsar.yaml");
    assertThat(cluster.preflight("kubeadm"))
        .filteredOn(each -> each.check().equals("removed-manifest"))
        .singleElement()
        .asString()
        .contains("no longer has the manifest old", "delete that directory on cp1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
   v1 ConfigMap|a|b ; ''
   apps/v1 Deployment|a|b||2|2|2|2|2|2 ; ''
   apps/v1 Deployment|a|b||2|2|0 ; ''
   apps/v1 Deployment|a|b||3|2|2|2|2|2 ; Deployment a/b: 2 of 2 pods ready, 2 up to date
   apps/v1 Deployment|a|b||2|2|1|2|1|1 ; Deployment a/b: 1 of 1 pods ready, 1 up to date
   apps/v1 DaemonSet|a|b||1|1|3||2|3 ; DaemonSet a/b: 2 of 3 pods ready, 3 up to date
   apps/v1 StatefulSet|a|b||2|2|3|3|3||OnDelete ; ''
   apps/v1 StatefulSet|a|b||2|2|3|3|3|1|RollingUpdate|2 ; ''
   batch/v1 Job|a|b||1 ; Job a/b is not complete
   batch/v1 Job|a|b||1||||||||[{"status":"True","type":"Complete"}] ; ''
   """)
  void workloadsAndJobsAreAwaited(String row, String why) {
    Gate gate = new ManifestReady("kubeadm", "cp1", "web", "/manifest-web", Instant.EPOCH, true);
    NodeQueries answers =
        (host, query) ->
            new Answer.Text(
                query instanceof KubernetesQuery.ObjectsOfFiles ? row.replace('|', '\t') : "");
    assertThat(gate.check(answers).why())
        .isEqualTo(
            why.isEmpty() ? "" : why + "; to go on without it, set wait: false in manifests.web");
    assertThat(gate.withoutChanges().check(answers)).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aFailedJobNamesTheCommandThatCreatesItAgain() {
    Gate gate = new ManifestReady("kubeadm", "cp1", "web", "/manifest-web", Instant.EPOCH, true);
    String job = "batch/v1 Job|a|b||1||||||||[{\"status\":\"True\",\"type\":\"Failed\"}]";

    Verdict verdict = gate.check((host, query) -> new Answer.Text(job.replace('|', '\t')));

    assertThat(verdict).isInstanceOf(Verdict.Never.class);
    assertThat(verdict.why())
        .contains("Job a/b has failed", "run on cp1")
        .endsWith("apply --server-side --field-manager=groundwork -f /manifest-web");
  }

  @Test
  void theFirewallLetsWorkersAskKubeletsOnlyWithManifests() {
    assertThat(askersOfAKubelet()).contains("cp1", "w1");
    cluster.remove(SETTING);
    assertThat(askersOfAKubelet()).containsExactly("cp1");
  }

  private List<String> askersOfAKubelet() {
    return new KubeadmComponent()
        .requirements(cluster.inventory(), cluster.host("cp1")).ports().stream()
            .filter(port -> port.first() == 10250)
            .flatMap(port -> port.hosts().stream())
            .toList();
  }

  @Test
  void aManifestWithWaitFalseIsOnlyApplied() {
    List<Phase> phases = cluster.set(SETTING + "/web/wait", "false").phases("kubeadm");
    assertThat(objects(phases)).contains("objects manifest web");
    assertThat(phases)
        .flatMap(Phase::gates)
        .map(Gate::name)
        .contains("manifest api ready")
        .doesNotContain("manifest web ready");
  }

  @ParameterizedTest
  @CsvSource({"2026-01-01T09:59:00Z, false", "2026-01-01T10:01:00Z, true"})
  void onlyAPodOfThisRunEndsTheWaitEarly(String created, boolean ends) {
    Instant start = Instant.parse("2026-01-01T10:00:00.5Z");
    Gate gate = new ManifestReady("kubeadm", "cp1", "web", "/manifest-web", start, true);
    String deployment = "apps/v1 Deployment|a|b||1|1|1|1|0|1".replace('|', '\t');
    String pod =
        ("@pod|b-1|" + created + "||False|0|||ImagePullBackOff|unauthorized").replace('|', '\t');

    Verdict verdict =
        gate.check(
            (host, query) ->
                new Answer.Text(
                    query instanceof KubernetesQuery.ObjectsOfFiles ? deployment : pod));

    assertThat(verdict.why()).contains("unauthorized");
    assertThat(verdict instanceof Verdict.Never).isEqualTo(ends);
  }
}
