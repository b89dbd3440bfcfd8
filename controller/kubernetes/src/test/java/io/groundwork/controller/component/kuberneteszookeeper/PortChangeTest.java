package io.groundwork.controller.component.kuberneteszookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortChangeTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml");
  private final FakeKubernetesCluster kubernetes = new FakeKubernetesCluster();

  private List<Finding> refused() {
    return FindingText.errors(cluster.checkEdits("kubernetes-zookeeper", kubernetes));
  }

  @ParameterizedTest
  @CsvSource({"client_port, 32181", "peer_port, 2888", "election_port, 3888"})
  void onlyASingleMemberMayGetAnotherPort(String setting, String present) {
    cluster.facts("cp1").listener("", 6443, 9, "kube-apiserver", "");
    kubernetes.objects.put(
        "statefulsets", "zookeeper\tkafka\tclient peer election\t32181 2888 3888");
    assertThat(refused()).isEmpty();

    cluster.set("/components/kubernetes-zookeeper/" + setting, "4000");
    assertThat(refused())
        .extracting(Finding::action)
        .containsExactly("Set kubernetes-zookeeper." + setting + ": " + present + ".");

    cluster.set("/components/kubernetes-zookeeper/replicas", "1");
    assertThat(refused()).isEmpty();
  }
}
