package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormerNodesDeletedTest {
  private final Step step = new FormerNodesDeleted("cp1", List.of("cp1", "w1"));
  private final List<String> deleted = new ArrayList<>();

  private Verdict attempt(String nodes, String leases) {
    return step.run(
        new NodeChanges() {
          @Override
          public Answer send(String host, NodeQuery.ReadOnly<?> query) {
            return listOf(
                ((KubernetesQuery.Objects) query).kind().equals("nodes") ? nodes : leases);
          }

          @Override
          public Answer sendChange(String host, NodeQuery<?> query) {
            deleted.add(((KubernetesQuery.RemoveNode) query).node());
            return new Answer.Text("deleted");
          }
        });
  }

  @Test
  void anUnlistedNodeIsDeletedOnlyWhenTheClusterHasGivenItUp() {
    String leases = "cp1\t12:00\ngone\t12:00";

    assertThat(attempt("cp1\tTrue\nw1\tUnknown\ngone\tTrue", leases).why())
        .endsWith("still run: gone");
    assertThat(deleted).isEmpty();

    assertThat(attempt("cp1\tTrue\nw1\tUnknown\ngone\tUnknown", leases))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(deleted).containsExactly("gone");
  }

  @Test
  void anUnlistedNodeThatRenewsItsLeaseStays() {
    assertThat(attempt("guest\tTrue", "guest\t12:00")).isInstanceOf(Verdict.NotYet.class);

    assertThat(attempt("guest\tTrue", "guest\t14:30")).isInstanceOf(Verdict.Pass.class);
    assertThat(deleted).isEmpty();
  }
}
