package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import org.junit.jupiter.api.Test;

/** Checks which nodes may leave the cluster. */
class NodeExitTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");

  private Issue refusal(boolean isGone) {
    Host worker = cluster.inventory().hosts().get("node2");
    PlanContext rest = cluster.planContextWithout("node2");
    return new NodeExit(isGone ? rest : cluster.planContext(), rest, worker)
        .from(KubernetesCluster.of(rest).orElseThrow())
        .refusal();
  }

  /** Otherwise, the StatefulSet would also lose a pod on another node. */
  @Test
  void aNodeWithTheDataOfPodsStays() {
    assertThat(refusal(false))
        .extracting(Issue::why)
        .isEqualTo("pods of kubernetes-kafka may have their data on it");
    assertThat(refusal(true)).isNull();
    cluster.set("/hosts/node2/roles", "[kubeadm]");
    assertThat(refusal(false)).isNull();
  }

  private static Issue refusalOfCp2(PlanContextBuilder members, boolean isGone) {
    PlanContext all = members.planContext();
    Host host = members.host("cp2");
    PlanContext rest = members.remove("/hosts/cp2").planContext();
    return new NodeExit(isGone ? rest : all, rest, host)
        .from(KubernetesCluster.of(rest).orElseThrow())
        .refusal();
  }

  private static PlanContextBuilder three() {
    return KubernetesMembers.of("1.34.3", "1.34.3");
  }

  @Test
  void aControlPlaneLeavesWhileEtcdHasAMajority() {
    assertThat(refusalOfCp2(three(), true)).isNull();
    assertThat(refusalOfCp2(three().remove("/hosts/cp3"), false)).isNull();
    assertThat(refusalOfCp2(three().remove("/hosts/cp3"), true).why()).contains("no majority");
  }

  @Test
  void theControlPlaneThatIsTheEndpointStays() {
    PlanContextBuilder members =
        three().set("/components/kubeadm/cluster/endpoint", "10.77.0.22:6443");
    assertThat(refusalOfCp2(members, false).why()).contains("endpoint");
  }

  @Test
  void theControlPlaneOfAnotherClusterIsNotReset() {
    PlanContextBuilder members = three();
    members.facts("cp2").file(ClusterPreflight.AUTHORITY, "theirs");
    assertThat(refusalOfCp2(members, false).why()).contains("another cluster");
  }
}
