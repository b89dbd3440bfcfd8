package io.groundwork.controller.component.kafka.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.MigrationAnswer.LogState;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.agent.query.RecoveryAnswer.KafkaState;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.recovery.MetadataQuorum;
import io.groundwork.controller.component.kafka.recovery.PresentStage;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which stage a recovery restores when two machines are lost during a migration. */
class MigrationRecoveryTest {
  private static final MetadataCopy LED_BY_A_BROKER =
      new MetadataCopy(new LogEnd(1, 9), 1, Map.of(), Map.of(), List.of(), KafkaState.NONE, null);

  private final SimulatedMigration lab = new SimulatedMigration();

  @ParameterizedTest
  @CsvSource({
    "zookeeper, migrating,  0,        , ZOOKEEPER, 1", // nothing has changed yet
    "zookeeper, migrating, 11, WAITING, ZOOKEEPER, 1", // a broker does not know the controllers
    "zookeeper, migrating, 12, WAITING, ZOOKEEPER, 1", // the copy has not ended
    "zookeeper, migrating, 12, COPIED,  MIGRATING, 2", // the metadata are copied
    "migrating, zookeeper,  2, COPIED,  MIGRATING, 2", // two brokers have returned to ZooKeeper
    "migrating, zookeeper,  6, COPIED,  ZOOKEEPER, 1", // the controllers have stopped for good
    "migrating, zookeeper,  9,       ,  ZOOKEEPER, 1", // they have left
    "migrating, kraft,      1, COPIED,  KRAFT,     2"
  })
  void theQuorumThatLeadsIsRecoveredAndNoStepIsTaken(
      String from, String to, int changes, State logged, MetadataStage leading, int quorums)
      throws UnreadableException {
    lab.install(from).want(to).run(changes);
    List.of("node1", "node2").forEach(lab::lose);
    PlanContext hosts = lab.cluster.planContext();
    FakeQueries logs =
        (host, query) ->
            query instanceof RecoveryQuery.ZooKeeperData
                ? LED_BY_A_BROKER
                : new LogState(host.equals("node3") ? logged : null, -1);

    Inventory kept = new PresentStage(hosts).inventory(logs);

    PlanContext present = new PlanContext(kept, hosts.facts(), hosts.archives());
    assertThat(MigrationState.wanted(kept)).isEqualTo(leading);
    assertThat(MetadataQuorum.of(present)).hasSize(quorums);
    assertThat(ZooKeeperMigration.of(present).orElseThrow().steps()).isEmpty();
  }

  @Test
  void anInstallEndsTheWaitForTheHandOver() {
    lab.install("migrating").want("zookeeper").run(4);
    assertThat(new PresentStage(lab.cluster.planContext()).awaitsHandOver()).isTrue();

    lab.run(Integer.MAX_VALUE);

    assertThat(new PresentStage(lab.cluster.planContext()).awaitsHandOver()).isFalse();
  }
}
