package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.report.Event;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs recover on simulated clusters whose inventory has edits that are not installed. */
class RecoverEditedTest {
  private static DamagedCluster withoutQuorum(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.host("node2").stop(Broker.UNIT);
    cluster.damage("node1", Damage.VOTER_DATA_EMPTIED);
    cluster.damage("node2", Damage.VOTER_DATA_EMPTIED);
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void metricsThatNoMemberServesYetAreNotAwaited(Mode mode) {
    DamagedCluster cluster = withoutQuorum(mode);
    cluster.inventory.set(
        "/components/metrics",
        "{jmx_agent: {file: /dist/agent.jar, sha256: " + "d".repeat(64) + "}}");

    cluster.expect(0, "recover");

    assertThat(cluster.scenario.events(Event.GateChecked.class))
        .map(Event.GateChecked::gate)
        .contains("broker registered")
        .doesNotContain("metrics served");
    assertThat(cluster.kafka.inSync()).hasSize(3);
  }

  @ParameterizedTest
  @EnumSource
  void thePlanSaysToLeaveOutAnEditedPort(Mode mode) {
    DamagedCluster cluster = withoutQuorum(mode);
    cluster.inventory.set("/components/kafka/port", "9192");

    cluster.expect(2, "recover --dry-run");
    assertThat(namesEdits(cluster)).isTrue();

    cluster.inventory.remove("/components/kafka/port");
    cluster.expect(0, "recover");
    assertThat(namesEdits(cluster)).isFalse();
  }

  private static boolean namesEdits(DamagedCluster cluster) {
    return cluster.scenario.events(Event.Note.class).stream()
        .anyMatch(note -> note.text().contains("run recover without these edits"));
  }
}
