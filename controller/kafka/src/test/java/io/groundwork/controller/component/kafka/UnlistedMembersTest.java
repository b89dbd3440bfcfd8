package io.groundwork.controller.component.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.fixture.FakeQuorum;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The file lacks node3, and the running cluster does not answer the review. */
class UnlistedMembersTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete().remove("/hosts/node3");

  /** Returns what the review of a component leaves for later. */
  private DeferredCheck unanswered(String component) {
    Findings findings = new Findings();
    PlanContextBuilder.component(component)
        .liveChecks(cluster.planContext())
        .run(LiveCheck.MEMBERS, (host, query) -> new Answer.Failure("timed out", false), findings);
    assertThat(findings.all()).isEmpty();
    assertThat(findings.unanswered()).hasSize(1);
    return findings.unanswered().get(0);
  }

  @Test
  void theBrokersAreAskedAgain() {
    Answer registered = new Answer.AssignedPartitions(List.of(0, 1, 2), List.of());

    assertThat(unanswered("kafka").check((host, query) -> registered).why())
        .contains("the brokers [2], which are not in the inventory");
  }

  @Test
  void theVotersAreAskedAgain() {
    assertThat(unanswered("kafka-controller").check(FakeQuorum.of(3000, 3001, 3002)).why())
        .contains("voters that are not in the inventory: 3002");
  }

  @Test
  void statusWarnsOfARegisteredBrokerWithoutReplicas() {
    assertThat(readiness(List.of(0, 1))).isEmpty();
    assertThat(readiness(List.of(0, 1, 2)))
        .singleElement()
        .satisfies(found -> {
          assertThat(found.level()).isEqualTo(Level.WARNING);
          assertThat(found.seen())
              .isEqualTo("the cluster has the brokers [2], which are not in the inventory");
          assertThat(found.action()).contains("groundwork remove --host");
        });
  }

  private List<Finding> readiness(List<Integer> registered) {
    Answer answer = new Answer.AssignedPartitions(registered, List.of());
    Findings findings = new Findings();
    PlanContextBuilder.component("kafka")
        .liveChecks(cluster.planContext())
        .run(LiveCheck.READINESS, (host, query) -> answer, findings);
    return findings.all();
  }
}
