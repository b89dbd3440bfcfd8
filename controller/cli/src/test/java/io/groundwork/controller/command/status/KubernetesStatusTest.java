package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.kubeadm.cluster.RoutedNetwork;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.ViewerScenario;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.history.RunLogs;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Status of a Kubernetes cluster whose nodes are all ready. */
class KubernetesStatusTest {
  private static final String DNS_PODS = "pods k8s-app=kube-dns";

  @TempDir Path runs;

  private final PlanContextBuilder cluster = KubernetesMembers.of("1.34.3", "1.34.3");
  private final FakeKubernetesCluster kubernetes =
      new FakeKubernetesCluster().withThreeControlPlanes();
  private final Map<Class<?>, Answer> ofWorker = new HashMap<>();

  KubernetesStatusTest() {
    for (String host : cluster.hosts()) {
      cluster
          .facts(host)
          .listener(10250, "kubelet.service")
          .listener(6443, "kubelet.service")
          .file(RoutedNetwork.INSTALLED_SCRIPT, "")
          .file("/proc/sys/net/bridge/bridge-nf-call-iptables", "1\n")
          .file("/proc/sys/net/bridge/bridge-nf-call-ip6tables", "1\n");
    }
  }

  private List<String> networkLines(int exit) {
    RunScenario scenario = new RunScenario(cluster);
    scenario.nodes.forEach((host, node) ->
        node.answers =
            query ->
                host.equals("w1") && ofWorker.containsKey(query.getClass())
                    ? ofWorker.get(query.getClass())
                    : kubernetes.answer(host, query));
    scenario.run(new StatusOperation(false, new RunLogs(runs)));
    List<StatusLine> lines = scenario.events(Event.ClusterStatus.class).get(0).lines();
    assertThat(scenario.exit()).as(lines.toString()).isEqualTo(exit);
    return lines.stream()
        .filter(line -> line.subject().matches("pod-network|cluster-dns|network-policy"))
        .map(line -> (line.host() == null ? "" : line.host() + ": ") + line.text())
        .toList();
  }

  @Test
  void aWorkingNetworkIsHealthyAndNoPodIsCreated() {
    assertThat(networkLines(0)).containsExactly("2 of 2 pods of CoreDNS ready");
    assertThat(kubernetes.queries(KubernetesQuery.Temporary.class)).isEmpty();
  }

  @Test
  void aViewerMayAskAllThatItNeeds() {
    RunScenario scenario = new RunScenario(cluster);
    scenario.nodes.forEach((host, node) -> node.answers = query -> kubernetes.answer(host, query));
    ViewerScenario viewer = new ViewerScenario(scenario);

    viewer.run(new StatusOperation(false, new RunLogs(runs)));

    assertThat(viewer.refused).isEmpty();
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void aMissingRouteNeedsAttention() {
    ofWorker.put(NodeQuery.Output.class, new Answer.Failure("no route to 10.244.11.0/24\n", true));
    assertThat(networkLines(3))
        .anyMatch(line -> line.startsWith("w1: no route to 10.244.11.0/24;"));
  }

  @Test
  void aNodeThatDoesNotForwardNeedsAttention() {
    cluster.facts("w1").file("/proc/sys/net/ipv4/ip_forward", "0\n");
    assertThat(networkLines(3)).anyMatch(line -> line.startsWith("w1: net.ipv4.ip_forward is 0;"));
  }

  @Test
  void aNodeThatDoesNotReachTheDnsServiceNeedsAttention() {
    ofWorker.put(NodeQuery.Connect.class, new Answer.Failure("timed out", false));
    assertThat(networkLines(3))
        .anyMatch(line -> line.startsWith("w1: the DNS service 10.96.0.10 cannot"));
  }

  @Test
  void dnsWithoutAReadyPodNeedsAttention() {
    kubernetes.objects.put(DNS_PODS, "False\tw1\tPending\tContainerCreating\n\t\tPending\n");
    assertThat(networkLines(3))
        .singleElement()
        .asString()
        .startsWith("0 of 2 pods of CoreDNS ready; ContainerCreating on w1, not scheduled");

    kubernetes.objects.put(DNS_PODS, "");
    assertThat(networkLines(3)).containsExactly("0 of 0 pods of CoreDNS ready");
  }

  @Test
  void oneReadyDnsPodSufficesAndEvictedOnesDoNotCount() {
    kubernetes.objects.put(DNS_PODS, "True\tcp1\tRunning\nFalse\tw1\tRunning\nFalse\tw1\tFailed\n");
    assertThat(networkLines(0)).singleElement().asString().startsWith("1 of 2 pods");
  }

  @Test
  void theNetworkOfAWorkerThatHasNotJoinedIsNotChecked() {
    cluster.set("/hosts/w2", "{address: 10.77.0.99, roles: [kubeadm]}");
    assertThat(networkLines(3)).containsExactly("2 of 2 pods of CoreDNS ready");
  }

  @Test
  void aNodeOfAnEarlierReleaseIsNamedAsUnchecked() {
    cluster.facts("w1").wipe(RoutedNetwork.INSTALLED_SCRIPT);
    assertThat(networkLines(0)).anyMatch(line -> line.matches("w1: .* neither checked .*"));
  }

  @Test
  void aPolicyThatTheDefaultNetworkIgnoresIsAnError() {
    kubernetes.objects.put("networkpolicies", "shop\tdeny-all");
    assertThat(networkLines(3)).anyMatch(line -> line.contains("without effect: shop/deny-all"));
  }
}
