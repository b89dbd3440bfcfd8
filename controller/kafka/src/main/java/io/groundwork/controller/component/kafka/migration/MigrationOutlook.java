package io.groundwork.controller.component.kafka.migration;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Says where a cluster stands on its way from ZooKeeper, and what comes next. */
public final class MigrationOutlook {
  private MigrationOutlook() {}

  /**
   * Returns the text; null for Kafka 4, and for a cluster with ZooKeeper that has no such plans.
   */
  public static @Nullable String describe(PlanContext planContext) {
    MigrationState state = MigrationState.of(planContext);
    List<Host> brokers = planContext.inventory().with(Broker.NAME);
    if (state.brokers().isEmpty()) {
      return null;
    }
    KafkaSettings settings = Broker.settings(brokers.get(0));
    if (ZooKeeperMigration.isPending(state)) {
      return present(state)
          + ". Next: install takes the cluster to "
          + state.wanted().name().toLowerCase(Locale.ROOT);
    }
    return settings.isKafka4() || settings.metadata() == null
        ? null
        : present(state) + ". Next: " + next(state, planContext.inventory());
  }

  /**
   * Returns the steps that a cluster with ZooKeeper needs before Kafka 4; null if it needs none.
   */
  public static @Nullable String stepsBeforeUpgrade(Inventory inventory, Version from, Version to) {
    MetadataStage stage = MigrationState.wanted(inventory);
    if (!KafkaSettings.isKafka4(to) || !stage.usesZooKeeper()) {
      return null;
    }
    if (stage.hasControllers()) {
      return "Complete the migration to KRaft (docs/guides/migration.md)";
    }
    return from.atLeast(MigrationValidation.BRIDGE)
        ? "Migrate to KRaft (docs/guides/migration.md)"
        : "Upgrade to "
            + MigrationValidation.BRIDGE
            + ", migrate to KRaft (docs/guides/migration.md)";
  }

  private static String present(MigrationState state) {
    if (state.isWayBackClosed()) {
      return state.hasMigratingController()
          ? "between migrating and kraft; the way back is closed"
          : "kraft: the metadata are in the controllers alone";
    }
    if (state.isGoingBack()) {
      return "on the way back to zookeeper";
    }
    if (state.hasOnlyZooKeeperBrokers() && !state.hasControllers()) {
      return "zookeeper: the metadata are in ZooKeeper alone";
    }
    return state.hasZooKeeperBroker()
        ? "between zookeeper and migrating; the way back is open"
        : "migrating: the controllers lead and keep ZooKeeper up to date; the way back is open";
  }

  private static String next(MigrationState state, Inventory inventory) {
    if (state.wanted() == MetadataStage.ZOOKEEPER) {
      return "kafka.metadata: migrating"
          + (inventory.with(Controllers.NAME).isEmpty()
              ? ", with KRaft"
              : ", or remove the role kafka-controller");
    }
    if (state.wanted() == MetadataStage.MIGRATING || state.hasZooKeeperBroker()) {
      return state.hasZooKeeperBroker()
          ? "kafka.metadata: migrating"
          : "kafka.metadata: kraft to end the migration for good, or zookeeper to go back";
    }
    return "upgrade to Kafka 4"
        + (inventory.with(ZooKeeper.NAME).isEmpty() ? "" : ", and remove the role zookeeper");
  }
}
