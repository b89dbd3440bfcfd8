package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.engine.FakeRacks;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.report.Event;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Restarts the brokers a to f, of which two are in each rack. */
@Timeout(20)
class RackInstallTest {
  private static final Service BROKER = service("broker");
  private final RunScenario scenario = new RunScenario();
  private final FakeRacks racks = new FakeRacks(scenario);

  @BeforeEach
  void setUp() {
    racks.racks.putAll(
        Map.of(
            "a", "rack 1", "b", "rack 1", "c", "rack 2", "d", "rack 2", "e", "rack 3", "f",
            "rack 3"));
    racks.racks.keySet().forEach(host -> scenario.host(host, "broker"));
    List<Gate> gates =
        racks.racks.keySet().stream()
            .<Gate>map(host -> scenario.open("broker", "registered", host))
            .toList();
    scenario.phase(scenario.component("broker", "cluster"), "Start", false, racks, gates, BROKER);
    scenario.differs("broker", BROKER, "restart");
  }

  private List<String> notes() {
    return scenario.events(Event.Note.class).stream().map(Event.Note::text).toList();
  }

  @Test
  void aRackRestartsAtOnceAndTheNextWaitsForAllOfIt() {
    CyclicBarrier both = new CyclicBarrier(2);
    scenario.nodes.values().forEach(node -> node.whileApplying.put(BROKER.id(), () -> meet(both)));

    scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isZero();
    for (String host : List.of("a", "b")) {
      assertThat(scenario.journal.lines())
          .containsSubsequence(
              "gate [a, b] may go",
              host + " apply service broker.service",
              "gate registered of " + host,
              "gate [c, d] may go",
              "d apply service broker.service");
    }
    assertThat(notes()).contains("round 1: a + b", "round 2: c + d", "round 3: e + f");
  }

  @Test
  void aPlanShowsTheRoundsAndWhyARackIsSplit() {
    racks.sharingReplicas.add(Set.of("c", "d"));

    scenario.run(new PlanCommand());

    assertThat(notes())
        .containsSubsequence(
            "restarts in 4 rounds: a + b, c, d, e + f",
            "rack 2: d cannot go together with c: they share replicas");
    assertThat(scenario.journal.of(" apply ")).isEmpty();
  }

  @Test
  void theGroupsAreFormedAgainWhenReplicasMoveDuringTheRun() {
    scenario
        .nodes
        .get("a")
        .whileApplying
        .put(BROKER.id(), () -> racks.sharingReplicas.add(Set.of("e", "f")));

    scenario.run(new InstallCommand());

    assertThat(notes())
        .containsSubsequence(
            "restarts in 3 rounds: a + b, c + d, e + f",
            "round 3: e; rack 3: f cannot go together with e: they share replicas",
            "round 4: f");
  }

  @Test
  void noOtherRackRestartsAfterAFailure() {
    scenario.nodes.get("b").stuck.add(BROKER.id());

    scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of(" apply "))
        .isNotEmpty()
        .allMatch(line -> line.matches("[ab] .*"));
  }

  private static void meet(CyclicBarrier barrier) {
    try {
      barrier.await(10, TimeUnit.SECONDS);
    } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
      throw new AssertionError("the other broker of the rack does not restart", e);
    }
  }
}
