package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what machines need to become nodes of a cluster, and when they may leave it. */
class ClusterPreflightTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.29.6").set("/components/kubeadm/cluster", "{}");

  private List<String> findings() {
    return FindingText.problems(cluster.preflight("kubeadm"));
  }

  private void join(String host, String authority) {
    cluster
        .facts(host)
        .file(KubeNode.MEMBER, "kind: Config\n")
        .file("/etc/kubernetes/pki/ca.crt", authority);
  }

  private Refusal revertBlockedBy(String host, boolean deletesData) {
    return new KubeadmComponent()
        .revertBlockedBy(cluster.planContext(), cluster.host(host), deletesData);
  }

  @Test
  void aNodeOfAnotherClusterIsAnErrorAndIsNeverReset() {
    join("w1", "theirs");
    assertThat(findings())
        .containsExactly("E w1 same-cluster: w1 is a node of another cluster than cp1");
    join("cp1", "ours");
    assertThat(findings()).hasSize(1);
    assertThat(revertBlockedBy("w1", true).next()).contains("Drain the node");
    join("w1", "ours");
    assertThat(findings()).isEmpty();
    assertThat(revertBlockedBy("w1", false)).isNull();
  }

  @Test
  void aControlPlaneIsResetOnlyWithItsData() {
    join("cp1", "ours");
    assertThat(revertBlockedBy("cp1", false).next()).contains("--delete-data lab");
    assertThat(revertBlockedBy("cp1", true)).isNull();
  }

  @Test
  void networksOfOtherInterfacesMustNotOverlap() {
    cluster.facts("w1").addresses("10.77.0.12", "10.96.3.4");
    assertThat(findings())
        .containsExactly("E w1 cluster-networks: the machine has the address 10.96.3.4");
    cluster
        .facts("w1")
        .addresses("10.77.0.12", "10.64.0.1")
        .file(
            ClusterPreflight.ROUTES,
            """
            Iface Destination Gateway  Flags RefCnt Use Metric Mask     MTU Window IRTT
            eth0  00000000    01004D0A 0003  0      0   0      00000000 0   0      0
            eth0  00004D0A    00000000 0001  0      0   0      00FFFFFF 0   0      0
            eth1  0000400A    00000000 0001  0      0   0      0000C0FF 0   0      0
            eth1  0000F40A    0100400A 0003  0      0   0      0000FFFF 0   0
            """);
    assertThat(findings())
        .containsExactly("E w1 cluster-networks: the machine is in the network 10.64.0.0/10");
  }

  @Test
  void whatAnInterruptedKubeadmLeftIsNoError() {
    cluster
        .facts("w1")
        .file(KubernetesMember.STARTED, "")
        .file("/etc/kubernetes/pki/ca.crt", "")
        .listener(10250, "kubelet.service");
    assertThat(findings()).isEmpty();
  }

  @Test
  void newKubeletsNeedControlGroupsOfVersion2() {
    cluster.set("/components/kubeadm/version", "1.35.0");
    cluster.facts("cp1").file(KernelRequirements.CGROUP_2, "cpu memory\n");
    assertThat(findings())
        .containsExactly("E w1 cgroup-version: the system uses control groups of version 1");
  }
}
