package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.report.Event;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Covers a host whose connection breaks while a gate queries it and nothing else runs there. */
class HostLostDuringQueryTest {
  private static final NodeQuery.ReadOnly QUERY =
      new NodeQuery.Srvr("10.77.0.11", 2181, false, 1000);
  private final RunScenario scenario = new RunScenario();

  @BeforeEach
  void setUp() {
    scenario.host("a", "keeper").lost = "no keep-alive for 15 seconds";
  }

  @Test
  void theHostIsReportedOnceAsUnreachable() {
    scenario.run(context -> {
      context.sessionPool().add(scenario.nodes.get("a").open());
      assertThat(context.sessionPool().send("a", QUERY)).isInstanceOf(Answer.Failure.class);
      assertThat(context.sessionPool().send("a", QUERY)).isInstanceOf(Answer.Failure.class);
    });
    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.events(Event.Failed.class))
        .singleElement()
        .satisfies(this::assertNamesHost);
  }

  @Test
  void aHostThatWasReportedBeforeIsNotReportedAgain() {
    scenario.run(context -> {
      context.sessionPool().add(scenario.nodes.get("a").open());
      assertThat(context.sessionPool().send("a", QUERY)).isInstanceOf(Answer.Failure.class);
      context.sessionPool().markLossReported("a");
    });
    assertThat(scenario.events(Event.Failed.class)).isEmpty();
  }

  @Test
  void anInterruptedQueryLosesNoHost() {
    scenario.run(context -> {
      context.sessionPool().add(scenario.nodes.get("a").open());
      Thread.currentThread().interrupt();
      assertThat(context.sessionPool().send("a", QUERY)).isInstanceOf(Answer.Failure.class);
      assertThat(Thread.interrupted()).isTrue();
    });
    assertThat(scenario.events(Event.Failed.class)).isEmpty();
    assertThat(scenario.exit()).isZero();
  }

  private void assertNamesHost(Event.Failed failed) {
    assertThat(failed.host()).isEqualTo("a");
    assertThat(failed.why()).isEqualTo("no keep-alive for 15 seconds");
  }
}
