package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StatusWatchTest {
  private static final Duration REFRESH = Duration.ofMillis(20);
  private static final Answer TIME = new Answer.Numeric(0);

  private final RunScenario scenario = new RunScenario();
  private final List<String> logins = new CopyOnWriteArrayList<>();
  private volatile CompletableFuture<Answer> answerOfB = CompletableFuture.completedFuture(TIME);

  StatusWatchTest() {
    scenario.host("a").answers = query -> TIME;
    scenario.host("b").answers = query -> answerOfB.join();
  }

  private static void askAll(RunContext context) {
    for (String host : new ClusterReader(context).read(Access.STATUS).facts().keySet()) {
      assertThat(context.sessionPool().ask(host, new NodeQuery.Clock(1000)).isAnswered()).isTrue();
      context.hostOutcomes().markComplete(host);
    }
  }

  private Report.HostStates read(StatusWatch watch) {
    return scenario.run(run ->
        watch.run(
            run.withConnector(host -> {
              logins.add(host.name());
              return run.runInputs().connector().open(host);
            })));
  }

  @Test
  void readingsShareOneLoginUntilTheInventoryGetsAnotherHost() {
    try (var watch = new StatusWatch(StatusWatchTest::askAll, REFRESH, Duration.ofMinutes(1))) {
      read(watch);
      assertThat(read(watch).complete()).containsExactly("a", "b");
      assertThat(logins).containsExactlyInAnyOrder("a", "b");

      scenario.host("c").answers = query -> TIME;
      assertThat(read(watch).complete()).containsExactly("a", "b", "c");
    }
  }

  @Test
  void aSilentHostIsShownAsSuchAndDoesNotHoldTheReading() {
    answerOfB = new CompletableFuture<>();
    try (var watch = new StatusWatch(StatusWatchTest::askAll, REFRESH, Duration.ofSeconds(2))) {
      var hosts = read(watch);

      assertThat(hosts.complete()).containsExactly("a");
      assertThat(hosts.unreachable()).containsExactly("b");
      assertThat(scenario.events(Event.Failed.class))
          .extracting(Event.Failed::what)
          .containsExactly("does not answer");
    } finally {
      answerOfB.complete(TIME);
    }
  }
}
