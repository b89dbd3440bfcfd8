package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.Event;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Steps change a cluster, so only install runs them. */
class StepsTest extends InstallScenario {
  private final AtomicInteger attempts = new AtomicInteger();

  private record Election(boolean opensGates, Supplier<Verdict> attempt) implements Step {
    @Override
    public String name() {
      return "election";
    }

    @Override
    public String component() {
      return "keeper";
    }

    @Override
    public Duration timeout() {
      return Duration.ofMinutes(1);
    }

    @Override
    public Verdict run(NodeChanges nodeChanges) {
      return attempt.get();
    }
  }

  /** Adds a step that passes at its second attempt. */
  private void addElection(boolean opensGates) {
    Step step =
        new Election(
            opensGates,
            () ->
                attempts.incrementAndGet() < 2
                    ? new Verdict.NotYet("busy")
                    : new Verdict.Pass("done"));
    List<Phase> phases = scenario.components.get("keeper").phases;
    phases.set(2, phases.get(2).withSteps(List.of(step)));
    scenario.differs("keeper", KEEPER, "running");
  }

  @Test
  void installRepeatsAStepBetweenTheReadingGatesAndThoseThatWrite() {
    addElection(false);
    scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isZero();
    assertThat(attempts).hasValue(2);
    assertThat(scenario.events(Event.GateChecked.class))
        .extracting(Event.GateChecked::gate)
        .containsSubsequence("quorum", "election", "round trip");
  }

  @Test
  void aClosedGateKeepsAStepFromRunning() {
    addElection(false);
    quorum.set(new Verdict.Never("none"));
    scenario.run(new InstallCommand());

    assertThat(attempts).hasValue(0);
  }

  @Test
  void aStepThatOpensGatesDoesNotWaitForThem() {
    addElection(true);
    quorum.set(new Verdict.Never("none"));
    scenario.run(new InstallCommand());

    assertThat(attempts).hasValue(2);
  }

  @Test
  void planAndVerifyRunNoStep() {
    addElection(true);
    scenario.run(new PlanCommand());
    scenario.run(new VerifyCommand());

    assertThat(scenario.journal.of("round trip")).hasSize(1);
    assertThat(attempts).hasValue(0);
  }

  /** A mark on a query that changes a cluster would let it pass the types. */
  @Test
  void noQueryThatIsNamedAfterAChangeIsMarkedAsHarmless() {
    assertThat(queries(NodeQuery.class))
        .filteredOn(query ->
            NodeQuery.ReadOnly.class.isAssignableFrom(query)
                || NodeQuery.Trial.class.isAssignableFrom(query))
        // It deletes only the temporary file that the same backup has written.
        .filteredOn(query -> query != EtcdQuery.DeleteSnapshot.class)
        .extracting(Class::getSimpleName)
        .contains("Layout", "RoundTrip")
        .noneMatch(name ->
            name.matches(
                "(Add|Remove|Change|Delete|Elect|Return|Reload)[A-Z].*|Reassign|Throttle"));
  }

  private static Stream<Class<?>> queries(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(StepsTest::queries)
        : Stream.of(type);
  }
}
