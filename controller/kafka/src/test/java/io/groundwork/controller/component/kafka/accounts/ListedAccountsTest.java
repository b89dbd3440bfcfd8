package io.groundwork.controller.component.kafka.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.Playbook;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListedAccountsTest {
  private static final String SURPLUS = "shop may WRITE topic orders";
  private static final String NAMED = "not in the inventory: " + SURPLUS;

  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  @BeforeEach
  void install(@TempDir Path folder) {
    cluster.set(
        "/components/security",
        "{encryption: required, other_users: remove, authority: %s/ca}".formatted(folder));
    var _ = cluster.preflight("security");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
  }

  private List<Phase> phasesOn(String... hosts) {
    return PhaseList.of(
            new Playbook(List.of(new Play("kafka", "kafka", Play.ALL))),
            Map.of("kafka", PlanContextBuilder.component("kafka")),
            cluster.planContext(),
            Set.of(hosts),
            Set.of("kafka"))
        .phases();
  }

  private static List<Verdict> verdicts(List<Phase> phases) {
    return phases.stream()
        .flatMap(phase -> phase.gates().stream())
        .filter(ListedAccounts.class::isInstance)
        .map(gate -> gate.check((host, query) -> new ClusterAnswer.Accounts(Map.of(SURPLUS, ""))))
        .toList();
  }

  @Test
  void aRunThatRemovesASurplusWaitsUntilItIsGone() {
    assertThat(verdicts(phasesOn("node1"))).containsExactly(new Verdict.NotYet(NAMED));
  }

  @Test
  void aLimitWithoutTheHostThatChangesAccountsOnlyNamesIt() {
    assertThat(verdicts(phasesOn("node2", "node3"))).containsExactly(new Verdict.Pass(NAMED));
  }

  @Test
  void aCommandThatLeavesAccountsToInstallOnlyNamesIt() {
    List<Phase> phases = ClusterAccounts.leaveToInstall(cluster.planContext(), phasesOn("node1"));

    assertThat(verdicts(phases)).containsExactly(new Verdict.Pass(NAMED));
  }
}
