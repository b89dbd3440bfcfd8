package io.groundwork.controller.component.kafka;

import io.groundwork.agent.data.Quorum;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.migration.ZooKeeperMigration;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Says why a change or a repair cannot go on while brokers are unreachable; null if it can. */
final class WithoutAbsentBrokers {
  private WithoutAbsentBrokers() {}

  static @Nullable String changeBlockedBy(PlanContext planContext) {
    String obstacle = repairBlockedBy(planContext);
    return obstacle == null && !Brokers.of(planContext).orElseThrow().isServing(planContext)
        ? "no broker is running, and the inventory has edits: run groundwork start without them first"
        : obstacle;
  }

  static @Nullable String repairBlockedBy(PlanContext planContext) {
    Brokers brokers = Brokers.of(planContext).orElse(null);
    if (brokers == null) {
      return "the id of a broker is unknown";
    }
    if (ZooKeeperMigration.isPending(MigrationState.of(planContext))) {
      return "all members must take part when kafka.metadata changes";
    }
    if (!brokers.isServing(planContext) && brokers.launches().isEmpty()) {
      return "no broker is running";
    }
    List<Host> voters =
        brokers.stage().hasControllers()
            ? Controllers.hosts(planContext.inventory())
            : planContext.inventory().with(ZooKeeper.NAME);
    if (!brokers.isServing(planContext)
        && !Quorum.hasMajority(voters, host -> !planContext.isUnreachable(host))) {
      return "the hosts that answer are no majority of the quorum";
    }
    boolean isUpgrade =
        brokers.reachable().stream()
            .anyMatch(broker ->
                new InstalledMachine(planContext.facts(broker.host()))
                    .changesVersion(Broker.UNIT, Broker.NAME, broker.settings().version()));
    return isUpgrade ? "all brokers must take part when the version changes" : null;
  }
}
