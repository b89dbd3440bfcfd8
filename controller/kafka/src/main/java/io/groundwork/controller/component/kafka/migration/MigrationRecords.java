package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationAnswer.ZooKeeperProgress;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.MetadataStore.InZooKeeper;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads how far a migration is: from the controllers' logs, and from ZooKeeper.
 *
 * @param queryHost the host from which ZooKeeper is asked
 */
record MigrationRecords(InZooKeeper ensemble, String queryHost, List<Controller> controllers) {
  private static final int LOG_MILLIS = 30_000;

  /**
   * What the log of a controller says.
   *
   * @param state null if the controller has received nothing yet
   * @param lastChange offset of the last change; -1 if that is long ago
   */
  record ControllerLog(Controller controller, @Nullable State state, long lastChange) {}

  static MigrationRecords of(PlanContext planContext, Brokers brokers) {
    List<Controller> controllers =
        Controllers.of(planContext).map(Controllers::reachable).orElse(List.of());
    return new MigrationRecords(
        ensemble(planContext, brokers, controllers), brokers.queryHost(), controllers);
  }

  /** The inventory that ends the migration need not name ZooKeeper or the chroot any more. */
  private static InZooKeeper ensemble(
      PlanContext planContext, Brokers brokers, List<Controller> controllers) {
    if (!brokers.stage().usesZooKeeper()) {
      for (Controller controller : controllers) {
        String chroot = controller.process().chroot();
        if (chroot != null) {
          return new InZooKeeper(
              controller.listeners().servers(controller.process().zookeeperMembers()), chroot);
        }
      }
    }
    return InZooKeeper.of(planContext);
  }

  List<ControllerLog> logs(NodeQueries nodeQueries) throws UnreadableException {
    List<ControllerLog> logs = new ArrayList<>();
    for (Controller controller : controllers) {
      MigrationQuery.Log query =
          new MigrationQuery.Log(controller.settings().dataDir(), LOG_MILLIS);
      MigrationAnswer.LogState log =
          UnreadableException.expect(nodeQueries.ask(controller.name(), query));
      logs.add(new ControllerLog(controller, log.state(), log.lastChange()));
    }
    return logs;
  }

  ZooKeeperProgress zookeeper(NodeQueries nodeQueries) throws UnreadableException {
    MigrationQuery.Znodes query =
        new MigrationQuery.Znodes(
            ensemble.servers(), ensemble.chroot(), MetadataStore.METADATA_MILLIS);
    return UnreadableException.expect(nodeQueries.ask(queryHost, query));
  }
}
