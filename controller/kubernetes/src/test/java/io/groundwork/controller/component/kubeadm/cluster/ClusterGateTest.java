package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.KubernetesQuery.PodConnections;
import io.groundwork.agent.query.KubernetesQuery.RolledOut;
import io.groundwork.agent.query.KubernetesQuery.Temporary;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what the gates conclude from the objects of a cluster. */
class ClusterGateTest {
  private static final String OF_CHECK = "daemonsets,replicasets,pods app=groundwork-network-check";
  private static final String PODS = "pods reach each other and DNS";
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.29.6").set("/components/kubeadm/cluster", "{}");

  private final FakeKubernetesCluster kubernetes = new FakeKubernetesCluster();

  private Verdict check(String name) {
    return FakeQueries.check(
        cluster.gates("kubeadm").stream()
            .filter(gate -> gate.name().equals(name))
            .findFirst()
            .orElseThrow(),
        kubernetes);
  }

  @Test
  void everyPartOfTheControlPlaneMustBeReady() {
    assertThat(check("control plane on cp1")).isInstanceOf(Verdict.Pass.class);
    kubernetes.objects.put(
        "tier=control-plane",
        "cp1\tetcd\tTrue\ncp1\tkube-apiserver\tTrue\ncp2\tkube-scheduler\tTrue\n");
    assertThat(check("control plane on cp1"))
        .isEqualTo(new Verdict.NotYet("kube-controller-manager, kube-scheduler not ready"));
  }

  @Test
  void nodesAreReadyWhenTheyCanRunPods() {
    assertThat(check("nodes ready")).isEqualTo(new Verdict.Pass("2 nodes with v1.29.6"));
    kubernetes.objects.put("nodes", "cp1\tFalse\tv1.29.6\tcni plugin not initialized");
    assertThat(check("nodes ready"))
        .isEqualTo(
            new Verdict.NotYet(
                "cp1 is not ready: cni plugin not initialized; the cluster does not list w1"));
    assertThat(check("nodes joined")).isEqualTo(new Verdict.NotYet("the cluster does not list w1"));
  }

  @Test
  void aPodOnEachNodeConnectsToTheOthers() {
    assertThat(check(PODS)).isEqualTo(new Verdict.Pass("from pods on 2 nodes"));
    assertThat(kubernetes.queries(PodConnections.class))
        .extracting(PodConnections::targets)
        .containsExactly(List.of("10.244.12.2:9"), List.of("10.244.11.2:9"));
    assertThat(kubernetes.queries(Temporary.class))
        .extracting(Temporary::isDeletion)
        .containsExactly(false, true);
  }

  @Test
  void aClosedGateSaysWhyAndLeavesNoPods() {
    kubernetes.answers.put(PodConnections.class, new Answer.Failure("no answer", false));
    assertThat(check(PODS)).isEqualTo(new Verdict.NotYet("from a pod on cp1: no answer"));
    kubernetes.objects.put(
        "pods", "coredns-a\tcp1\t\t\nkube-proxy-b\tw1\tErrImagePull\tno such host\n");
    assertThat(check(PODS))
        .isEqualTo(
            new Verdict.NotYet(
                "from a pod on cp1: no answer; kube-proxy-b on w1: ErrImagePull: no such host"));
    kubernetes.answers.put(RolledOut.class, new Answer.Failure("timed out", false));
    assertThat(check(PODS)).isEqualTo(new Verdict.NotYet("pods do not start: timed out"));
    kubernetes.objects.put(OF_CHECK, "u1\tPending");
    kubernetes.objects.put("events", "Warning\tu1\tno plugin \"bridge\"\n");
    assertThat(check(PODS))
        .isEqualTo(new Verdict.NotYet("pods do not start: no plugin \"bridge\""));
    assertThat(kubernetes.queries(Temporary.class)).filteredOn(Temporary::isDeletion).hasSize(4);
  }

  @Test
  void podsOfASlowNodeHaveMinutesToStartBeforeTheyAreDeleted() {
    kubernetes.answers.put(RolledOut.class, new Answer.Failure("timed out", false));
    check(PODS);
    assertThat(
            kubernetes.queries(RolledOut.class).stream().mapToInt(RolledOut::timeoutMillis).sum())
        .isGreaterThan(120_000);
  }

  @Test
  void aCertainCauseEndsTheWaitUnlessItsPodIsGoneOrRuns() {
    kubernetes.answers.put(RolledOut.class, new Answer.Failure("timed out", false));
    kubernetes.objects.put("events", "Warning\tu1\tfailed to find plugin \"bridge\"\n");
    kubernetes.objects.put(OF_CHECK, "u1\tPending");
    assertThat(check(PODS))
        .isEqualTo(new Verdict.Never("pods cannot start: failed to find plugin \"bridge\""));
    assertThat(kubernetes.queries(RolledOut.class)).hasSize(1);

    for (String pods : List.of("u2\tPending", "u1\tRunning")) {
      kubernetes.objects.put(OF_CHECK, pods);
      assertThat(check(PODS)).isInstanceOf(Verdict.NotYet.class);
    }
  }

  @Test
  void aPodWithoutTolerationsIsAwaitedOnlyIfANodeAdmitsIt() {
    kubernetes.objects.put("nodes", NodeTaintsTest.row("cp1", "a") + NodeTaintsTest.row("w1", "b"));
    assertThat(check(PODS)).isInstanceOf(Verdict.Pass.class);
    assertThat(kubernetes.queries(RolledOut.class)).hasSize(1);

    kubernetes.objects.put("nodes", NodeTaintsTest.row("cp1", "a") + "w1\t");
    check(PODS);
    assertThat(kubernetes.queries(RolledOut.class))
        .extracting(RolledOut::workload)
        .endsWith("deployment/groundwork-ordinary-check");
  }

  @Test
  void onlyTheGateThatCreatesPodsWrites() {
    assertThat(cluster.gates("kubeadm"))
        .filteredOn(Gate::writes)
        .extracting(Gate::name)
        .containsExactly(PODS);
  }

  private MemberRecovery recovery(String host) {
    return new KubeadmComponent()
        .recovery(cluster.inventory(), cluster.planContextWithout(host), cluster.host(host));
  }

  @Test
  void theClusterForgetsAWorkerBeforeItIsRebuilt() {
    assertThat(recovery("w1").othersHealthyGates())
        .allMatch(gate -> gate.check(kubernetes) instanceof Verdict.Pass);
    assertThat(recovery("w1").deregistrationSteps(Facts.NONE))
        .allMatch(step -> step.run(kubernetes) instanceof Verdict.Pass);
    assertThat(kubernetes.queries(KubernetesQuery.RemoveNode.class))
        .singleElement()
        .satisfies(query -> assertThat(query.isGone()).isTrue());
  }

  @Test
  void theOnlyControlPlaneCannotBeRebuilt() {
    assertThat(recovery("cp1").othersHealthyGates())
        .singleElement()
        .satisfies(
            gate -> assertThat(gate.check(kubernetes).why()).contains("no other control plane"));
    cluster.remove("/components/kubeadm/cluster");
    assertThat(recovery("cp1").othersHealthyGates()).isEmpty();
  }
}
