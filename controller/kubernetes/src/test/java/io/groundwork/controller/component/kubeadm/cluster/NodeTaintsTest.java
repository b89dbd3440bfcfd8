package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which taints {@code workloads} lifts, and the warning if no node takes pods. */
class NodeTaintsTest {
  static String row(String node, String key) {
    return node + "\t[{\"effect\":\"NoSchedule\",\"key\":\"" + key + "\"}]\n";
  }

  private static String warnings(String nodes) {
    PlanContext context = KubernetesMembers.of("1.34.3", "1.34.3").planContext();
    FakeQueries answers = (host, query) -> listOf(nodes);
    return Findings.of(findings ->
            new KubeadmComponent().liveChecks(context).run(LiveCheck.WORK, answers, findings))
        .all()
        .toString();
  }

  @ParameterizedTest
  @CsvSource({"1.23.17, master", "1.24.17, control-plane master", "1.34.3, control-plane"})
  void workloadsLiftTheTaintsOfThisVersionFromControlPlanes(String version, String roles) {
    PlanContextBuilder cluster =
        KubernetesMembers.of(version, version).set("/components/kubeadm/workloads", "true");
    assertThat(NodeTaints.wanted(KubeNode.of(cluster.planContext(), cluster.host("cp1"))))
        .isEqualTo(
            Stream.of(roles.split(" "))
                .map(role -> "node-role.kubernetes.io/" + role + ":NoSchedule-")
                .toList());
    assertThat(NodeTaints.wanted(KubeNode.of(cluster.planContext(), cluster.host("w1")))).isEmpty();
  }

  @Test
  void theLineToAddIsNamedOnlyIfEveryNodeHasALastingTaint() {
    String controlPlane = row("cp1", "node-role.kubernetes.io/control-plane");
    assertThat(warnings(controlPlane)).contains("ordinary-pods", "workloads: true");
    assertThat(warnings(controlPlane + "w1\t")).doesNotContain("ordinary-pods");
    assertThat(warnings(controlPlane + row("w1", "node.kubernetes.io/unschedulable")))
        .doesNotContain("ordinary-pods");
  }
}
