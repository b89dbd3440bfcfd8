package io.groundwork.controller.command.remove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.command.remove.HostGoneCheck.HostUnreachableGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Report.HostStates;
import io.groundwork.controller.session.HostReachability;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The user declares host c dead. */
@Timeout(20)
class RemoveDeadHostOperationTest {
  private final RunScenario scenario = new RunScenario();
  private HostReachability hostReachability = host -> Optional.empty();

  @BeforeEach
  void setUp() {
    for (String host : List.of("a", "b", "c")) {
      scenario.host(host, "kafka");
    }
    var _ = scenario.component("kafka", "zookeeper");
  }

  @Test
  void aHostThatAcceptsSshConnectionsIsNotDead() {
    hostReachability = host -> Optional.of("10.0.0.3 takes SSH connections");
    HostStates hostStates = run("c");

    Event.Failed failed = scenario.events(Event.Failed.class).get(0);
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(failed.host()).isEqualTo("c");
    assertThat(failed.why()).isEqualTo("10.0.0.3 takes SSH connections");
    assertThat(failed.nextStep()).contains("without --gone", "power it off");
    assertThat(scenario.journal.lines()).isEmpty();
    assertThat(hostStates.unchanged()).containsExactly("a", "b", "c");
  }

  @Test
  void unknownReachabilityStopsTheRemoval() {
    hostReachability =
        host -> {
          throw new SessionException(host.name(), "presence unknown", "no such name", "Mend it.");
        };
    var _ = run("c");

    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.journal.lines()).isEmpty();
  }

  @Test
  void anotherUnreachableHostStopsTheRemoval() {
    scenario.nodes.get("b").unreachable = "no route";
    var _ = run("c");

    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.events(Event.Failed.class)).extracting(Event.Failed::host).contains("b");
    assertThat(scenario.journal.of("c ")).isEmpty();
    assertThat(scenario.journal.of("apply")).isEmpty();
  }

  @Test
  void aLimitIsAnError() {
    scenario.limit = List.of("a");
    assertThatThrownBy(() -> run("c")).isInstanceOf(InvalidInputException.class);
    assertThat(scenario.journal.lines()).isEmpty();
  }

  @Test
  void aHostThatWasDeletedFromTheInventoryTooEarlyMustBePutBack() {
    assertThatThrownBy(() -> run("d"))
        .isInstanceOfSatisfying(
            InvalidInputException.class,
            e -> assertThat(e.nextStep()).contains("put it back", "a, b, c"));
  }

  @Test
  void aHostIsUnreachableOnlyIfNoPortAnswers() {
    Answer late =
        new Answer.Failure(
            "10.77.0.11:9092: no answer within 1500 ms", false, SystemError.NO_ANSWER);
    Answer dead =
        new Answer.Failure("10.77.0.11:9092: No route to host", false, SystemError.NO_ROUTE);

    assertThat(checkUnreachable(late)).isInstanceOf(Verdict.Pass.class);
    assertThat(checkUnreachable(dead)).isInstanceOf(Verdict.Pass.class);
    assertThat(checkUnreachable(new Answer.Text("")))
        .isEqualTo(
            new Verdict.Never("10.77.0.11:9092 accepts connections: the machine is still running"));
    assertThat(
            checkUnreachable(
                new Answer.Failure(
                    "10.77.0.11:9092: connection refused", false, SystemError.REFUSED)))
        .isEqualTo(
            new Verdict.Never(
                "10.77.0.11:9092 refuses connections: a machine is running at this address"));
    for (String unknown : List.of("the name is not known here", "Network is unreachable")) {
      assertThat(checkUnreachable(new Answer.Failure(unknown, false)))
          .isEqualTo(new Verdict.Never("cannot determine whether it answers: " + unknown));
    }
    assertThat(checkUnreachable(new Answer.Failure("node2 cannot be queried", true)))
        .isInstanceOf(Verdict.Never.class);
  }

  /**
   * Checks a host with two ports, of which the first does not answer and the second gives this
   * answer.
   */
  private static Verdict checkUnreachable(Answer second) {
    Host host = PlanContextBuilder.nodes(1).host("node1");
    return new HostUnreachableGate("kafka", "node2", host, new TreeSet<>(List.of(22, 9092)))
        .check((from, query) -> {
          assertThat(from).isEqualTo("node2");
          return query instanceof NodeQuery.Connect to && to.port() == 9092
              ? second
              : new Answer.Failure(
                  "10.77.0.11:22: no answer within 1500 ms", false, SystemError.NO_ANSWER);
        });
  }

  private HostStates run(String host) {
    RemoveOperation.RemoveOptions removeOptions =
        new RemoveOperation.RemoveOptions(host, 1 << 20, false, null, UserConsent.GIVEN);
    return scenario.run(RemoveOperation.ofDeadHost(removeOptions, hostReachability));
  }
}
