package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaResource;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each run has a scenario of its own. Only the hosts' records of inventories last. */
@Timeout(30)
class OlderInventoryTest {

  private static final String FIRST = "a.test";
  private static final String SECOND = "10.0.0.1";

  private final Map<String, String> records = new ConcurrentHashMap<>();
  private final Set<String> written = ConcurrentHashMap.newKeySet();

  private @Nullable Door door;

  /** Admits a network on the host a that depends on its address, and so on the inventory. */
  private static final class Door extends FakeComponent implements AccessControl {
    private final Map<String, String> networks;
    private Optional<Issue> lowered = Optional.empty();

    Door(String first, String second) {
      super("runtime");
      networks = Map.of(FIRST, first, SECOND, second);
    }

    @Override
    public List<Admission> admissions(Host host) {
      return Stream.ofNullable(networks.get(host.address()))
          .map(network -> new Admission(network, "enter", own -> own))
          .toList();
    }

    @Override
    public Optional<Issue> loweredEncryption(PlanContext planContext) {
      return lowered;
    }
  }

  /** Returns the hosts with an inventory that gives the host a this address. */
  private ReviewScenario with(String address) {
    ReviewScenario hosts = new ReviewScenario();
    hosts.run.edits.put("/hosts/a/address", address);
    if (door != null) {
      door.phases.clear();
      hosts.run.components.put("runtime", door);
      hosts.run.phase(door, "Open", ReviewScenario.RUNTIME, RunScenario.file("/etc/notes"));
    }
    written.clear();
    records.forEach((host, text) -> hosts.node(host).facts.file(InventoryHistory.REQUEST, text));
    hosts.run.nodes.forEach((host, node) ->
        node.onApplied =
            node.onApplied.andThen(resource -> {
              if (resource instanceof File file && file.path().equals(InventoryHistory.PATH)) {
                records.put(host, file.content().strip());
                written.add(host);
              } else if (resource instanceof File.Reverted gone
                  && gone.path().equals(InventoryHistory.PATH)) {
                records.remove(host, gone.content().substring(0, gone.content().length() - 1));
              }
            }));
    return hosts;
  }

  private static List<Finding> warnings(ReviewScenario hosts, ChangingCommand command) {
    hosts.run(command);
    return hosts.run.events(Finding.class).stream()
        .filter(each -> each.id().equals("older-inventory"))
        .toList();
  }

  private List<Finding> install(String address) {
    return warnings(with(address), ChangingCommand.INSTALL);
  }

  private void installBoth() {
    assertThat(install(FIRST)).isEmpty();
    assertThat(install(SECOND)).isEmpty();
  }

  @Test
  void aSecondRunWritesNothing() {
    installBoth();
    assertThat(written).containsExactlyInAnyOrder("a", "b", "c");

    assertThat(install(SECOND)).isEmpty();
    assertThat(written).isEmpty();
  }

  @Test
  void aValueThatCannotBeReadIsNotSaidToBeTakenBack() {
    installBoth();
    ReviewScenario hosts = with(FIRST);
    hosts
        .node("a")
        .differs(RunScenario.file("/etc/notes"), KafkaResource.unanswered("user shop", "granted"));

    assertThat(warnings(hosts, ChangingCommand.INSTALL).get(0).why())
        .contains("(perhaps: the present values cannot be read) on a")
        .doesNotContain("user shop");
  }

  @Test
  void theWarningNamesWhoWhenAndWhatAndTheRunGoesOn() {
    installBoth();
    ReviewScenario hosts = with(FIRST);

    Finding warning = warnings(hosts, ChangingCommand.INSTALL).get(0);

    assertThat(warning.level()).isEqualTo(Level.WARNING);
    assertThat(warning.seen()).endsWith("ann@desk installed a newer one on 2026-05-04 12:00 UTC");
    assertThat(warning.why())
        .startsWith("this run takes back or repairs: file /etc/notes (color) on a, b, c");
    assertThat(hosts.questions).singleElement().asString().contains("older than the cluster");
    assertThat(hosts.run.exit()).isZero();
    assertThat(hosts.changes()).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource(ChangingCommand.class)
  void everyChangingCommandWarns(ChangingCommand command) {
    installBoth();

    assertThat(warnings(with(FIRST), command)).hasSize(1);
  }

  @Test
  void whatARebuiltHostLacksIsNotListedAsTakenBack() {
    installBoth();

    assertThat(warnings(with(FIRST), ChangingCommand.REBUILD))
        .extracting(Finding::why)
        .containsExactly("the rebuilt host gets the values of the older file");
  }

  @Test
  void aPlanWarnsAndRecordsNothing() {
    installBoth();
    ReviewScenario hosts = with(FIRST);
    hosts.dryRun = true;

    assertThat(warnings(hosts, ChangingCommand.INSTALL)).hasSize(1);
    assertThat(written).isEmpty();
  }

  @Test
  void aRefusedRunWarnsToo() {
    installBoth();
    ReviewScenario hosts = with(FIRST);
    hosts.keeper.editFindings.add(Finding.error(null, Check.of("edit", ""), "refused", "", ""));

    assertThat(warnings(hosts, ChangingCommand.INSTALL))
        .extracting(Finding::why)
        .containsExactly("this may be why the run is refused");
    assertThat(written).isEmpty();
  }

  @Test
  void afterGoingBackTheOtherFileIsTheOlderOne() {
    installBoth();
    assertThat(install(FIRST)).hasSize(1);

    assertThat(install(FIRST)).isEmpty();
    assertThat(install(SECOND)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void goingBackInPartKeepsTheWarningForTheRest(boolean byHost) {
    installBoth();
    ReviewScenario hosts = with(FIRST);
    hosts.run.limit = byHost ? List.of("a") : List.of();
    hosts.run.only = byHost ? List.of() : List.of("runtime");
    assertThat(warnings(hosts, ChangingCommand.INSTALL)).hasSize(1);

    assertThat(install(FIRST)).hasSize(1);
  }

  @Test
  void oneHostThatHasSeenTheNewerFileIsEnough() {
    assertThat(install(FIRST)).isEmpty();
    ReviewScenario hosts = with(SECOND);
    hosts.run.limit = List.of("b");
    hosts.run(ChangingCommand.INSTALL);
    assertThat(written).containsExactly("b");

    assertThat(install(FIRST)).hasSize(1);
  }

  @Test
  void aFileThatStillListsARemovedHostIsOlderExceptForThatRemoval() {
    assertThat(install(FIRST)).isEmpty();
    assertThat(warnings(with(FIRST), ChangingCommand.REMOVE_DEAD_HOST)).isEmpty();

    assertThat(warnings(with(FIRST), ChangingCommand.REMOVE_DEAD_HOST)).isEmpty();
    assertThat(install(FIRST)).hasSize(1);
  }

  @Test
  void whatAHostRemembersOfAnotherClusterDoesNotCount() {
    installBoth();
    ReviewScenario hosts = with(FIRST);
    hosts.record("prod", Map.of("keeper.kept", List.of("/elsewhere")));

    assertThat(warnings(hosts, ChangingCommand.INSTALL)).isEmpty();
  }

  @Test
  void theRecordGoesWithTheData() {
    installBoth();
    ReviewScenario hosts = with(SECOND);
    hosts.record("test", Map.of("keeper." + InstalledHost.DIRECTORIES, List.of("/data/keeper")));
    hosts.deletesData = true;

    hosts.run(ChangingCommand.RESET);

    assertThat(records).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"REMOVE_HOST, a b", "RESET, a b c"})
  void ofTheHostsThatKeepTheirDataOnlyOneThatLeavesTheClusterLosesTheRecord(
      ChangingCommand command, String keeping) {
    installBoth();
    ReviewScenario hosts = with(SECOND);
    hosts.record("test", Map.of("keeper." + InstalledHost.DIRECTORIES, List.of("/data/keeper")));

    hosts.run(command);

    assertThat(records).containsOnlyKeys(keeping.split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"format=3", "format=1\ninstalled=rubbish", ""})
  void aRecordThatCannotBeReadIsNamedAndKept(String text) {
    records.put("a", text);

    assertThat(install(FIRST)).extracting(Finding::host).containsExactly("a");
    assertThat(written).containsExactlyInAnyOrder("b", "c");
  }

  @Test
  void anOlderFileThatGivesANetworkBackIsRefusedUntilTheOperatorAsksForIt() {
    door = new Door("10.0.0.0/8", "10.1.0.0/16");
    installBoth();
    ReviewScenario refused = with(FIRST);

    refused.run(ChangingCommand.INSTALL);

    assertThat(refused.run.exit()).isEqualTo(3);
    assertThat(refused.errors())
        .singleElement()
        .asString()
        .contains("opens: 10.0.0.0/8 may enter (a)", "groundwork install --go-back");
    assertThat(refused.applied).isEmpty();

    ReviewScenario asked = with(FIRST);
    asked.goesBack = true;
    asked.run(ChangingCommand.INSTALL);

    assertThat(asked.run.exit()).isZero();
    assertThat(asked.questions).singleElement().asString().contains("10.0.0.0/8 may enter");
    assertThat(records.get("b")).contains("admits=a\t10.0.0.0/8 may enter");
  }

  @Test
  void aPlanShowsWhatGoingBackWouldOpenAndChange() {
    door = new Door("10.0.0.0/8", "10.1.0.0/16");
    installBoth();
    ReviewScenario hosts = with(FIRST);
    hosts.dryRun = true;

    hosts.run(ChangingCommand.INSTALL);

    assertThat(hosts.errors()).isEmpty();
    assertThat(hosts.run.events(Event.ResourceDone.class))
        .anyMatch(each -> each.outcome() == Event.Outcome.WOULD_CHANGE);
    assertThat(hosts.run.events(Finding.class))
        .filteredOn(each -> each.id().equals("go-back"))
        .singleElement()
        .asString()
        .contains("10.0.0.0/8 may enter", "--go-back");
  }

  @ParameterizedTest
  @CsvSource({"10.1.0.0/16, 10.0.0.0/8", "db.example, db.example", "10.0.0.7, everybody"})
  void anOlderFileThatAdmitsNoMoreNeedsNoOption(String older, String newer) {
    door = new Door(older, newer);
    installBoth();
    ReviewScenario hosts = with(FIRST);

    assertThat(warnings(hosts, ChangingCommand.INSTALL)).hasSize(1);
    assertThat(hosts.run.exit()).isZero();
  }

  @Test
  void aRunThatLeavesTheOpenedHostOutNeedsNoOptionAndExcusesNoLaterOne() {
    door = new Door("10.0.0.0/8", "10.1.0.0/16");
    installBoth();
    ReviewScenario part = with(FIRST);
    part.run.limit = List.of("b");
    part.run(ChangingCommand.INSTALL);
    assertThat(part.errors()).isEmpty();

    ReviewScenario all = with(FIRST);
    all.run(ChangingCommand.INSTALL);

    assertThat(all.errors()).singleElement().asString().contains("--go-back");
  }

  @ParameterizedTest
  @EnumSource(ChangingCommand.class)
  void aLowerEncryptionStopsOnlyTheCommandsThatWouldApplyIt(ChangingCommand command) {
    door = new Door("10.0.0.0/8", "10.0.0.0/8");
    door.lowered = Optional.of(new Issue("this inventory lowers it", "", "Keep it."));
    ReviewScenario hosts = with(FIRST);

    hosts.run(command);

    assertThat(hosts.errors().stream().anyMatch(error -> error.contains("--go-back")))
        .isEqualTo(
            Set.of(
                    ChangingCommand.INSTALL,
                    ChangingCommand.REMOVE_HOST,
                    ChangingCommand.REMOVE_DEAD_HOST)
                .contains(command));
  }
}
