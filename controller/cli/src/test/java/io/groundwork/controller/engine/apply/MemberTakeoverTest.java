package io.groundwork.controller.engine.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.report.Event;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Takes over the services 'store' and 'server', which needs it, on the hosts a and b. */
@Timeout(20)
class MemberTakeoverTest {
  private static final HandBack HAND_BACK = new HandBack("server.service");

  private final RunScenario scenario = new RunScenario();
  private final AtomicReference<Verdict> serverOnA =
      new AtomicReference<>(new Verdict.Pass("serves"));

  @BeforeEach
  void setUp() {
    List.of("a", "b").forEach(host -> scenario.host(host, "store", "server"));
    add("store", new AtomicReference<>(new Verdict.Pass("serves")));
    add("server", serverOnA);
  }

  private void add(String name, AtomicReference<Verdict> onA) {
    FakeComponent component = scenario.component(name, "cluster");
    Service service = RunScenario.service(name, "/etc/" + name);
    File file = RunScenario.file("/etc/" + name);
    Takeover takeover =
        new Takeover(
            new TakeoverTarget(service.unit(), TakeoverTarget.Role.BROKER, List.of()),
            name,
            List.of(),
            List.of(file.path()),
            "/var/log/" + name);
    Takeover.Confirmed confirmed = new Takeover.Confirmed(service.unit());
    Phase configure = scenario.phase(component, "Configure", takeover, file);
    component.phases.set(
        0, new Phase(name, "Configure", configure.resourcesByHost()).waitingForRestart());
    scenario.phase(
        component,
        "Start",
        false,
        (hosts, nodeQueries) -> hosts,
        List.of(
            scenario.gate(name, name + " serves", "a", false, onA),
            scenario.open(name, name + " quorum", null)),
        service,
        confirmed);
    for (FakeSession node : scenario.nodes.values()) {
      node.differs(takeover, "place", "the data in /tmp/" + name, "moved to /var/lib/" + name);
      node.differs(file, "present");
      node.differs(service, "restart");
      node.differs(confirmed, "confirmed");
      node.differs(new HandBack(service.unit()), "running");
    }
  }

  private List<String> notes() {
    return scenario.events(Event.Note.class).stream()
        .map(note -> note.host() + " " + note.text())
        .toList();
  }

  @Test
  void membersAreTakenOverOneAtATimeAndTheServiceThatNeedsTheOtherFirst() {
    scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.of("take-over"))
        .containsExactly(
            "a apply take-over by server.service",
            "a apply end of the take-over by server.service",
            "b apply take-over by server.service",
            "b apply end of the take-over by server.service",
            "a apply take-over by store.service",
            "a apply end of the take-over by store.service",
            "b apply take-over by store.service",
            "b apply end of the take-over by store.service");
    assertThat(scenario.journal.lines())
        .containsSubsequence(
            "gate server quorum",
            "a apply take-over by server.service",
            "gate server quorum",
            "b apply take-over by server.service");
    assertThat(notes())
        .contains(
            "a take-over by store.service: the data in /tmp/store will be moved to /var/lib/store");
  }

  @Test
  void theFormerProcessIsStartedAgainIfOursDoesNotPassItsGates() {
    serverOnA.set(new Verdict.Never("it has ended"));
    scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of("apply"))
        .containsExactly(
            "a apply take-over by server.service",
            "a apply file /etc/server",
            "a apply service server.service",
            "a apply hand-back of server.service");
    assertThat(notes())
        .contains(
            "a server.service has not taken over; the member is left to the former installation");
  }

  @Test
  void aFormerProcessThatRunsAgainIsWhyOursFailsWhateverItsLogSays() {
    TakeoverTarget target =
        new TakeoverTarget("server.service", TakeoverTarget.Role.BROKER, List.of());
    FormerMember member =
        new FormerMember(
            target,
            FormerMember.Stage.BEGUN,
            "3.9.2",
            Map.of(),
            List.of(),
            FormerProcessBuilder.kafka("3.9.2", "").pid(935).build());
    scenario.components.get("server").takeovers.add(target);
    FakeSession node = scenario.nodes.get("a");
    node.afterApplying.put("file /etc/server", each -> each.facts.former(member));
    node.stuck.add("service server.service");
    String log = "java.nio.file.AccessDeniedException: /data/.lock";
    node.symptoms.put(
        "server.service", new Symptoms(false, "server.service failed", log, List.of()));

    scenario.run(new InstallCommand());

    assertThat(scenario.events(Event.ResourceDone.class))
        .filteredOn(done -> done.reason() != null)
        .singleElement()
        .satisfies(done -> assertThat(done.reason().cause()).isEqualTo("former-process"));
    assertThat(notes())
        .contains(
            "a the former process runs again, as process 935, started by a login or a script");
  }

  @Test
  void theFormerProcessIsStartedAgainIfAResourceFails() {
    scenario.nodes.get("a").stuck.add("file /etc/server");
    scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.journal.of("apply"))
        .endsWith("a apply file /etc/server", "a apply hand-back of server.service");
  }

  @Test
  void soItIsAfterCtrlCBetweenTheStopAndTheStart() {
    scenario
        .nodes
        .get("a")
        .afterApplying
        .put(
            "take-over by server.service",
            node -> scenario.cancellation.cancel(Cancellation.CancelReason.INTERRUPTED));
    scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isEqualTo(130);
    assertThat(scenario.journal.of("apply"))
        .containsExactly(
            "a apply take-over by server.service", "a apply hand-back of server.service");
  }

  @Test
  void aFailedHandBackSaysThatTheMemberIsDown() {
    scenario.nodes.get("a").stuck.addAll(Set.of("file /etc/server", HAND_BACK.id()));
    scenario.run(new InstallCommand());
    assertThat(notes())
        .anyMatch(note -> note.startsWith("a the take-over by server.service is incomplete"));
  }

  @Test
  void aMemberThatAKilledRunHasStoppedComesFirstWithoutWaitingForTheQuorum() {
    scenario.nodes.get("b").differs(RunScenario.service("server"), "running");
    scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.lines())
        .containsSubsequence(
            "b apply end of the take-over by server.service",
            "gate server quorum",
            "a apply take-over by server.service");
  }
}
