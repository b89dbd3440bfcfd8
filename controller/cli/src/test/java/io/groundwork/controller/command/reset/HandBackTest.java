package io.groundwork.controller.command.reset;

import static io.groundwork.controller.engine.RunScenario.archive;
import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ClusterFilesDeleted;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.resource.User;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.takeover.DataEntries.Content;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.FormerMember.Stage;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Resets an adopted cluster of keepers and brokers on the hosts a and b. */
@Timeout(20)
class HandBackTest {
  private static final List<String> COMPONENTS = List.of("keeper", "broker");

  private final RunScenario scenario = new RunScenario();
  private final AtomicReference<Verdict> mayStop = new AtomicReference<>(new Verdict.Pass("yes"));

  @BeforeEach
  void setUp() {
    host("a");
    host("b");
    for (String name : COMPONENTS) {
      install(name);
      for (FakeSession node : scenario.nodes.values()) {
        node.facts.file(ServiceStartRecord.path(name + ".service"), "[Service]");
        node.differs(new HandBack(name + ".service"), "restart");
        is(node, name, Stage.TAKEN_OVER);
      }
    }
  }

  private FakeSession host(String name) {
    FakeSession node = scenario.host(name, "keeper", "broker");
    node.facts.directory(ServiceStartRecord.FOLDER);
    node.answers = query -> new FormerMembers(node.facts.build().former());
    return node;
  }

  private void install(String name) {
    FakeComponent component = scenario.component(name, "cluster");
    String data = "/data/" + name;
    component.takeovers.add(
        new TakeoverTarget(name + ".service", TakeoverTarget.Role.BROKER, List.of(data)));
    scenario.phase(
        component,
        "Prepare",
        new User(name, name, "/var/lib/" + name, List.of(data)),
        new Directory(data, name, name, "0750", true),
        archive("/opt/" + name + "/1"));
    scenario.phase(component, "Start", false, leaderIsA(name), List.of(), service(name));
    List.of(
            new ServiceDisabled(name + ".service"),
            new User.Reverted(name, "", List.of()),
            new Directory.Reverted(data, true),
            new ClusterFilesDeleted(data, Content.DATA),
            new Archive.Reverted("/opt/" + name + "/1"))
        .forEach(resource -> scenario.differs(name, resource, "present"));
  }

  private RollingRestartPolicy leaderIsA(String component) {
    return new RollingRestartPolicy() {
      @Override
      public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
        return List.of("b", "a");
      }

      @Override
      public List<Gate> stopGates(String host) {
        return List.of(scenario.gate(component, "may stop", host, false, mayStop));
      }
    };
  }

  private static void is(FakeSession node, String component, Stage stage) {
    node.facts.former(
        component + ".service",
        stage,
        FormerProcessBuilder.kafka("1", "log.dirs=/data/" + component).build());
  }

  private void handedBack(String host, String component) {
    FakeSession node = scenario.nodes.get(host);
    node.facts.wipe(ServiceStartRecord.path(component + ".service"));
    node.drift.remove(new HandBack(component + ".service").id());
    is(node, component, Stage.FOUND);
  }

  private void reset() {
    scenario.run(new ResetOperation(true, null, true, UserConsent.GIVEN));
  }

  private List<String> changed() {
    return scenario.events(Event.ResourceDone.class).stream()
        .filter(done -> done.outcome() == Event.Outcome.CHANGED)
        .map(done -> done.host() + " " + done.resource())
        .toList();
  }

  private void assertRefused(String why) {
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(changed()).isEmpty();
    assertThat(scenario.events(Event.Failed.class))
        .singleElement()
        .satisfies(failed -> assertThat(failed.why()).contains(why));
  }

  @Test
  void membersGoBackOneAtATimeAndThenOnlyOurProgramsAreRemoved() {
    reset();

    assertThat(scenario.exit()).isZero();
    assertThat(changed())
        .startsWith(
            "b hand-back of keeper.service",
            "a hand-back of keeper.service",
            "b hand-back of broker.service",
            "a hand-back of broker.service");
    assertThat(changed().subList(4, changed().size()))
        .hasSize(4)
        .allMatch(line -> line.contains("/opt/"));
  }

  @Test
  void aMemberThatNothingWillStartAtBootIsNamed() {
    String id = new HandBack("broker.service").id();
    scenario
        .nodes
        .get("a")
        .drift
        .put(
            id,
            new Drift.Collector()
                .compare("restart", "a", "b")
                .compare(HandBack.BOOT, "a", "b")
                .drift());

    reset();

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.events(Event.Finding.class))
        .filteredOn(finding -> finding.level() == Event.Level.WARNING)
        .extracting(finding -> finding.host() + " " + finding.seen())
        .containsExactly("a nothing is known to start the former broker at boot");
  }

  @Test
  void aClosedGateKeepsTheMemberAndOurPrograms() {
    mayStop.set(new Verdict.Never("no quorum"));

    reset();

    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(changed()).isEmpty();
  }

  @Test
  void aDryRunShowsTheHandBack() {
    scenario.exit = new ExitCodes(2);
    scenario.run(new ResetOperation(false, null, true, UserConsent.GIVEN));

    assertThat(scenario.exit()).isEqualTo(2);
    assertThat(scenario.journal.of("apply")).isEmpty();
    assertThat(scenario.events(Event.ResourceDone.class))
        .anyMatch(done -> done.resource().equals("hand-back of broker.service"));
  }

  @Test
  void anInterruptedHandBackIsCompleted() {
    handedBack("a", "keeper");
    handedBack("b", "keeper");
    is(scenario.nodes.get("a"), "broker", Stage.HANDING_BACK);
    scenario.nodes.get("a").differs(new HandBack("broker.service"), "running");

    reset();

    assertThat(changed())
        .startsWith("a hand-back of broker.service", "b hand-back of broker.service");
  }

  @Test
  void aSecondResetLeavesTheFormerServicesAlone() {
    COMPONENTS.forEach(name -> List.of("a", "b").forEach(host -> handedBack(host, name)));

    reset();

    assertThat(scenario.exit()).isZero();
    assertThat(changed()).allMatch(line -> line.contains("/opt/"));
  }

  @Test
  void anUpgradeRefusesTheHandBackOfAllComponents() {
    scenario.components.get("broker").changeSinceTakeover = "it has been upgraded";

    reset();

    assertRefused("the former installation can no longer run broker: it has been upgraded");
  }

  @Test
  void aMemberThatWasAddedLaterIsNotStopped() {
    host("b").facts.file(ServiceStartRecord.path("broker.service"), "[Service]");

    reset();

    assertRefused("broker was added, rebuilt or deleted here");
  }

  @Test
  void aPartIsNotHandedBack() {
    scenario.only = List.of("broker");

    reset();

    assertRefused("only as a whole");
  }

  @Test
  void anUpgradedClusterCanBeStoppedInstead() {
    scenario.components.get("broker").changeSinceTakeover = "it has been upgraded";

    scenario.run(new ResetOperation(true, null, false, UserConsent.GIVEN));

    assertThat(changed())
        .contains("a stopped broker.service")
        .noneMatch(line -> line.matches(".*(hand-back|/data/|no user).*"));
  }

  @Test
  void deletingDataDeletesOnlyTheClustersFiles() {
    scenario.run(new ResetOperation(true, "test", true, UserConsent.GIVEN));

    assertThat(changed())
        .containsSubsequence("a stopped broker.service", "a no data in /data/broker")
        .noneMatch(line -> line.matches(".*(hand-back|no directory /data|no user).*"));
  }

  @Test
  void anInventoryThatNoLongerSaysAdoptedDeletesNothing() {
    scenario.components.values().forEach(component -> component.takeovers.clear());
    host("b").facts.directory(FormerMember.RECORDS, "broker.service");

    scenario.run(new ResetOperation(true, "test", true, UserConsent.GIVEN));

    assertRefused("broker was taken over here");
  }

  @Test
  void theDataOfAFormerProcessAreNotDeleted() {
    handedBack("b", "keeper");

    scenario.run(new ResetOperation(true, "test", true, UserConsent.GIVEN));

    assertRefused("the former installation runs keeper here");
  }
}
