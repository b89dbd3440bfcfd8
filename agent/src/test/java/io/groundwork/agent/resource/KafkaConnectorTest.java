package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.engine.Converger;
import io.groundwork.agent.engine.Outcome;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectAnswer.SettingError;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.agent.query.RestEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaConnectorTest {
  private static final String UNIT = "kafka-connect.service";
  private static final Map<String, String> SHOP = Map.of("database", "shop");

  private TempMachine machine;
  private FakeConnect cluster;

  @BeforeEach
  void startWorker(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
    machine.put("/etc/systemd/system/" + UNIT, "[Service]\nExecStart=/bin/true\n");
    FakeSystemd.FakeUnit unit = machine.systemd.unit(UNIT);
    unit.active = "active";
    unit.pid = 812;
    cluster = machine.connect;
  }

  /** The first port is the one that the worker will have after its restart. */
  private Outcome apply(Map<String, String> settings, Target state) {
    List<RestEndpoint> ports =
        List.of(new RestEndpoint("10.77.0.11", 9999, null), FakeConnect.PORT);
    return new Converger(machine.node())
        .apply(new KafkaConnector(UNIT, ports, "shop", settings, state, true));
  }

  private List<String> change(Map<String, String> settings, Target state) {
    Outcome outcome = apply(settings, state);
    assertThat(outcome.error()).isNull();
    return outcome.drift().differences().stream()
        .map(each -> each.what() + ": " + each.seen() + " -> " + each.wanted())
        .toList();
  }

  @Test
  void aSecondRunChangesNothing() {
    assertThat(change(SHOP, Target.RUNNING))
        .containsExactly("connector state: missing -> running", "database:  -> shop");
    assertThat(change(SHOP, Target.RUNNING)).isEmpty();
    assertThat(cluster.changes).containsExactly("Put");
  }

  @Test
  void addedEmptyAndRemovedSettingsAreShown() {
    cluster.put("shop", Map.of("database", "old", "slot", "a"), State.RUNNING);
    assertThat(change(Map.of("database", "shop", "prefix", ""), Target.RUNNING))
        .containsExactly(
            "database: old -> shop", "prefix: (not set) -> (empty)", "slot: a -> (not set)");
  }

  @Test
  void changedSecretsAloneReplaceTheSettings() {
    cluster.put("shop", Map.of(KafkaConnector.GENERATION, "1"), State.RUNNING);
    assertThat(change(Map.of(KafkaConnector.GENERATION, "2"), Target.RUNNING))
        .containsExactly("generation of its secrets: 1 -> 2");
    assertThat(cluster.changes).containsExactly("Put");
  }

  @Test
  void thePasswordsOfAConnectorThatOthersMadeAreNotShown() {
    cluster.put("shop", Map.of("pin", "hunter2", "url", "db:a;pwd=hunter3"), State.RUNNING);
    assertThat(change(Map.of("pin", "${file:/s:pin}"), Target.RUNNING))
        .containsExactly("pin: ******** -> ${file:/s:pin}", "url: ******** -> (not set)");
  }

  @Test
  void aConnectorNeverRunsWithSettingsThatAreNotMeantToRun() {
    cluster.put("shop", Map.of("database", "old"), State.RUNNING);
    change(SHOP, Target.STOPPED);
    assertThat(cluster.changes).containsExactly("SetState", "Put");

    cluster.changes.clear();
    change(Map.of("database", "new"), Target.RUNNING);
    assertThat(cluster.changes).containsExactly("Put", "SetState");
  }

  @Test
  void aTaskThatFailsAfterTheChangeIsAnErrorButNoDrift() {
    cluster.tasksFail = true;
    assertThat(apply(SHOP, Target.RUNNING).error())
        .contains(
            "connector shop",
            "task 0 has failed on 10.77.0.11:8083 with Refusal: no",
            "restart --connector shop",
            "only the next install creates or changes the connectors that follow");
    assertThat(change(SHOP, Target.RUNNING)).isEmpty();
  }

  @Test
  void nothingChangesIfTheClassRefusesOrAPasswordWouldBeStored() {
    cluster.put("shop", SHOP, State.RUNNING);
    cluster.verdict =
        new ConnectAnswer.Validation(
            List.of(new SettingError("database", "No such database")), List.of("pin", "key"));

    assertThat(apply(Map.of("pin", "1234", "key", "${file:/s:key}"), Target.PAUSED).error())
        .contains("setting database is refused: No such database", "setting pin is a password")
        .doesNotContain("1234", "setting key");
    assertThat(cluster.changes).isEmpty();
  }
}
