package io.groundwork.controller.component.pulsar;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.HelmRelease;
import io.groundwork.agent.resource.KubernetesNodeLabels;
import io.groundwork.agent.resource.PulsarTokens;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class PulsarComponentTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("pulsar.yaml");

  private HelmRelease release() {
    return cluster.resource(HelmRelease.class, "pulsar", "cp1");
  }

  @Test
  void eachNodeHasADirectoryForEachVolume() {
    assertThat(cluster.resources("pulsar", "w2"))
        .extracting(Resource::id)
        .containsExactly(
            "directory /data/pulsar/zookeeper",
            "directory /data/pulsar/journal",
            "directory /data/pulsar/ledgers");
    assertThat(cluster.resource(Directory.class, "pulsar", "w1"))
        .isEqualTo(new Directory("/data/pulsar/zookeeper", "10000", "root", "2770", true));
  }

  /** The console's container changes the owner and mode, which must not be a difference. */
  @Test
  void theConsolesDatabaseOwnsItsDirectory() {
    assertThat(cluster.resources("pulsar", "w1"))
        .contains(new Directory("/data/pulsar/manager", "1000", "1000", "0750", true));
  }

  /** The chart fails in a cluster without Prometheus' operator, and its jobs tolerate no taints. */
  @Test
  void theChartNeedsNothingElseInTheCluster() throws IOException {
    JsonNode values = values();
    for (String part : List.of("zookeeper", "bookkeeper", "autorecovery", "broker", "proxy")) {
      assertThat(values.at("/" + part + "/podMonitor/enabled").asString("")).isEqualTo("false");
    }
    for (String part : List.of("zookeeper", "broker")) {
      assertThat(values.at("/" + part + "/statefulsetUpgrade/enabled").asString(""))
          .isEqualTo("false");
    }
  }

  @Test
  void theConsoleHasTheTokenOfAnAdministrator() throws IOException {
    assertThat(values().at("/auth/superUsers/manager").asString("")).isEqualTo("admin");
    cluster.set("/components/pulsar/manager", "false");
    assertThat(values().at("/auth/superUsers").has("manager")).isFalse();
  }

  private JsonNode values() throws IOException {
    List<ManifestFile> files = new PulsarComponent().manifests(cluster.inventory());
    return YamlValues.parse(files.get(1).text());
  }

  @Test
  void theNodesGetTheirLabelAndTaint() {
    assertThat(cluster.resource(KubernetesNodeLabels.class, "pulsar", "cp1"))
        .isEqualTo(
            new KubernetesNodeLabels(
                "pulsar",
                "w1",
                Map.of("node-role.kubernetes.io/pulsar", "true"),
                List.of("dedicated=pulsar:NoSchedule")));
  }

  @Test
  void theChartIsInstalledWhenEverythingElseIsReady() {
    List<Resource> resources = cluster.resources("pulsar", "cp1");
    assertThat(resources)
        .map(Resource::id)
        .endsWith(
            release().id(),
            "file /etc/kubernetes/groundwork/pulsar-complete.yaml",
            "objects pulsar-complete");
    assertThat(cluster.resource(PulsarTokens.class, "pulsar", "cp1").subjects())
        .containsExactly("broker-admin", "admin", "proxy-admin");
    assertThat(release().chart()).isEqualTo("pulsar");
    assertThat(release().source())
        .containsExactly("--repo=https://pulsar.apache.org/charts", "--version=4.7.0");
  }

  @Test
  void otherValuesAreAnotherRevision() {
    String revision = release().revision();
    assertThat(revision).isNotEmpty();
    cluster.set("/components/pulsar/ledgers_size", "100Gi");
    assertThat(release().revision()).isNotEqualTo(revision);
  }

  @Test
  void theChartCanBeAFileOnTheControlPlane() {
    cluster.set("/components/pulsar/source", "/srv/pulsar-4.7.0.tgz");
    assertThat(release().chart()).isEqualTo("/srv/pulsar-4.7.0.tgz");
    assertThat(release().source()).isEmpty();
  }

  /** Before the gates, both control planes could generate keys at the same time. */
  @Test
  void aFirstControlPlaneThatJoinsGetsTheTokensAfterTheGates() {
    cluster.set("/components/kubeadm/cluster", "{endpoint: '10.77.0.10:6443'}");
    cluster.set(
        "/hosts/cp2", "{address: 10.77.0.35, roles: [kubeadm], kubeadm: {node: control-plane}}");
    cluster.facts("cp2").file("/etc/kubernetes/kubelet.conf", "");
    Resource tokens = cluster.resource(PulsarTokens.class, "pulsar", "cp2");

    List<Phase> phases = cluster.phases("pulsar");

    assertThat(phases.get(phases.size() - 1).resourcesByHost())
        .isEqualTo(Map.of("cp1", List.of(tokens)));
    Phase release = phases.get(phases.size() - 3);
    assertThat(release.gates()).anyMatch(gate -> gate.host() == null && !gate.writes());
    assertThat(release.resourcesByHost().get("cp1")).isNotEmpty().doesNotContain(tokens);
  }

  @Test
  void aControlPlaneThatWillLackHelmGetsAWarning() {
    assertThat(cluster.preflight("pulsar")).isEmpty();
    cluster.remove("/components/kubeadm/archives");
    assertThat(FindingText.problems(cluster.preflight("pulsar")))
        .containsExactly("W cp1 helm-available: helm is not installed");
  }

  @Test
  void aMemberGetsHelmFromItsArchive() {
    cluster.facts("cp1").file(KubeNode.MEMBER, "kind: Config\n");
    assertThat(cluster.preflight("pulsar")).isEmpty();
    assertThat(cluster.resources("kubeadm", "cp1"))
        .anyMatch(each -> each.id().startsWith("links /usr/local/bin to /opt/helm/"));
  }
}
