package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Where a cluster stands between ZooKeeper and controllers, according to what its members were
 * started with. Members restart one at a time, so they may be in two stages.
 *
 * @param wanted the stage of the inventory
 * @param brokers the stages of the brokers that have run
 * @param controllers the stages of the controllers that have run
 * @param hasControllerData whether the directory of a controller is formatted
 * @param isControllerDisabled whether a controller has run, and no longer starts at boot
 * @param isKept whether the run leaves the members in their stages
 */
public record MigrationState(
    MetadataStage wanted,
    Set<MetadataStage> brokers,
    Set<MetadataStage> controllers,
    boolean hasControllerData,
    boolean isControllerDisabled,
    boolean isKept) {
  private static final Function<PlanContext, MigrationState> READ = MigrationState::read;

  /** Reads the state from the facts of the hosts that take part in the run. */
  public static MigrationState of(PlanContext planContext) {
    return planContext.once(READ);
  }

  private static MigrationState read(PlanContext planContext) {
    Set<MetadataStage> controllers = EnumSet.noneOf(MetadataStage.class);
    boolean hasData = false;
    boolean isDisabled = false;
    for (Host host : planContext.hostsWith(Controllers.NAME)) {
      Facts facts = planContext.facts(host);
      MetadataStage stage = RunningProcess.ofController(facts).stage();
      if (stage != null) {
        controllers.add(stage);
        isDisabled |= !facts.exists(ServiceUnit.enabledLink(Controllers.UNIT));
      }
      hasData |= MetaProperties.of(facts, Controllers.settings(host).dataDir()) != null;
    }
    // A recovery has found out who leads, which lost controllers no longer show.
    boolean isLedByControllers =
        planContext.inventory().keepsStages() && wanted(planContext.inventory()).hasControllers();
    Set<MetadataStage> brokers = EnumSet.noneOf(MetadataStage.class);
    for (Host host : planContext.hostsWith(Broker.NAME)) {
      MetadataStage stage = RunningProcess.ofBroker(planContext.facts(host)).stage();
      if (stage != null) {
        brokers.add(stage);
        if (Controllers.isCombined(host) && stage == MetadataStage.KRAFT) {
          controllers.add(stage);
        }
      } else if (!hasData
          && !isLedByControllers
          && hasDataOfZooKeeperMode(host, planContext.facts(host))) {
        brokers.add(MetadataStage.ZOOKEEPER);
      }
    }
    return new MigrationState(
        wanted(planContext.inventory()),
        Collections.unmodifiableSet(brokers),
        Collections.unmodifiableSet(controllers),
        hasData,
        isDisabled,
        planContext.inventory().keepsStages());
  }

  /** Returns the stage that an inventory asks for. */
  public static MetadataStage wanted(Inventory inventory) {
    return inventory.with(Broker.NAME).stream()
        .findFirst()
        .map(host -> Broker.settings(host).stage())
        .orElse(MetadataStage.KRAFT);
  }

  /** Checks whether a broker's data began with ZooKeeper. A migration does not change that mark. */
  public static boolean hasDataOfZooKeeperMode(Host host, Facts facts) {
    return Broker.settings(host).logDirs().stream()
        .flatMap(directory -> Stream.ofNullable(MetaProperties.of(facts, directory)))
        .anyMatch(disk -> !disk.isKraft());
  }

  /** Checks whether a broker was last started with ZooKeeper. */
  public boolean hasZooKeeperBroker() {
    return brokers.stream().anyMatch(MetadataStage::hasZooKeeperBrokers);
  }

  /** Checks whether a broker was last started without ZooKeeper. */
  public boolean hasKraftBroker() {
    return brokers.contains(MetadataStage.KRAFT);
  }

  /** Checks whether brokers have run, and none of them with a controller. */
  public boolean hasOnlyZooKeeperBrokers() {
    return brokers.equals(Set.of(MetadataStage.ZOOKEEPER));
  }

  /** Checks whether brokers have run, and all of them with both ZooKeeper and controllers. */
  public boolean hasOnlyBridgedBrokers() {
    return brokers.equals(Set.of(MetadataStage.BRIDGED));
  }

  /** Checks whether the inventory asks for a migration that no member has begun. */
  public boolean begins() {
    return wanted == MetadataStage.MIGRATING && hasOnlyZooKeeperBrokers() && controllers.isEmpty();
  }

  /** Checks whether a controller was last started with ZooKeeper. */
  public boolean hasMigratingController() {
    return controllers.contains(MetadataStage.MIGRATING);
  }

  /**
   * Checks whether a controller has run without ZooKeeper. It ends the migration as soon as it is
   * the active one, whatever the others do.
   */
  public boolean isWayBackClosed() {
    return controllers.contains(MetadataStage.KRAFT);
  }

  /** Checks whether a controller has data, or has run. */
  public boolean hasControllers() {
    return hasControllerData || !controllers.isEmpty();
  }

  /**
   * Checks whether the controllers have begun to leave. They are disabled first, and must not start
   * again: the brokers may have changed ZooKeeper since.
   */
  public boolean isGoingBack() {
    boolean areBeingRecovered = isKept && wanted.hasControllers();
    return hasZooKeeperBroker()
        && !hasKraftBroker()
        && (isControllerDisabled
            || (brokers.contains(MetadataStage.BRIDGED)
                && !hasControllers()
                && !areBeingRecovered));
  }
}
