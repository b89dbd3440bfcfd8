package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.HelmChart;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubernetes.FakeApiServer;
import io.groundwork.controller.component.pulsar.PulsarComponent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans a cluster whose pod network is a chart. The lab's NetworkChartIT creates one. */
class NetworkChartTest {
  private static final String CLUSTER = "/components/kubeadm/cluster";
  private static final String NO_NETWORK =
      "status: {conditions: [{type: Ready, status: 'False', message: 'NetworkReady=false reason:NetworkPluginNotReady'}]}";
  private static final String NO_CLOUD =
      "spec: {taints: [{key: node.cloudprovider.kubernetes.io/uninitialized, effect: NoSchedule}]}";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3")
          .set(CLUSTER + "/network", "{chart: /dist/cilium.tgz, namespace: kube-system}");
  private final FakeApiServer server = new FakeApiServer();

  private Verdict verdict() {
    return cluster.gates("kubeadm").stream()
        .filter(NodesInitialized.class::isInstance)
        .findFirst()
        .orElseThrow()
        .check(server);
  }

  @Test
  void theReleaseComesBeforeTheNodesAreAwaitedAndNeedsHelm() {
    assertThat(cluster.validate("kubeadm").messages()).isEmpty();
    assertThat(cluster.resource(HelmChart.class, "kubeadm", "cp1").id())
        .isEqualTo("Helm release kube-system/network");
    assertThat(cluster.gates("kubeadm"))
        .map(Gate::name)
        .containsSubsequence("nodes joined", "manifest network ready", "nodes ready");
    assertThat(cluster.preflight("kubeadm")).map(each -> each.id()).contains("helm-available");
  }

  @Test
  void itsFileIsNotTakenForARemovedChartAndItsValuesAreBackedUp(@TempDir Path folder)
      throws IOException {
    Path values = Files.writeString(folder.resolve("values.yaml"), "a: 1");
    cluster
        .set(CLUSTER + "/network/release", "cilium")
        .set(CLUSTER + "/network/values", values.toString());
    cluster.facts("cp1").directory(KubernetesCluster.manifests(), "chart-cilium.kube-system");
    assertThat(cluster.preflight("kubeadm"))
        .map(each -> each.id())
        .doesNotContain("removed-manifest");
    assertThat(new KubeadmComponent().localFiles(cluster.inventory())).containsExactly(values);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          network    | {}                                      | network needs either file or chart
          network    | {file: /dist/a.yaml, chart: /dist/a.tgz} | network needs either file or chart
          network    | {file: /dist/a.yaml, values: {a: 1}}    | only for a chart
          network    | {file: /dist/a.yaml, release: a}        | only for a chart
          network    | {chart: cilium/cilium}                  | helm pull
          network    | {chart: /dist/a.tgz, release: A_}       | not a valid name for a release
          manifests  | {network: {chart: /dist/a.tgz}}         | is the name of the pod network's release
          dns_domain | k8s.example.                            | not a valid DNS domain
          dns_domain | K8s.Example                             | not a valid DNS domain
          """)
  void mistakesAreNamed(String setting, String value, String problem) {
    cluster.set(CLUSTER + "/" + setting, value);
    assertThat(String.join("\n", cluster.validate("kubeadm").messagesWithHint())).contains(problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {NO_NETWORK + "|no node has a pod network", NO_CLOUD + "|no cloud controller"})
  void theWaitEndsEarlyIfNothingStartsAndManifestsWouldFollow(String node, String cause) {
    server.put("Node", "cp1", node).put("Node", "w1", node);
    assertThat(((Verdict.NotYet) verdict()).refusals()).isEmpty();
    cluster.set(CLUSTER + "/manifests/early", "{file: /dist/early.yaml}");
    assertThat(verdict().why())
        .contains(cause, "manifests (early)", "move it into kubeadm.cluster.network");
    assertThat(((Verdict.NotYet) verdict()).refusals()).isNotEmpty();

    server
        .pod(
            "agent",
            "set",
            "initContainerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]")
        .put("Pod", "agent", "spec: {hostNetwork: true}");
    assertThat(verdict().why()).contains("agent (ImagePullBackOff)");
    assertThat(((Verdict.NotYet) verdict()).refusals()).isEmpty();
  }

  @Test
  void aSingleNewNodeShowsNoMissingManifest() {
    cluster.set(CLUSTER + "/manifests/early", "{file: /dist/early.yaml}");
    server.put("Node", "cp1", "").put("Node", "w1", NO_NETWORK + ", " + NO_CLOUD);
    assertThat(verdict()).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void theDomainReachesKubeadmTheCheckOfDnsAndPulsar() {
    assertThat(cluster.resource(KubernetesMember.class, "kubeadm", "cp1").toString())
        .doesNotContain("dnsDomain");
    cluster.set(CLUSTER + "/dns_domain", "k8s.example");
    assertThat(cluster.resource(KubernetesMember.class, "kubeadm", "cp1").toString())
        .contains("\n  dnsDomain: \"k8s.example\"\n");
    assertThat(cluster.gates("kubeadm"))
        .anyMatch(
            gate -> gate instanceof PodsConnected pods && pods.domain().equals("k8s.example"));
    var pulsar =
        PlanContextBuilder.example("pulsar.yaml").set(CLUSTER + "/dns_domain", "k8s.example");
    assertThat(new PulsarComponent().manifests(pulsar.inventory()).getLast().text())
        .contains("\nclusterDomain: \"k8s.example\"\n");
  }
}
