package io.groundwork.controller.component.kubernetes;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.resource.Exports;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Edits what the volumes of running pods depend on. */
class VolumeEditTest {
  private static final String EXPORT = "/nfs_share/k8s/kafka/former";

  private PlanContextBuilder cluster = running("kafka-on-kubernetes-nfs.yaml");
  private String volumes = "";
  private final FakeApiServer api = new FakeApiServer();
  private int pods = 1;
  private String manifests = "kubernetes-kafka.yaml";

  private final NodeQueries nodeQueries =
      (host, query) -> {
        if (query instanceof KubernetesQuery.Objects objects) {
          if (FakeApiServer.isOfForecast(objects)
              && !objects.columns().contains(".spec.storageClassName")) {
            return api.send(host, objects);
          }
          String service =
              objects.columns().contains(".spec.replicas")
                  ? "kafka\tkafka\t" + pods
                  : "kafka\tkafka";
          return listOf(objects.kind().equals("statefulsets") ? service + "\n" : volumes);
        }
        return query instanceof KubernetesQuery.Read
            ? new Answer.Text(
                "{\"server.properties\":\"log.dirs=/data\\nzookeeper.connect=zk:2181/kafka\\n\"}")
            : FakeAnswers.listings(Map.of("/etc/kubernetes/groundwork", manifests));
      };

  private static PlanContextBuilder running(String example) {
    PlanContextBuilder cluster = PlanContextBuilder.example(example);
    cluster.facts("cp1").listener("", 6443, 9, "kube-apiserver", "");
    return cluster;
  }

  @Test
  void aServiceStaysInItsNamespace() {
    assertThat(refused("kubernetes-kafka")).isEmpty();
    cluster.set("/components/kubernetes-kafka/namespace", "other");
    assertThat(refused("kubernetes-kafka"))
        .containsExactly("kubernetes-kafka runs in the namespace kafka, the inventory has other");

    manifests = "";
    assertThat(refused("kubernetes-kafka")).as("it is not Groundwork's").isEmpty();
  }

  @Test
  void fewerPodsAreRefusedBeforeAnyChange() {
    pods = 4;
    cluster.set("/components/kubernetes-kafka/replicas", "4");
    assertThat(refused("kubernetes-kafka")).isEmpty();

    cluster.set("/components/kubernetes-kafka/replicas", "3");
    assertThat(refused("kubernetes-kafka"))
        .containsExactly("kubernetes-kafka has 4 pods, the inventory has 3");
  }

  private List<Gate> deferredChecks() {
    return cluster.gates("kubernetes-kafka").stream()
        .filter(DeferredCheck.class::isInstance)
        .toList();
  }

  @Test
  void withoutAnApiServerAGateChecksTheEditAfterItsStart() {
    cluster.facts("cp1").directory(KubernetesCluster.manifests(), manifests);
    assertThat(deferredChecks()).isEmpty();
    cluster.facts("cp1").withoutListeners();
    assertThat(deferredChecks().get(0).check(nodeQueries)).isInstanceOf(Verdict.Pass.class);

    cluster.set("/components/kubernetes-kafka/namespace", "other");
    Gate gate = deferredChecks().get(0);

    assertThat(refused("kubernetes-kafka")).isEmpty();
    assertThat(cluster.phases("kubernetes-kafka")).map(Phase::title).startsWith("Review", "Apply");
    assertThat(gate.check(nodeQueries)).asString().contains("Never", "runs in the namespace kafka");
    assertThat(gate.check((host, query) -> new Answer.Failure("refused", false)))
        .isEqualTo(new Verdict.NotYet("refused"));
  }

  @Test
  void brokersKeepTheirPathInZooKeeper() {
    cluster.set("/components/kubernetes-kafka/zookeeper", "zk:2181");
    assertThat(refused("kubernetes-kafka"))
        .containsExactly("the brokers have the path /kafka in ZooKeeper, the inventory has /");
  }

  @Test
  void anExportIsWithdrawnOnlyWithoutAClaim() {
    cluster.facts("storage1").file(Exports.PATH + "#/", EXPORT + " 10.9.0.0/24(rw)");
    api.put(
        "PersistentVolume",
        "pv",
        "status: {phase: Bound}, spec: {claimRef: {namespace: kafka, name: data-kafka-0}, nfs: {server: 10.9.0.5, path: %s}}"
            .formatted(EXPORT));
    assertThat(refused("nfs")).singleElement().asString().contains(EXPORT, "kafka/data-kafka-0");

    api.put("PersistentVolume", "pv", "status: {phase: Released}");
    assertThat(refused("nfs")).isEmpty();
    assertThat(FindingText.problems(cluster.preflight("nfs")))
        .contains("W storage1 export-withdrawn: " + EXPORT + " will no longer be exported");
  }

  @Test
  void anExportThatAPodHasMountedStaysAlsoWithoutAnApiServer() {
    cluster.facts("cp1").withoutListeners();
    cluster.facts("storage1").file(Exports.PATH + "#/", EXPORT + " 10.9.0.0/24(rw)");
    cluster
        .facts("w2")
        .mount(
            "10.9.0.5:" + EXPORT + "/a",
            "/var/lib/kubelet/pods/1/volumes/kubernetes.io~nfs/pv",
            "nfs4",
            -1);

    assertThat(refused("nfs"))
        .containsExactly(
            EXPORT + " would no longer be exported, but it is the volume of a pod on w2");
  }

  @Test
  void pulsarKeepsItsDirectoryAndNamespace() {
    cluster = running("pulsar.yaml").set("/components/pulsar/directory", "/data/pulsar");
    volumes =
        "pv\tpulsar-local\t\t\t/data/pulsar/journal\tpulsar\tjournal-pulsar-bookie-0\tBound\n";
    assertThat(refused("pulsar")).isEmpty();

    cluster.set("/components/pulsar/directory", "/data/new");
    assertThat(refused("pulsar")).singleElement().asString().contains("/data/pulsar/journal");
    cluster.set("/components/pulsar/namespace", "other");
    assertThat(refused("pulsar")).singleElement().asString().contains("namespace pulsar");
  }

  private List<String> refused(String component) {
    return FindingText.errors(cluster.checkEdits(component, nodeQueries)).stream()
        .map(Finding::seen)
        .toList();
  }
}
