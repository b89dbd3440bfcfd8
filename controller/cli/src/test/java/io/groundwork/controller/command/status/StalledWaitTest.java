package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Result;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.StallCause.Effect;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.ScriptedGate;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gate of the brokers stays closed for two minutes, although all units are active. */
class StalledWaitTest {
  private final RunScenario scenario = new RunScenario(Kafka4Install.complete());
  private List<StallCause> causes = List.of();
  private boolean isAdvancing;
  private boolean isRefusedWrite;
  private boolean needsItsSuspect;
  private boolean waitsForReplicas;
  private Consumer<NodeQueries> atEachPoll = nodeQueries -> {};

  private final Gate gate =
      new Gate() {
        @Override
        public String name() {
          return "in sync";
        }

        @Override
        public String component() {
          return "kafka";
        }

        @Override
        public Duration timeout() {
          return Duration.ofMinutes(2);
        }

        @Override
        public Suspect suspect() {
          return new Suspect("node2", "kafka.service", 9092, "");
        }

        @Override
        public List<StallCause> stallCauses(NodeQueries nodeQueries) {
          return causes;
        }

        @Override
        public List<Suspect> neededServices() {
          return needsItsSuspect ? suspects() : List.of();
        }

        @Override
        public boolean extendsOnProgress() {
          return waitsForReplicas;
        }

        @Override
        public boolean isAdvancing() {
          return isAdvancing;
        }

        @Override
        public Verdict check(NodeQueries nodeQueries) {
          atEachPoll.accept(nodeQueries);
          return isRefusedWrite ? new Verdict.Never("refused") : new Verdict.NotYet("behind");
        }

        @Override
        public boolean writes() {
          return isRefusedWrite;
        }
      };

  private Event.GateChecked await(String log) {
    scenario
        .nodes
        .get("node2")
        .symptoms
        .put("kafka.service", new Symptoms(true, "", log, List.of()));
    scenario.run(context -> {
      var _ = new ClusterReader(context).read(Access.STATUS);
      assertThat(new GateRunner(context).findClosedGates(List.of(gate))).hasSize(1);
    });
    return scenario.events(Event.GateChecked.class).get(0);
  }

  private void gateKnows(Effect effect) {
    causes =
        List.of(
            StallCause.of(
                effect, "node2", "own", "its own cause", Advice.of(AdviceStep.again()), ""));
  }

  private List<String> warnings() {
    return scenario.events(Event.Finding.class).stream()
        .map(each -> each.host() + " " + each.why() + " " + each.action())
        .toList();
  }

  @Test
  void aGateWithoutAServiceGivesUpSoonWhenAnotherHasClosedForGood() {
    Gate refused = new ScriptedGate(Duration.ofMinutes(10), () -> new Verdict.Never("no pods"));
    Gate dependent =
        new ScriptedGate(
            Duration.ofMinutes(10),
            () -> {
              // The simulated time must not run ahead of the other gate's thread.
              while (scenario.events(Event.GateChecked.class).isEmpty()) {
                Thread.onSpinWait();
              }
              return new Verdict.NotYet("no address");
            });

    scenario.run(context ->
        assertThat(new GateRunner(context).findClosedGates(List.of(refused, dependent)))
            .hasSize(2));

    assertThat(scenario.events(Event.GateChecked.class).get(1).millis())
        .isBetween(20_000L, 22_000L);
  }

  @Test
  void aBlockingCauseEndsTheWaitWithinAMinute() {
    gateKnows(Effect.BLOCKS);

    Event.GateChecked end = await("");

    assertThat(end.millis()).isLessThan(60_000);
    assertThat(end.reason().cause()).isEqualTo("own");
    assertThat(end.advice()).isEqualTo(causes.get(0).advice());
  }

  @ParameterizedTest
  @CsvSource({"DELAYS, true, 1", "UNCERTAIN, true, 0", "UNCERTAIN, false, 1"})
  void aCauseIsToldOnceAndAGuessOnlyWithoutProgress(Effect effect, boolean advances, int told) {
    gateKnows(effect);
    isAdvancing = advances;

    assertThat(await("").millis()).isEqualTo(120_000);
    assertThat(warnings()).hasSize(told);
  }

  @ParameterizedTest
  @CsvSource({
    "9092, SILENT, frozen, restart --only kafka --limit node3",
    "9093, SILENT, frozen, restart --only kafka-controller --limit node3",
    "9092, LARGE_PACKETS_LOST, mtu, Compare the MTU"
  })
  void aMemberThatDoesNotAnswerComesBeforeAGuess(
      int port, Outcome outcome, String cause, String next) {
    gateKnows(Effect.UNCERTAIN);
    for (FakeSession node : scenario.nodes.values()) {
      node.ports =
          target ->
              target.address().equals("10.77.0.13") && target.port() == port
                  ? new Result(outcome, "")
                  : Result.ANSWERED;
    }

    assertThat(await("").reason().cause()).isEqualTo(cause);
    assertThat(warnings()).singleElement().asString().startsWith("node3").contains(next);
  }

  @Test
  void aHostThatIsLostDuringTheWaitEndsIt() {
    atEachPoll =
        nodeQueries -> {
          scenario.nodes.get("node2").lose("no power");
          assertThat(
                  nodeQueries.ask("node2", new NodeQuery.DiskUsage(List.of("/"), 1)).isAnswered())
              .isFalse();
        };

    Event.GateChecked end = await("");

    assertThat(end.reason().explanation()).contains("no power");
    assertThat(end.millis()).isLessThan(15_000);
  }

  @ParameterizedTest
  @CsvSource({
    "inactive, dead, 30, never",
    "inactive, dead, 5, not-yet",
    "inactive, dead, , not-yet",
    "activating, auto-restart, 1, never"
  })
  void aNeededServiceEndsTheWaitOnlyIfItStaysDown(
      String active, String sub, Long seconds, String verdict) {
    needsItsSuspect = true;
    scenario.nodes.get("node2").answers = query -> FakeAnswers.stopped(active, sub, seconds);

    assertThat(await("ERROR no licence").verdict()).isEqualTo(verdict);
  }

  @Test
  void aUnitThatAHandBackHasRemovedDoesNotEndTheWait() {
    needsItsSuspect = true;
    scenario.nodes.get("node2").answers =
        query -> new HostAnswer.UnitActivity(false, "inactive", "dead", 0, 60L, null, "");

    assertThat(await("").verdict()).isEqualTo("not-yet");
  }

  @Test
  void aNeededMemberThatStaysFrozenEndsTheWait() {
    needsItsSuspect = true;
    for (FakeSession node : scenario.nodes.values()) {
      node.ports =
          target ->
              target.address().equals("10.77.0.12")
                  ? new Result(Outcome.SILENT, "")
                  : Result.ANSWERED;
    }

    Event.GateChecked end = await("");

    assertThat(end.reason().cause()).isEqualTo("frozen");
    assertThat(end.millis()).isBetween(100_000L, 110_000L);
  }

  @ParameterizedTest
  @CsvSource({"false, 40000, 60000", "true, 120000, 130000"})
  void besideAFailedGateOnlyReplicasThatAdvanceAreAwaited(boolean advances, long least, long most) {
    waitsForReplicas = true;
    isAdvancing = advances;
    FailedGate failed =
        new FailedGate("registered", "kafka", Duration.ZERO, new CompletableFuture<>());
    atEachPoll =
        nodeQueries -> assertThat(failed.diagnosed()).succeedsWithin(Duration.ofMinutes(1));

    scenario.run(context -> {
      var _ = new ClusterReader(context).read(Access.STATUS);
      assertThat(new GateRunner(context).findClosedGates(List.of(failed, gate))).hasSize(2);
    });

    assertThat(scenario.events(Event.GateChecked.class))
        .filteredOn(each -> each.gate().equals(gate.name()))
        .singleElement()
        .satisfies(end -> assertThat(end.millis()).isBetween(least, most));
  }

  private record FailedGate(
      String name, String component, Duration timeout, CompletableFuture<Boolean> diagnosed)
      implements Gate {
    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return new Verdict.NotYet("not registered");
    }

    @Override
    public List<StallCause> stallCauses(NodeQueries nodeQueries) {
      diagnosed.complete(true);
      return List.of();
    }
  }

  @Test
  void aKnownErrorInTheLogIsToldDuringTheWait() {
    await("java.io.IOException: Too many open files");

    assertThat(warnings()).singleElement().asString().startsWith("node2").contains("files");
  }

  @Test
  void aRefusedWriteQuotesNoUnrelatedErrorOfAHealthyService() {
    isRefusedWrite = true;
    assertThat(await("[2026-01-02 20:00:00,000] ERROR Something else has failed").reason())
        .isNull();
  }
}
