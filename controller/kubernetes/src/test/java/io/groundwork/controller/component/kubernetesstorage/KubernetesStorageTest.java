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
            gate.check(
                (host, query) ->
                    host.equals("node3") ? FakeAnswers.listings(Map.of()) : listing(query)))
        .isEqualTo(new Verdict.NotYet("/data/kafka is missing on node3"));
  }

  private static Answer listing(NodeQuery<?> query) {
    return FakeAnswers.listings(Map.of(((NodeQuery.Names) query).directories().get(0), ""));
  }
}
