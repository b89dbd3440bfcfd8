package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Refusal;
import io.groundwork.inventory.Host;
import org.junit.jupiter.api.Test;

/** Checks which workers may leave the cluster. */
class WorkerExitTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");

  private Refusal refusal(boolean isGone) {
    Host worker = cluster.inventory().hosts().get("node2");
    KubernetesCluster rest =
        KubernetesCluster.of(cluster.planContextWithout("node2")).orElseThrow();
    return WorkerExit.of(rest, worker, isGone).refusal();
  }

  /** Otherwise, the StatefulSet would also lose a pod on another node. */
  @Test
  void aNodeWithTheDataOfPodsStays() {
    assertThat(refusal(false))
        .extracting(Refusal::why)
        .isEqualTo("pods of kubernetes-kafka may have their data on it");
    assertThat(refusal(true)).isNull();
    cluster.set("/hosts/node2/roles", "[kubeadm]");
    assertThat(refusal(false)).isNull();
  }
}
