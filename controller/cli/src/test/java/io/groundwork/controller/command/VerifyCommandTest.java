package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KafkaResource;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.FakeGate;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Outcome;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what verify reports about a cluster that does not answer when the run begins. */
@Timeout(20)
class VerifyCommandTest {
  private static final Resource SETTINGS = file("/etc/keeper");
  private final RunScenario scenario = new RunScenario();

  @BeforeEach
  void setUp() {
    scenario.host("a", "keeper");
    scenario.nodes.get("a").differs(SETTINGS, KafkaResource.unanswered("limit", "2"));
  }

  private List<Outcome> verify(Supplier<Verdict> quorum) {
    Gate gate = new FakeGate("keeper", "quorum", null, false, scenario.journal, quorum);
    scenario.phase(
        scenario.component("keeper", "keeper"), "Start", false, null, List.of(gate), SETTINGS);
    scenario.run(new VerifyCommand());
    return scenario.events(Event.ResourceDone.class).stream()
        .map(Event.ResourceDone::outcome)
        .toList();
  }

  @Test
  void aClusterThatWasStillStartingHasNoDrift() {
    List<Outcome> outcomes =
        verify(() -> {
          scenario.nodes.get("a").drift.clear();
          return new Verdict.Pass("one of one");
        });

    assertThat(outcomes).containsExactly(Outcome.SAME);
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void driftThatRemainsIsReportedOnce() {
    assertThat(verify(() -> new Verdict.Pass("one of one"))).containsExactly(Outcome.WOULD_CHANGE);
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @Test
  void aClusterThatStaysDownIsNotObservedAgain() {
    assertThat(verify(() -> new Verdict.NotYet("none"))).containsExactly(Outcome.WOULD_CHANGE);
    assertThat(scenario.journal.of(" observe")).hasSize(1);
  }
}
