package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Issue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  private Issue revertBlockedBy(String host, boolean deletesData) {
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
        .containsExactly(
            "E w1 cluster-networks: the machine is in the network 10.64.0.0/10 on eth1");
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

  @Test
  void controlGroupsOfVersion1WorkWithTheKubeletsOverrideUpTo137() {
    cluster.set("/components/kubeadm/version", "1.37.4");
    cluster.facts("cp1").file(KernelRequirements.CGROUP_2, "cpu memory\n");
    cluster.set("/hosts/w1/kubeadm/kubelet", "{failCgroupV1: true}");
    assertThat(onlyError()).contains("set kubeadm.kubelet: {failCgroupV1: false}");

    cluster.set("/hosts/w1/kubeadm/kubelet", "{failCgroupV1: false}");
    assertThat(onlyError()).contains("hosts.w1.accept: [preflight/SystemVerification]");

    cluster.set("/hosts/w1/accept", "[preflight/SystemVerification]");
    assertThat(findings())
        .containsExactly(
            "W w1 preflight/SystemVerification: the system uses control groups of version 1");

    cluster.set("/components/kubeadm/version", "1.38.0");
    assertThat(onlyError()).contains("set an older version").doesNotContain("failCgroupV1");
  }

  private String onlyError() {
    var errors = FindingText.errors(cluster.preflight("kubeadm"));
    assertThat(errors).hasSize(1);
    return errors.get(0).toString();
  }

  @Test
  void everyFileThatWinsOverThePodNetworkIsRefusedUntilItIsRenamed() {
    cluster
        .facts("w1")
        .directory(
            "/etc/cni/net.d",
            "10-flannel.conflist",
            "05-cilium.conf",
            "00-own.json",
            "10-groundwork.conflist",
            "87-podman.conflist",
            ".kubernetes-cni-keep");
    assertThat(findings())
        .map(line -> line.replaceFirst(" takes precedence.*", ""))
        .containsExactly(
            "E w1 cni-configuration: /etc/cni/net.d/00-own.json",
            "E w1 cni-configuration: /etc/cni/net.d/05-cilium.conf",
            "E w1 cni-configuration: /etc/cni/net.d/10-flannel.conflist");

    cluster
        .facts("w1")
        .wipe("/etc/cni")
        .directory("/etc/cni/net.d", "10-flannel.conflist.disabled");
    assertThat(findings()).isEmpty();
  }

  @Test
  void aMemberWithMultusGetsOnlyAWarning() {
    join("cp1", "ours");
    cluster.facts("cp1").directory("/etc/cni/net.d", "00-multus.conf");
    assertThat(findings()).singleElement().asString().startsWith("W cp1 cni-configuration");
  }

  @Test
  void besideAManifestOnlyTheFilesOfANewNodeAreNamed() {
    cluster.set("/components/kubeadm/cluster/network", "{file: /dist/flannel.yaml}");
    join("cp1", "ours");
    cluster.facts("cp1").directory("/etc/cni/net.d", "10-flannel.conflist");
    cluster.facts("w1").directory("/etc/cni/net.d", "10-calico.conflist", "calico-kubeconfig");
    assertThat(findings())
        .containsExactly(
            "W w1 cni-configuration: an earlier pod network has left /etc/cni/net.d/10-calico.conflist");
  }

  @ParameterizedTest
  @CsvSource({
    "0001F40A, 10.244.1.0/24 on cni0",
    "00002A0A, cni0 has an address of another network"
  })
  void aLeftoverBridgeIsNamedWithItsRemoval(String destination, String seen) {
    cluster
        .facts("w1")
        .link("/sys/class/net/cni0")
        .file(
            ClusterPreflight.ROUTES,
            "cni0 " + destination + " 00000000 0001 0 0 0 00FFFFFF 0 0 0\n");
    assertThat(onlyError()).contains(seen, "ip link delete cni0");

    cluster.facts("w1").wipe("/sys/class/net").file(ClusterPreflight.ROUTES, "");
    assertThat(findings()).isEmpty();
  }

  @Test
  void aNewDiskForEtcdNeedsNoReset() {
    cluster.facts("cp1").directory("/var/lib/etcd", "lost+found");
    assertThat(onlyError()).contains("rmdir /var/lib/etcd/lost+found").doesNotContain("reset");

    cluster.facts("cp1").wipe("/var/lib/etcd").directory("/var/lib/etcd");
    assertThat(findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1.21, 2022-06, 2022-07",
    "1.34, 2026-10, 2026-11",
    "1.38, 2028-02, 2028-03",
    "1.41, 2029-02, 2029-03"
  })
  void theEndOfLifeIsWarnedOfOnce(String series, String last, String next) {
    cluster.set("/components/kubeadm/version", series + ".0");
    List<String> hosts = List.of("cp1", "w1");
    hosts.forEach(host ->
        cluster.facts(host).file(KernelRequirements.CGROUP_2, "cpu").clock(last + "-27T00:00:00Z"));
    assertThat(findings()).isEmpty();

    hosts.forEach(host -> cluster.facts(host).clock(next + "-01T00:00:00Z"));
    assertThat(findings())
        .containsExactly(
            "W cp1 end-of-life: Kubernetes "
                + series
                + " is past its end of life, scheduled for "
                + last);
  }

  @Test
  void calicosRouteWithoutAnInterfaceNeedsAReboot() {
    cluster
        .facts("w1")
        .file(ClusterPreflight.ROUTES, "* 0001F40A 00000000 0001 0 0 0 C0FFFFFF 0 0 0\n");
    assertThat(onlyError()).contains("10.244.1.0/26", "reboot the machine");
  }
}
