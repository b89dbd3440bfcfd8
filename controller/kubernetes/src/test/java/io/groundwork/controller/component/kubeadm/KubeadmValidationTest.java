package io.groundwork.controller.component.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Check;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeadmValidationTest {
  private PlanContextBuilder cluster = PlanContextBuilder.kubernetesNodes("1.29.6");

  private List<String> problems() {
    return cluster.validate("kubeadm").messagesWithPlace();
  }

  private void setting(String name, String value) {
    cluster.set("/components/kubeadm/" + name, value);
  }

  /** Installs Kubernetes' own programs from files, and these others. */
  private void archives(String... others) {
    setting(
        "archives",
        """
        [{name: kubeadm, archive: /dist/kubeadm},
        {name: kubelet, archive: /dist/kubelet},
        {name: kubectl, archive: /dist/kubectl},
        %s]
        """
            .formatted(String.join(", ", others)));
  }

  private void accept(String host, String... limitations) {
    cluster.set("/hosts/" + host + "/accept", "[" + String.join(", ", limitations) + "]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0", "-1", "0%", "101%", "1.5", "2.5%", "20 %", "all", "''", "99999999999"})
  void atOnceIsANumberOrAShare(String value) {
    setting("at_once", value);

    assertThat(problems()).anyMatch(each -> each.contains("is not a number or a share"));
  }

  @Test
  void atOnceIsSetForTheWholeCluster() {
    setting("cluster", "{}");
    cluster.set("/hosts/w1/kubeadm/at_once", "20%");
    assertThat(problems()).anyMatch(each -> each.contains("at_once is not the same on all hosts"));

    setting("at_once", "20%");
    assertThat(problems()).noneMatch(each -> each.contains("at_once"));
  }

  @ParameterizedTest
  @CsvSource({
    "1.19.2, does not exist",
    "1.20.2, is not maintained any more",
    "1.21.0, ''",
    "1.21.15, does not exist",
    "1.23.17, ''",
    "1.28.99, does not exist",
    "1.29.6, ''",
    "1.29, has no patch version",
    "1.34.1, ''",
    "1.37.4, ''",
    "1.38.0, ''",
    "1.99.0, is newer than this Groundwork knows",
    "1.99, has no patch version",
    "2.0.0, does not exist",
    "1.29.6-rc1, does not exist",
  })
  void aVersionExistsAndIncludesItsPatch(String version, String wrong) {
    setting("version", version);
    if (wrong.isEmpty()) {
      assertThat(problems()).isEmpty();
    } else {
      assertThat(problems()).singleElement().asString().contains(wrong);
    }
  }

  @Test
  void dockerIsSupportedBelow124() {
    cluster = PlanContextBuilder.kubernetesNodes("1.23.17");
    setting("runtime", "docker");
    assertThat(problems()).isEmpty();
    setting("version", "1.24.0");
    assertThat(problems()).singleElement().asString().contains("does not support Docker");
  }

  @Test
  void archivesMustBeComplete() {
    archives();
    assertThat(problems()).isEmpty();
    archives("{name: runc, archive: /dist/runc.amd64}");
    assertThat(problems()).singleElement().asString().contains("containerd and runc");
    setting("archives", "[{name: kubeadm, archive: /dist/kubeadm}]");
    assertThat(problems()).singleElement().asString().contains("no archive for kube");
  }

  @Test
  void packagesOverHttpMustBeSignedUnlessAccepted() {
    unsignedRepository("https://mirror.example.net/kubernetes/");
    assertThat(problems()).isEmpty();
    unsignedRepository("http://mirror.example.net/kubernetes/");
    assertThat(problems())
        .singleElement()
        .asString()
        .startsWith("components.kubeadm.repository: repository kubernetes uses http");
    accept("cp1", "unsigned/kubernetes");
    assertThat(problems()).singleElement().asString().startsWith("hosts.w1.kubeadm.repository: ");
    accept("w1", "unsigned/kubernetes");
    assertThat(problems()).isEmpty();
    assertThat(
            new KubeadmComponent().requirements(cluster.inventory(), cluster.host("w1")).waivers())
        .map(Check::id)
        .contains("unsigned/kubernetes");
  }

  private void unsignedRepository(String url) {
    setting("repository", "{url: \"" + url + "\", suites: [/]}");
  }

  @Test
  void theVersionOfContainerdMustBeKnown() {
    archives(
        "{name: runc, archive: /dist/runc.amd64}",
        "{name: containerd, archive: /dist/containerd.tar.gz}");
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("does not contain the version of containerd");
  }

  @Test
  void anArchiveOfAnotherVersionIsRefused() {
    archives("{name: crictl, archive: /dist/crictl-v1.28.0-linux-amd64.tar.gz}");
    assertThat(problems()).isEmpty();
    setting("archives", "[{name: kubelet, archive: /dist/kubelet-v1.28.0}]");
    assertThat(problems()).singleElement().asString().contains("kubelet is 1.28.0");
  }

  @Test
  void aKubeletCannotBeNewerThanItsControlPlane() {
    cluster.set("/hosts/w1/kubeadm/version", "1.30.0");
    assertThat(problems()).singleElement().asString().startsWith("hosts.w1.kubeadm.version");
  }

  private void createCluster(String settings) {
    setting("cluster", settings);
  }

  @Test
  void aClusterNeedsNothingButAControlPlane() {
    createCluster("{}");
    assertThat(problems()).isEmpty();
    cluster.remove("/hosts/cp1/kubeadm/node");
    assertThat(problems())
        .containsExactly("components.kubeadm.cluster: no host is a control plane");
  }

  @Test
  void networksMustNotOverlap() {
    createCluster("{pod_network: 10.77.0.0/16}");
    assertThat(problems())
        .contains(
            "components.kubeadm.cluster.pod_network: 10.77.0.0/16 contains the address of cp1,"
                + " 10.77.0.11");
    createCluster("{service_network: 10.244.128.0/20}");
    assertThat(problems())
        .contains(
            "components.kubeadm.cluster.service_network: pod_network 10.244.0.0/16 and"
                + " service_network 10.244.128.0/20 overlap");
  }

  @Test
  void aManifestNeedsRoomForSeveralNodes() {
    createCluster("{pod_network: 10.244.0.0/25, network: {file: /dist/flannel.yaml}}");
    assertThat(problems())
        .containsExactly(
            "components.kubeadm.cluster.pod_network: 10.244.0.0/25 is too small: Kubernetes"
                + " divides it into a /24 for each node");
  }

  @Test
  void severalControlPlanesNeedOneAddress() {
    createCluster("{}");
    cluster.set("/hosts/w1/kubeadm/node", "control-plane");
    assertThat(problems())
        .anyMatch(
            line -> line.startsWith("components.kubeadm.cluster.endpoint: endpoint is missing"))
        .anyMatch(
            line -> line.startsWith("warning at components.kubeadm.cluster: 2 control planes"));
    createCluster("{endpoint: 10.77.0.10}");
    assertThat(problems()).anyMatch(line -> line.contains("is not a valid endpoint"));
  }

  @Test
  void eachNodeNeedsItsOwnPartOfThePodNetwork() {
    createCluster("{}");
    cluster.set("/hosts/w1/address", "10.77.1.11");
    assertThat(problems()).anyMatch(line -> line.contains("share the network 10.244.11.0/24"));
    cluster.set("/hosts/w1/kubeadm/pods", "10.244.1.0/24");
    assertThat(problems()).isEmpty();
    cluster.set("/hosts/w1/kubeadm/pods", "10.245.1.0/24");
    assertThat(problems()).singleElement().asString().contains("is not a part of pod_network");
    cluster.set("/hosts/w1/address", "w1.example.net");
    assertThat(problems()).singleElement().asString().contains("need the IPv4 address");
    createCluster("{network: {file: /dist/flannel.yaml}}");
    assertThat(problems()).singleElement().asString().contains("pods is set, but");
  }

  @Test
  void labelsAndTaintsFollowTheRulesOfKubernetes() {
    cluster.set("/hosts/w1/kubeadm/labels", "{disk: ssd}");
    assertThat(problems()).singleElement().asString().startsWith("warning at hosts.w1");
    createCluster("{}");
    assertThat(problems()).isEmpty();
    cluster.set("/hosts/w1/kubeadm/labels", "{\"a b\": c}");
    cluster.set("/hosts/w1/kubeadm/taints", "[\"dedicated=kafka\"]");
    assertThat(problems())
        .containsExactly(
            "hosts.w1.kubeadm.labels: 'a b: c' is not a valid label",
            "hosts.w1.kubeadm.taints: 'dedicated=kafka' is not a valid taint");
  }

  @ParameterizedTest
  @CsvSource({"2026-12, 1.37.4", "2027-10, 1.37.4", "2027-11, 1.39.4", "2028-07, 1.41.4"})
  void newClustersGetTheTestedSeriesUntilItsFixesEnd(YearMonth now, String release) {
    assertThat(KubernetesMinorVersion.suggested(now)).isEqualTo(release);
  }
}
