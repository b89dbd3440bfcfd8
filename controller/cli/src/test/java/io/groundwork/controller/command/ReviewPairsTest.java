package io.groundwork.controller.command;

import static io.groundwork.agent.takeover.FormerMember.Stage.FOUND;
import static io.groundwork.agent.takeover.FormerMember.Stage.TAKEN_OVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.controller.command.execution.CommandNames;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.shared.installed.FormerSystem;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.component.shared.installed.ReinstallRecord;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.ReviewCheck;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every command that changes something against one refused situation for every check: with the
 * last inventory and an older one, and with and without an --only that leaves the situation's
 * component out. The switches here and in {@link ReviewScenario} do not compile without a row for
 * each, and {@link ExpectedRefusals} has the results.
 */
@Timeout(30)
class ReviewPairsTest {
  private static final Set<String> CHANGING =
      Set.of(
          "install",
          "restart",
          "start",
          "stop",
          "reboot",
          "reinstall",
          "rebalance",
          "remove",
          "failover",
          "restore",
          "rebuild",
          "recover",
          "reset");
  private static final Set<String> CHANGING_NO_CLUSTER =
      Set.of(
          "plan",
          "check",
          "verify",
          "status",
          "logs",
          "exec",
          "kafka",
          "console",
          "validate",
          "bundle",
          "manifests",
          "metrics",
          "client",
          "requests",
          "facts",
          "kubeconfig",
          "backup",
          "report",
          "history",
          "init",
          "adopt",
          "explain",
          "schema",
          "completion",
          "manual",
          "lab",
          "demo");

  /** These reject --only, reboot and rebuild already in their command lines. */
  private static final Set<ChangingCommand> WITHOUT_ONLY =
      EnumSet.of(
          ChangingCommand.REBOOT,
          ChangingCommand.REINSTALL,
          ChangingCommand.RESTORE,
          ChangingCommand.RESTORE_ETCD,
          ChangingCommand.REMOVE_MIRROR,
          ChangingCommand.FAILOVER,
          ChangingCommand.REMOVE_HOST,
          ChangingCommand.REMOVE_DEAD_HOST,
          ChangingCommand.REBUILD,
          ChangingCommand.RECOVER);

  private static final Finding REFUSED =
      new Finding(null, Check.of("situation", ""), Level.ERROR, "it is refused", "", "", false);

  private final ReviewScenario hosts = new ReviewScenario();

  /** Creates the situation that a check refuses, and returns words of that refusal. */
  private String arrange(ChangingCommand command, ReviewCheck check) {
    FakeComponent keeper = hosts.keeper;
    return switch (check) {
      case MACHINE ->
          after(
              () -> hosts.run.edits.put("/hosts/a/address", "10.9.9.9"),
              "not an address of this machine");
      case CLUSTER ->
          after(
              () -> hosts.record("prod", Map.of("keeper.directories", List.of("/prod"))),
              "belongs to the cluster prod");
      case INSTALLED ->
          after(() -> hosts.recordRoles("a", "kafka-connect"), "which the inventory lacks");
      case TAKEOVER_BEGUN ->
          after(() -> hosts.adopt(FOUND, FOUND, FOUND), "have not been taken over yet");
      case TAKEOVER_FINISHED ->
          after(() -> hosts.adopt(TAKEN_OVER, FOUND, FOUND), "have not been taken over yet");
      case REINSTALL_PENDING ->
          after(
              () -> interruptReinstall(command == ChangingCommand.REBUILD ? "c" : "a"),
              "reinstall-pending");
      case FORMER_MEMBERS ->
          after(
              () -> {
                hosts.adopt();
                hosts.node("a").facts.directory(ReviewScenario.DATA, "snapshot");
              },
              "no process of keeper runs here");
      case REQUIREMENTS -> refusedIn(keeper.findings);
      case QUORUM -> throw new AssertionError("needs real members: see AbsentQuorumTest");
      case EDITS -> refusedIn(keeper.editFindings);
      case MEMBERS -> refusedIn(keeper.memberFindings);
      case STAGES -> after(this::addStage, "takes several steps");
      case REMOVAL -> after(() -> keeper.revertBlockedBy.put("c", "it is in use"), "it is in use");
      case DEPENDANTS -> refusedIn(keeper.dependantFindings);
      case TAKEOVERS ->
          after(
              () -> {
                hosts.adopt(FOUND, FOUND, FOUND);
                addStage();
              },
              "no way back to the former installation");
      case DATA -> refusedIn(hosts.withoutData);
      case FILES ->
          after(
              () -> hosts.run.differs("keeper", ReviewScenario.PROGRAM, "tree"),
              "no plan has shown");
      case CHANGES -> refusedIn(keeper.changeFindings);
      case NEEDED_COMPONENTS ->
          after(
              () -> {
                hosts.run.only = List.of("keeper", "broker");
                hosts.run.differs("runtime", ReviewScenario.RUNTIME, "present");
              },
              "leaves this out");
      case PROTECTION -> refusedIn(keeper.protectionFindings);
      case START -> refusedIn(keeper.startFindings);
      case CONDITIONS -> refusedIn(keeper.sourceFindings);
      case AVAILABILITY ->
          after(
              () -> {
                hosts.run.differs("broker", ReviewScenario.BROKER, "restart");
                hosts.risks.add(REFUSED);
              },
              REFUSED.seen());
      case CLOCKS ->
          after(
              () -> {
                hosts.node("c").facts.file(RebootQuery.RECORD, "");
                hosts.machines.get("c").clockOffset = 3_600_000;
              },
              "its clock is wrong after a reboot");
      case DELETION ->
          after(
              () -> {
                hosts.record("prod", Map.of());
                hosts.deletesData = true;
                keeper.losses.add("Messages will be deleted.");
              },
              "only under the recorded name");
    };
  }

  private void interruptReinstall(String host) {
    FormerSystem former =
        new FormerSystem(
            "run",
            "id-of-" + host,
            "disabled",
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            Map.of());
    HostProgress progress =
        new HostProgress(HostProgress.State.INSTALLING, former, List.of(), null);
    String text =
        new ReinstallRecord(
                2,
                1,
                Map.of(host + ".test", progress),
                null,
                new ReinstallRecord.Round(1, List.of(), false))
            .file()
            .content();
    hosts.run.nodes.values().forEach(node -> node.facts.file(ReinstallRecord.REQUEST, text));
  }

  private void addStage() {
    hosts.keeper.stages.add(Stage.transition("half way", Set.of("a"), List.of()));
  }

  private static String after(Runnable arrangement, String refusal) {
    arrangement.run();
    return refusal;
  }

  private static String refusedIn(List<Finding> findings) {
    findings.add(REFUSED);
    return REFUSED.seen();
  }

  private void prepare(ChangingCommand command) {
    if (command == ChangingCommand.HAND_BACK) {
      hosts.adopt(TAKEN_OVER, TAKEN_OVER, TAKEN_OVER);
    }
  }

  /** The age of the inventory. */
  enum Age {
    LAST,
    OLDER
  }

  /** What --only selects. The situations lie in the keeper, or in the machine. */
  enum Only {
    ALL,
    BROKER
  }

  static Stream<Arguments> pairs() {
    List<Arguments> all = new ArrayList<>();
    for (ChangingCommand command : ChangingCommand.values()) {
      for (ReviewCheck check : EnumSet.complementOf(EnumSet.of(ReviewCheck.QUORUM))) {
        for (Age age : Age.values()) {
          all.add(Arguments.of(command, check, age, Only.ALL));
          if (!WITHOUT_ONLY.contains(command)) {
            all.add(Arguments.of(command, check, age, Only.BROKER));
          }
        }
      }
    }
    return all.stream();
  }

  static Stream<Arguments> pairsOfDryRuns() {
    return pairs().filter(pair -> pair.get()[0] != ChangingCommand.START);
  }

  /** Lets the hosts remember the inventory, and for an older one another that came after it. */
  private void remember(Age age) {
    RunInputs inputs = hosts.run.inputs();
    InventoryHistory own =
        InventoryHistory.NONE.with(InventoryHistory.digest(inputs.inventory()), inputs.runInfo());
    InventoryHistory all = age == Age.OLDER ? own.with("0".repeat(64), inputs.runInfo()) : own;
    for (FakeSession node : hosts.run.nodes.values()) {
      node.facts.file(InventoryHistory.REQUEST, all.file().content());
    }
  }

  /** Leaves the keeper out, and gives every command something to do with the broker. */
  private void selectOnlyTheBroker() {
    File notes = RunScenario.file("/etc/broker-notes");
    hosts.run.phase(hosts.run.components.get("broker"), "Finish", notes);
    hosts.run.differs("broker", notes, "content");
    hosts.machines.get("c").stop(ReviewScenario.BROKER.unit());
    hosts.run.only = List.of("broker");
  }

  @ParameterizedTest(name = "{0}, {1}, {2}, {3}")
  @MethodSource("pairs")
  void aCommandIsRefusedBeforeAnyChangeWhereThatIsExpected(
      ChangingCommand command, ReviewCheck check, Age age, Only only) {
    prepare(command);
    if (only == Only.BROKER) {
      selectOnlyTheBroker();
    }
    String refusal = arrange(command, check);
    remember(age);

    hosts.run(command);

    if (ExpectedRefusals.isRefused(command, check, only == Only.ALL)) {
      assertThat(hosts.errors()).anyMatch(error -> error.contains(refusal));
      assertThat(hosts.run.exit()).isEqualTo(3);
      assertThat(hosts.changes()).isEmpty();
      assertThat(hosts.applied).isEmpty();
      assertThat(hosts.questions).isEmpty();
    } else {
      assertThat(hosts.errors()).noneMatch(error -> error.contains(refusal));
    }
    boolean isRejected = WITHOUT_ONLY.contains(command) && !hosts.run.only.isEmpty();
    // The records of another cluster say nothing about this inventory.
    if (check != ReviewCheck.CLUSTER && !isRejected) {
      assertThat(hosts.run.events(Finding.class))
          .filteredOn(each -> each.id().equals("older-inventory"))
          // The rebuild of each reinstalled host adds what it takes back.
          .filteredOn(each ->
              command != ChangingCommand.REINSTALL || !each.why().startsWith("this run takes"))
          .hasSize(age == Age.OLDER ? 1 : 0);
    }
  }

  @ParameterizedTest(name = "{0}, {1}, {2}, {3}")
  @MethodSource("pairsOfDryRuns")
  void itsDryRunReportsTheSame(ChangingCommand command, ReviewCheck check, Age age, Only only) {
    hosts.dryRun = true;

    aCommandIsRefusedBeforeAnyChangeWhereThatIsExpected(command, check, age, only);

    assertThat(hosts.changes()).isEmpty();
    assertThat(hosts.applied).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"REMOVE_HOST", "REMOVE_DEAD_HOST", "REMOVE_MIRROR", "FAILOVER"})
  void aCommandForTheWholeClusterRejectsOnly(ChangingCommand command) {
    selectOnlyTheBroker();

    hosts.run(command);

    assertThat(hosts.errors()).singleElement().asString().contains("--limit and --only");
    assertThat(hosts.applied).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(ChangingCommand.class)
  void withoutSuchASituationItPassesTheReview(ChangingCommand command) {
    prepare(command);

    hosts.run(command);

    if (EnumSet.of(
            ChangingCommand.REBALANCE,
            ChangingCommand.REMOVE_TOPIC,
            ChangingCommand.REMOVE_CONNECTOR,
            ChangingCommand.REMOVE_MIRROR,
            ChangingCommand.FAILOVER,
            ChangingCommand.RESTORE,
            ChangingCommand.RESTART_CONNECTOR,
            ChangingCommand.RECOVER)
        .contains(command)) {
      assertThat(hosts.errors()).singleElement().asString().contains("no host has the role kafka");
    } else if (command == ChangingCommand.RESTORE_ETCD) {
      assertThat(hosts.errors()).singleElement().asString().contains("no Kubernetes cluster");
    } else {
      assertThat(hosts.errors()).isEmpty();
      assertThat(hosts.changes()).isNotEmpty();
    }
  }

  @Test
  void everyCommandOfTheProgramHasItsRowsOrChangesNoCluster() {
    assertThat(CommandNames.NAMES)
        .allMatch(name -> CHANGING.contains(name) != CHANGING_NO_CLUSTER.contains(name));
  }

  @Test
  void aCommandThatSkipsTheReviewCannotChangeAHost() {
    Operation careless =
        context -> {
          PlanContext all =
              new ClusterReader(context).forChange(Access.CHANGE, Absence.NO_CHANGE).hosts();
          new StageRunner(context).finish(new Planner(context).plan(all));
        };

    assertThatThrownBy(() -> hosts.run.run(careless)).hasStackTraceContaining("without a review");
    assertThat(hosts.changes()).isEmpty();
    assertThat(hosts.applied).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"REMOVE_HOST", "REMOVE_DEAD_HOST", "REBUILD"})
  void theQuestionNamesThePendingEditsOfTheOtherHosts(ChangingCommand command) {
    hosts.run(command);

    assertThat(hosts.questions)
        .singleElement()
        .asString()
        .contains("file /etc/notes (color) on a, b");
  }

  @ParameterizedTest
  @EnumSource(names = {"REMOVE_HOST", "REMOVE_DEAD_HOST", "REBUILD"})
  void soDoesTheDryRun(ChangingCommand command) {
    hosts.dryRun = true;
    hosts.run(command);

    assertThat(hosts.run.events(Event.Note.class))
        .anyMatch(note -> note.text().contains("file /etc/notes (color) on a, b"));
  }

  @ParameterizedTest
  @EnumSource(names = {"INSTALL", "REMOVE_HOST", "REBUILD", "REBOOT"})
  void theQuestionStatesALossWhateverElseItAsks(ChangingCommand command) {
    hosts.keeper.losses.add("Messages will be deleted.");
    hosts.run(command);

    assertThat(hosts.questions).singleElement().asString().startsWith("Messages will be deleted.");
  }
}
