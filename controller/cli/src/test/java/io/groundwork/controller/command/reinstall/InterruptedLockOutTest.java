package io.groundwork.controller.command.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.command.reinstall.ReinstallOptions.RoundChoice;
import io.groundwork.controller.component.security.EncryptedCluster;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.component.shared.installed.ReinstallRecord;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ends an interrupted round on an encrypted cluster, where a broker differs from the inventory. */
@Timeout(60)
class InterruptedLockOutTest {
  private static final String OTHER_DIGEST = "0".repeat(64);
  private static final String UNFINISHED_WARNING = "their retirement has not finished";

  private PlanContextBuilder cluster;
  private RunScenario scenario;
  private Resource serverProperties;
  private String digest;
  @TempDir Path folder;

  @BeforeEach
  void setUp() {
    cluster = EncryptedCluster.kafka4(folder).hosts();
    scenario = new RunScenario(cluster);
    for (FakeSession node : scenario.nodes.values()) {
      node.answers =
          query ->
              query instanceof KafkaQuery.Assignments
                  ? new Answer.AssignedPartitions(List.of(0, 1, 2), List.of())
                  : new Answer.Failure("not simulated", true);
    }
    digest = InventoryHistory.digest(cluster.inventory());
    serverProperties =
        cluster.resources("kafka", "node1").stream()
            .filter(each -> each instanceof File file && file.path().endsWith("server.properties"))
            .findFirst()
            .orElseThrow();
    scenario.nodes.get("node1").differs(serverProperties, "content");
  }

  private void resume(String digestOfTheRound) {
    Map<String, HostProgress> done = new TreeMap<>();
    for (String host : cluster.hosts()) {
      done.put(cluster.host(host).address(), HostProgress.DUE.at(HostProgress.State.DONE));
    }
    ReinstallRecord record =
        new ReinstallRecord(
            2, 9, done, digestOfTheRound, new ReinstallRecord.Round(1, List.of(), false));
    Installer unused = (environment, timeout, cancellation) -> Optional.of("it must not run");
    ReinstallOptions options =
        new ReinstallOptions(
            unused, Duration.ofMinutes(5), RoundChoice.CONTINUE, null, UserConsent.GIVEN);
    for (FakeSession node : scenario.nodes.values()) {
      node.facts.file(ReinstallRecord.REQUEST, record.file().content());
    }
    scenario.run(
        new ReinstallOperation(options, new NewHostKeys(new FakeHostKeys(), Map.of(), folder)));
  }

  private void assertTheBrokerIsLeftAlone() {
    assertThat(scenario.exit()).as("%s", scenario.events).isZero();
    assertThat(scenario.events.toString()).doesNotContain(UNFINISHED_WARNING);
    assertThat(scenario.nodes.get("node1").drift).containsKey(serverProperties.id());
  }

  @Test
  void withTheInventoryOfTheRoundTheDifferenceCountsAsAnUnfinishedRestart() {
    resume(digest);

    assertThat(scenario.events.toString()).contains(UNFINISHED_WARNING);
  }

  @Test
  void anEditIsNotTakenForTheRestOfTheRestart() {
    resume(OTHER_DIGEST);

    assertTheBrokerIsLeftAlone();
  }

  @Test
  void theInventoryOfTheRoundDoesNotUndoOneThatWasInstalledSince() {
    var run = scenario.inputs().runInfo();
    InventoryHistory history = InventoryHistory.NONE.with(digest, run).with(OTHER_DIGEST, run);
    scenario.nodes.get("node2").facts.file(InventoryHistory.REQUEST, history.file().content());

    resume(digest);

    assertTheBrokerIsLeftAlone();
  }
}
