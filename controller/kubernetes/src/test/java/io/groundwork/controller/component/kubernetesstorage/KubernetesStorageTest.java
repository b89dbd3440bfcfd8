package io.groundwork.controller.component.kubernetesstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what happens to directories that are missing or belong to others. */
class KubernetesStorageTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");

  private List<String> problems() {
    return FindingText.problems(cluster.preflight("kubernetes-storage"));
  }

  @Test
  void dataOfAnotherUserIsRefusedBeforeAnyChange() {
    assertThat(problems()).isEmpty();
    cluster.facts("node2").directory("/data/kafka", 990, "kafka", "lost+found");
    assertThat(problems()).isEmpty();
    cluster.facts("node2").directory("/data/kafka", 990, "kafka", "meta.properties");
    assertThat(problems()).containsExactly("E node2 volume-owner: /data/kafka has data of uid 990");
    cluster.facts("node2").directory("/data/kafka", 1000, "", "kafka");
    assertThat(problems()).isEmpty();
  }

  @Test
  void theVolumesWaitForTheDirectoriesOfAllNodes() {
    Gate gate = cluster.gates("kubernetes-storage").get(0);
    assertThat(gate.check((host, query) -> listing(query)))
        .isEqualTo(new Verdict.Pass("3 on node1, node2, node3"));
    assertThat(
            gate.check((host, query) ->
                host.equals("node3") ? FakeAnswers.listings(Map.of()) : listing(query)))
        .isEqualTo(new Verdict.NotYet("/data/kafka is missing on node3"));
  }

  private static Answer listing(NodeQuery<?> query) {
    return FakeAnswers.listings(Map.of(((NodeQuery.Names) query).directories().get(0), ""));
  }

  @ParameterizedTest
  @CsvSource({"link, /data/k8s/kafka/pv1", "root, /k8s/kafka/pv1"})
  void aVolumeThatVersion4ServesUnderAnotherPathIsNamedUntilVersion3IsOffered(
      String cause, String served) {
    PlanContextBuilder onNfs = PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml");
    onNfs.set("/components/nfs/versions", "[4]");
    assertThat(onNfs.preflight("kubernetes-storage")).isEmpty();

    if (cause.equals("link")) {
      onNfs.facts("storage1").link("/nfs_share", "/data");
    } else {
      onNfs.facts("storage1").file("/etc/exports", "/nfs_share 10.9.0.0/24(fsid=0)");
    }
    assertThat(FindingText.problems(onNfs.preflight("kubernetes-storage")))
        .contains(
            "W storage1 volume-path: a volume has the path /nfs_share/k8s/kafka/pv1, but NFS version 4 serves it as "
                + served);

    onNfs.set("/components/nfs/versions", "[3, 4]");
    assertThat(onNfs.preflight("kubernetes-storage")).isEmpty();
  }

  @Test
  void volumesAreSharedAndTheDefaultOnlyIfTheInventorySaysSo() {
    PlanContextBuilder onNfs = PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml");
    assertThat(manifest(onNfs)).doesNotContain("Many", "is-default-class");
    onNfs.set(
        "/components/kubernetes-storage",
        "{default_class: all, nfs: [{storage_class: all, size: 10Gi, shared: true}]}");
    assertThat(manifest(onNfs))
        .contains("[ReadWriteOnce, ReadWriteMany, ReadOnlyMany]", "is-default-class: \"true\"");
  }

  private static String manifest(PlanContextBuilder cluster) {
    return new KubernetesStorageComponent().manifests(cluster.inventory()).get(0).text();
  }
}
