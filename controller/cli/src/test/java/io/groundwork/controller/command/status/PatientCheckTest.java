package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.OneController;
import io.groundwork.controller.engine.FakeTicker;
import io.groundwork.controller.fixture.Kafka4Install;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatientCheckTest {
  private record ClockGate(String name, String component) implements Gate {
    @Override
    public Verdict check(NodeQueries queries) {
      return Verdict.of(
          queries.ask("node1", new NodeQuery.Clock(1)),
          time -> time.value() > 0 ? new Verdict.Pass("set") : new Verdict.NotYet("unset"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, false, 3, ''",
    "9, 1, false, 3, late",
    "9, 1, true, 1, late",
    "0, 0, false, 1, unset"
  })
  void onlyAnUnexplainedSilenceIsAskedAgain(
      int silences, long time, boolean isExplained, int questions, String why) {
    AtomicInteger asked = new AtomicInteger();
    NodeQueries busy =
        (host, query) ->
            asked.incrementAndGet() <= silences
                ? new Answer.Failure("late", false)
                : new Answer.Numeric(time);

    assertThat(
            PatientCheck.of(
                    new ClockGate("clock", "kafka"), busy, () -> isExplained, new FakeTicker())
                .verdict()
                .why())
        .isEqualTo(why);
    assertThat(asked).hasValue(questions);
  }

  @ParameterizedTest
  @CsvSource({"1, false, true", "1, true, false", "0, false, false"})
  void aQuestionThatRunsOutOfTimeLeavesAGateUnknown(
      int millis, boolean isExplained, boolean isUnknown) {
    FakeTicker ticker = new FakeTicker();
    NodeQueries silent =
        (host, query) -> {
          ticker.wait(Duration.ofMillis(millis));
          return new Answer.Failure("no answer", false);
        };

    assertThat(
            PatientCheck.of(new ClockGate("clock", "kafka"), silent, () -> isExplained, ticker)
                .isUnknown())
        .isEqualTo(isUnknown);
  }

  @ParameterizedTest
  @CsvSource({"2, false, true, false", "9, false, false, true", "9, true, false, false"})
  void aControllerThatIsNotNamedInTimeIsNoFaultUnlessAMemberIsAway(
      int silences, boolean isExplained, boolean passes, boolean isUnknown) {
    AtomicInteger asked = new AtomicInteger();
    NodeQueries busy =
        (_, _) ->
            new ClusterAnswer.Registry(Map.of(), asked.incrementAndGet() <= silences ? null : 3000);
    Gate gate = new OneController(Brokers.of(Kafka4Install.complete().planContext()).orElseThrow());

    PatientCheck.Result result = PatientCheck.of(gate, busy, () -> isExplained, new FakeTicker());

    assertThat(result.verdict() instanceof Verdict.Pass).isEqualTo(passes);
    assertThat(result.isUnknown()).isEqualTo(isUnknown);
  }
}
