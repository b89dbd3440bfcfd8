package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report.HostStates;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Covers hosts that are lost before the first change. Hosts a and b are one cluster, c is
 * independent.
 */
@Timeout(20)
class HostLostBeforeChangesTest {
  private static final File KEEPER = RunScenario.file("/keeper");
  private static final File SHARE = RunScenario.file("/share");
  private final RunScenario scenario = new RunScenario();
  private FakeComponent keeper;

  @BeforeEach
  void setUp() {
    scenario.host("a", "keeper");
    scenario.host("b", "keeper");
    scenario.host("c", "share");
    keeper = scenario.component("keeper", "keepers");
    scenario.phase(keeper, "Configure", KEEPER);
    FakeComponent share = scenario.component("share", null);
    scenario.phase(share, "Configure", SHARE);
    scenario.differs("keeper", KEEPER, "content");
    scenario.differs("share", SHARE, "content");
  }

  @Test
  void installContinuesWithHostsOfOtherClusters() {
    scenario.nodes.get("b").lossOnObserve = "no answer within 300 s";

    HostStates hostStates = scenario.run(new InstallCommand());

    assertThat(hostStates.complete()).containsExactly("c");
    assertThat(hostStates.unchanged()).containsExactly("a");
    assertThat(hostStates.unreachable()).containsExactly("b");
    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.journal.of("apply")).containsExactly("c apply " + SHARE.id());
    assertThat(scenario.events(Event.Failed.class))
        .singleElement()
        .satisfies(failed -> assertThat(failed.host()).isEqualTo("b"));
  }

  @Test
  void aClusterThatAllowsItChangesWithoutAnUnreachableMember() {
    keeper.changeBlockedBy = null;
    scenario.nodes.get("b").unreachable = "connection refused";

    HostStates hostStates = scenario.run(new InstallCommand());

    assertThat(hostStates.complete()).containsExactly("a", "c");
    assertThat(hostStates.unreachable()).containsExactly("b");
    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.events(Event.Note.class))
        .anySatisfy(note -> assertThat(note.text()).contains("change without it"));
  }

  @Test
  void theReasonIsReportedIfAClusterDoesNotAllowIt() {
    scenario.nodes.get("b").unreachable = "connection refused";

    assertThat(scenario.run(new InstallCommand()).unchanged()).containsExactly("a");
    assertThat(scenario.events(Event.Note.class))
        .extracting(Event.Note::text)
        .containsExactly(
            "left unchanged: no connection to b, a member of its cluster; all must take part");
  }

  @Test
  void aRestartThatTheClusterCannotDoWithoutIsRefusedBeforeAnyChange() {
    keeper.changeBlockedBy = null;
    Gate gate =
        scenario.gate(
            "keeper", "may go", "a", false, new AtomicReference<>(new Verdict.Never("no quorum")));
    RollingRestartPolicy policy =
        new RollingRestartPolicy() {
          @Override
          public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
            return hosts;
          }

          @Override
          public List<Gate> stopGates(String host) {
            return List.of(gate);
          }
        };
    Service service = RunScenario.service("keeper");
    scenario.phase(keeper, "Start", false, policy, List.of(), service);
    scenario.nodes.get("a").differs(service, "restart");
    scenario.nodes.get("b").unreachable = "connection refused";

    scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.journal.of("apply")).isEmpty();
    assertThat(scenario.events(Event.Finding.class))
        .filteredOn(finding -> finding.level() == Event.Level.ERROR)
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.host()).isEqualTo("a");
          assertThat(finding.seen()).contains("keeper.service", "without b");
          assertThat(finding.why()).isEqualTo("no quorum");
        });
  }

  @Test
  void losingItsConnectionLaterHasNoEffect() {
    FakeSession lost = scenario.nodes.get("b");
    lost.lossOnObserve = "the agent's output is damaged";
    scenario.nodes.get("c").whileApplying.put(SHARE.id(), () -> lost.lose("cut"));

    assertThat(scenario.run(new InstallCommand()).complete()).containsExactly("c");
    assertThat(scenario.events(Event.Failed.class)).hasSize(1);
  }

  @Test
  void planCoversTheOthersWhenSeveralHostsAreLost() {
    scenario.nodes.get("a").lossOnObserve = "no answer within 300 s";
    scenario.nodes.get("b").lossOnObserve = "no answer within 300 s";

    HostStates hostStates = scenario.run(new PlanCommand());

    assertThat(hostStates.unreachable()).containsExactly("a", "b");
    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(scenario.events(Event.ResourceDone.class))
        .extracting(Event.ResourceDone::host)
        .containsExactly("c");
    assertThat(scenario.journal.of("c observe")).hasSize(2);
  }
}
