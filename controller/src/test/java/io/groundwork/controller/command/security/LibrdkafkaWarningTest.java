package io.groundwork.controller.command.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Drift;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.session.Session.Observation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Warns of librdkafka's version when a plan gives users a password. */
class LibrdkafkaWarningTest {
  private static final KafkaAccounts ACCOUNTS =
      new KafkaAccounts(
          "kafka.service", "", "", Map.of("orders", "a", "web", "b"), List.of(), false);

  private static Optional<Finding> warning(PlanContextBuilder cluster, Drift drift) {
    Phase phase = new Phase("kafka", "Accounts", Map.of("node1", List.of(ACCOUNTS)));
    PhaseList phases = new PhaseList(List.of(phase));
    ClusterPlan.Item item =
        new ClusterPlan.Item(
            phases.hostPhases("node1").get(0), ACCOUNTS, new Observation(drift, 1, null));
    return LibrdkafkaWarning.of(
        new ClusterPlan(cluster.planContext(), phases, Map.of("node1", List.of(item))));
  }

  @Test
  void aNewUserOfKafka4IsNamedWithTheVersion() {
    Finding finding =
        warning(PlanContextBuilder.kafka4(), Drift.of("user web", "", "granted")).orElseThrow();
    assertThat(finding.seen()).contains("web").doesNotContain("orders");
    assertThat(finding.why()).contains("2.6.1");
  }

  @Test
  void newRightsOfKnownUsersAndKafka3NeedNoWarning() {
    Drift right = Drift.of("web may READ topic a", "", "granted");
    assertThat(warning(PlanContextBuilder.kafka4(), right)).isEmpty();
    assertThat(warning(PlanContextBuilder.threeNodes(), Drift.of("user web", "", "granted")))
        .isEmpty();
  }
}
