package io.groundwork.controller.component.pulsar;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class PulsarEditsTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("pulsar.yaml");

  /** Returns what is refused while this number of ZooKeeper's members and of bookies runs. */
  private List<String> refused(int pods) {
    cluster.facts("cp1").listener("", 6443, 9, "kube-apiserver", "");
    String statefulSets =
        """
        pulsar\tpulsar-zookeeper\t%d\tpulsar\t20Gi
        pulsar\tpulsar-bookie\t%1$d\tpulsar\t50Gi 50Gi
        other\tpulsar-bookie\t9\tpulsar\t1Gi 1Gi
        """
            .formatted(pods);
    NodeQueries nodeQueries =
        (host, query) ->
            listOf(
                query instanceof KubernetesQuery.Objects objects
                        && objects.kind().equals("statefulsets")
                    ? statefulSets
                    : "");
    return FindingText.errors(cluster.checkEdits("pulsar", nodeQueries)).stream()
        .map(Finding::seen)
        .toList();
  }

  @Test
  void anUnchangedOrStoppedClusterIsAccepted() {
    assertThat(refused(3)).isEmpty();
    assertThat(refused(0)).isEmpty();
  }

  @Test
  void oneHostBecomesThreeOnlyWithItsOneZooKeeper() {
    assertThat(refused(1)).containsExactly("Pulsar's ZooKeeper has 1 members, the inventory has 3");
    cluster.set("/components/pulsar/values", "{zookeeper: {replicaCount: 1}}");
    assertThat(refused(1)).isEmpty();
  }

  @Test
  void noBookieIsDropped() {
    cluster.set("/components/pulsar/values", "{bookkeeper: {replicaCount: 2}}");
    assertThat(refused(3)).containsExactly("Pulsar has 3 bookies, the inventory has 2");
  }

  @Test
  void theClusterKeepsItsName() {
    cluster.set("/components/pulsar/values", "{clusterName: west}");
    assertThat(refused(3))
        .containsExactly("Pulsar's cluster is called pulsar, the inventory has west");
  }

  @Test
  void claimsKeepTheirSizeInAnyUnit() {
    cluster.set("/components/pulsar/ledgers_size", "51200Mi");
    assertThat(refused(3)).isEmpty();
    cluster.set("/components/pulsar/ledgers_size", "100Gi");
    assertThat(refused(3))
        .containsExactly("Pulsar's pods have claimed 50Gi and 50Gi, the inventory has other sizes");
  }
}
