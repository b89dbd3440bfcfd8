package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits what was fixed when the nodes of a running cluster joined it. */
class ClusterEditsTest {
  /** Issued to w1@1700000000. */
  private static final String KUBELET_OF_W1 =
      """
      -----BEGIN CERTIFICATE-----
      MIIBhTCCASugAwIBAgIUE81Dd/nXaxakl6ALndxh3Qrk7QEwCgYIKoZIzj0EAwIw
      GDEWMBQGA1UEAwwNdzFAMTcwMDAwMDAwMDAeFw0yNjEyMjYwNDUwMDRaFw0yNzEy
      MjYwNDUwMDRaMBgxFjAUBgNVBAMMDXcxQDE3MDAwMDAwMDAwWTATBgcqhkjOPQIB
      BggqhkjOPQMBBwNCAASq8SBVpM4nh8+34U76EvrQH0s66y2PLDhLuNdRfcOhuKVz
      XFhLVK3YRKyfJ/dmhdRReYJD2OF1l8j+BUPZhP61o1MwUTAdBgNVHQ4EFgQUgBQR
      jsBD8Av8DhAjEaf2o8z5eAkwHwYDVR0jBBgwFoAUgBQRjsBD8Av8DhAjEaf2o8z5
      eAkwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiEA6YOivQEymnmM
      RTZ0TlMczAI4eHHlzBcfU8QEdeHB8qMCIDYhXWhfPU+lpv3aaxJzwY1LP6pW6xlJ
      ZcG3vewmR3SO
      -----END CERTIFICATE-----
      """;

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3").set("/components/kubeadm/cluster", "{}");

  @BeforeEach
  void join() {
    cluster.hosts().forEach(host -> cluster.facts(host).file(KubeNode.MEMBER, "kind: Config\n"));
    line(ClusterEdits.SERVICES, "10.96.0.0/16");
    line(ClusterEdits.PODS, "10.244.0.0/16");
    line(ClusterEdits.ENDPOINT, "10.77.0.11:6443");
    line(ClusterEdits.DOMAIN, " cluster.local");
    cluster
        .facts("w1")
        .file(ClusterEdits.KUBELET, KUBELET_OF_W1)
        .file(ClusterEdits.PLUGINS, cluster.file(ClusterEdits.PLUGINS, "kubeadm", "w1").content());
  }

  private void line(FileLines lines, String value) {
    cluster.facts("cp1").file(lines, lines.beginning() + value);
  }

  private List<String> findings() {
    return FindingText.problems(cluster.preflight("kubeadm"));
  }

  @Test
  void theInventoryOfTheClusterPasses() {
    assertThat(findings()).isEmpty();
    line(ClusterEdits.SERVICES, "fd00::/108,10.96.0.0/16");
    assertThat(findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          /components/kubeadm/cluster/service_network | 10.96.0.0/12 | E cp1 cluster-edit: the cluster's service_network is 10.96.0.0/16
          /components/kubeadm/cluster/pod_network | 10.245.0.0/16 | E cp1 cluster-edit: the cluster's pod_network is 10.244.0.0/16
          /components/kubeadm/cluster/network | {file: /dist/calico.yaml} | E w1 cluster-edit: the cluster connects its pods with routes
          /components/kubeadm/cluster/endpoint | 10.77.0.9:6443 | W cp1 cluster-edit: the cluster's endpoint is 10.77.0.11:6443
          /components/kubeadm/cluster/dns_domain | k8s.example | E cp1 cluster-edit: the cluster's dns_domain is cluster.local, the inventory has k8s.example
          /hosts/w1/kubeadm/pods | 10.244.99.0/24 | E w1 cluster-edit: the pods on this node have 10.244.12.0/24
          /hosts/w1/address | 10.77.0.99 | E w1 cluster-edit: the pods on this node have 10.244.12.0/24
          /hosts/w1/kubeadm/node | control-plane | E w1 cluster-edit: the machine has joined as a worker
          """)
  void anEditIsNamedWithThePresentValue(String setting, String value, String finding) {
    cluster.set(setting, value);
    assertThat(findings()).anyMatch(each -> each.startsWith(finding));
  }

  @Test
  void aNodeKeepsItsName() {
    cluster
        .facts("cp1")
        .file(ClusterEdits.KUBELET, KUBELET_OF_W1)
        .file(ClusterEdits.API_SERVER, "");
    assertThat(findings())
        .containsExactly(
            "E cp1 cluster-edit: the machine is the node w1, the inventory calls it cp1");
  }

  @Test
  void aClusterKeepsTheManifestOfItsPodNetwork() {
    line(ClusterEdits.ALLOCATES, "true");
    assertThat(findings())
        .containsExactly(
            "E cp1 cluster-edit: the cluster connects its pods with a manifest, the inventory has none");
  }
}
