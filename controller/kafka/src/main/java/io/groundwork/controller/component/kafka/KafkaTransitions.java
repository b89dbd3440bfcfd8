package io.groundwork.controller.component.kafka;

import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.kafka.broker.KafkaPhases;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.controller.ControllerPhases;
import io.groundwork.controller.component.kafka.migration.ZooKeeperMigration;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the changes of a running cluster that take several steps, from what its members were
 * started with and what the inventory says. Controllers and brokers take part in each step.
 */
public final class KafkaTransitions {
  private KafkaTransitions() {}

  /** Returns the steps in their order; none if the cluster can change directly. */
  static List<Stage> steps(PlanContext planContext) {
    List<Stage> steps = new ArrayList<>();
    List<Stage> migration =
        ZooKeeperMigration.of(planContext).map(ZooKeeperMigration::steps).orElse(List.of());
    for (KafkaListeners listeners : KafkaListeners.of(planContext).steps()) {
      steps.add(
          migration.isEmpty() || listeners.present() != listeners.wanted()
              ? encryption(planContext, listeners)
              : onlyAcls(planContext, listeners));
    }
    steps.addAll(migration);
    return steps;
  }

  /** Members get their files in the order of the migration, whose restarts bring the limit. */
  private static Stage onlyAcls(PlanContext planContext, KafkaListeners listeners) {
    Brokers brokers = Brokers.of(planContext).orElseThrow();
    return Stage.transition(
        listeners.describe(), List.of(new ClusterAccounts(planContext, brokers).anonymousPhase()));
  }

  private static Stage encryption(PlanContext planContext, KafkaListeners listeners) {
    List<Phase> phases = new ArrayList<>();
    Controllers.of(planContext, listeners)
        .filter(all -> !all.separate().isEmpty())
        .filter(all -> MigrationState.wanted(planContext.inventory()).hasControllers())
        .ifPresent(all -> phases.addAll(new ControllerPhases(planContext, all).all()));
    Brokers.of(planContext, listeners)
        .ifPresent(all -> phases.addAll(new KafkaPhases(planContext, all).forTransition()));
    return Stage.transition(listeners.describe(), phases);
  }

  /** Returns the name of the cluster: ZooKeeper's members belong to it as long as it uses them. */
  public static String cluster(Inventory inventory) {
    return MigrationState.wanted(inventory).usesZooKeeper() ? ZooKeeper.NAME : Broker.NAME;
  }
}
