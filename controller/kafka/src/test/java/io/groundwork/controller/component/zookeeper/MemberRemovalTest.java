package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which members can leave an ensemble, and what their removal asks. */
class MemberRemovalTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  @Test
  void anEnsembleOfFourCanLoseAMemberAndOneOfThreeCannot() {
    assertThat(MemberRemoval.of(cluster.planContext(), "node1").refusal()).contains("2 members");
    cluster.addNode(4);
    assertThat(MemberRemoval.of(cluster.planContext(), "node4").refusal()).isNull();
  }

  @Test
  void aMemberIsListedUntilTheFilesOfTheOthersChange() {
    cluster.addNode(4);
    String cfg = "/etc/zookeeper/zoo.cfg#server.";
    String three =
        """
        server.1=10.77.0.12:2888:3888
        server.2=10.77.0.13:2888:3888
        server.3=10.77.0.11:2888:3888\
        """;
    for (String host : List.of("node1", "node2", "node3")) {
      cluster.facts(host).file(cfg, three);
    }
    cluster.facts("node4").file(cfg, three + "\nserver.4=10.77.0.14:2888:3888");
    assertThat(MemberRemoval.of(cluster.planContext(), "node4").isListed()).isFalse();
    cluster.facts("node2").file(cfg, three + "\nserver.4=10.77.0.14:2888:3888");
    assertThat(MemberRemoval.of(cluster.planContext(), "node4").isListed()).isTrue();
  }

  @Test
  void theMemberItselfIsAskedWhetherItLeads() {
    cluster.addNode(4);
    Gate leads = MemberRemoval.of(cluster.planContext(), "node4").leads();
    assertThat(leads.check((host, query) -> new Answer.Text("Zxid: 0x1\nMode: leader\n")))
        .isEqualTo(new Verdict.Pass("leader"));
    assertThat(leads.check((host, query) -> new Answer.Text("Zxid: 0x1\nMode: follower\n")))
        .isEqualTo(new Verdict.Never("follower"));
  }
}
