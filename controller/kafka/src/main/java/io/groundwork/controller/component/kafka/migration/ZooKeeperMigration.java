package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kafka.broker.KafkaPhases;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerRegistered;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.MetadataStore.InControllers;
import io.groundwork.controller.component.kafka.cluster.MetadataStore.InZooKeeper;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.OneController;
import io.groundwork.controller.component.kafka.controller.ActiveController;
import io.groundwork.controller.component.kafka.controller.ControllerPhases;
import io.groundwork.controller.component.kafka.migration.MigrationReached.Point;
import io.groundwork.controller.component.kafka.partitions.PartitionsInSync;
import io.groundwork.inventory.value.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans the steps between ZooKeeper and the controllers. Each follows from what the members were
 * started with, so a run that was cut short continues with the step that it was in.
 *
 * <p>To {@code migrating}: the brokers get the inventory's version; the controllers start, and the
 * brokers restart to register with them; the metadata are copied; the brokers restart without
 * ZooKeeper. To {@code kraft}: the controllers restart without ZooKeeper. Back to {@code
 * zookeeper}: the brokers restart with ZooKeeper; the controllers stop and hand over; the brokers
 * restart without them.
 *
 * <p>A step without drift is skipped with its gates. So each step also begins with the gates that
 * make it safe.
 */
public final class ZooKeeperMigration {
  private final PlanContext planContext;
  private final MigrationState state;
  private final Brokers brokers;
  private final Controllers controllers;
  private final MigrationRecords records;
  private final RetiringControllers retiring;
  private final ComparedSteps compared;

  private ZooKeeperMigration(PlanContext planContext, Brokers brokers, Controllers controllers) {
    this.planContext = planContext;
    this.state = MigrationState.of(planContext);
    this.brokers = brokers;
    this.controllers = controllers;
    this.retiring = new RetiringControllers(controllers);
    this.compared = new ComparedSteps(planContext, brokers, controllers);
    this.records = MigrationRecords.of(planContext, brokers);
  }

  /** Returns the migration of a Kafka 3 cluster that has controllers in its inventory. */
  public static Optional<ZooKeeperMigration> of(PlanContext planContext) {
    return Controllers.of(planContext)
        .flatMap(controllers ->
            Brokers.of(planContext)
                .filter(brokers -> !brokers.all().get(0).settings().isKafka4())
                .map(brokers -> new ZooKeeperMigration(planContext, brokers, controllers)));
  }

  /** Checks whether members must go through steps to reach the inventory's stage. */
  public static boolean isPending(MigrationState state) {
    if (state.isKept()) {
      return false;
    }
    return switch (state.wanted()) {
      case ZOOKEEPER ->
          state.hasControllers()
              || state.hasKraftBroker()
              || state.brokers().contains(MetadataStage.BRIDGED);
      case BRIDGED, MIGRATING -> state.hasZooKeeperBroker();
      case KRAFT -> state.hasMigratingController();
    };
  }

  /** Checks whether the run ends the migration. */
  static boolean finalizes(MigrationState state) {
    return state.wanted() == MetadataStage.KRAFT
        && state.hasMigratingController()
        && !state.hasZooKeeperBroker();
  }

  /** Returns the steps to the inventory's stage. */
  public List<Stage> steps() {
    if (!isPending(state)) {
      return List.of();
    }
    return switch (state.wanted()) {
      case ZOOKEEPER -> wayBack();
      case BRIDGED, MIGRATING -> toMigrating();
      case KRAFT -> List.of(toKraft());
    };
  }

  /** Returns the gate for the rebuild of a host between two stages; empty if no step is pending. */
  public Optional<Gate> rebuildGate(Facts own) {
    return isPending(state)
        ? Optional.of(new RebuildStage(brokers, records, state, own))
        : Optional.empty();
  }

  /**
   * Returns the gate that proves the inventory's stage, after the brokers' own. While only some
   * controllers have left ZooKeeper, the migration may or may not have ended. Fixed voters come
   * from no migration of Groundwork.
   */
  public List<Phase> proof() {
    return switch (state.wanted()) {
      case ZOOKEEPER -> List.of();
      case BRIDGED, MIGRATING -> List.of(gates(reached(Point.COPIED)));
      case KRAFT ->
          ((state.isWayBackClosed() || state.isKept())
                  && (state.hasMigratingController() || controllers.isFixed()))
              ? List.of()
              : List.of(gates(reached(Point.FINISHED)));
    };
  }

  private List<Stage> toMigrating() {
    List<Stage> steps = new ArrayList<>();
    if (state.hasOnlyZooKeeperBrokers()) {
      Version version = brokers.all().get(0).settings().version();
      steps.add(
          Stage.transition(
              "the brokers get Kafka "
                  + version
                  + " and the inventory's settings, if they lack them",
              new KafkaPhases(planContext, withZooKeeper()).forTransition()));
    }
    if (!state.hasKraftBroker()) {
      List<Phase> start = new ArrayList<>();
      if (state.controllers().isEmpty()) {
        start.add(
            gates(new NoFormerMigration(brokers, records), new PartitionsInSync(withZooKeeper())));
      }
      start.addAll(controllerPhases());
      List<Phase> phases = new ArrayList<>(List.of(gates(reached(Point.PREPARED))));
      Brokers bridged = brokers.in(MetadataStage.BRIDGED, records.ensemble().ledBy(controllers));
      // A single broker changes no ISR. A copy that may have begun must be free to begin again.
      if (brokers.all().size() == 1 || state.hasOnlyBridgedBrokers()) {
        phases.addAll(restart(bridged));
        phases.add(gates(reached(Point.COPIED)));
      } else {
        phases.addAll(
            new HeldCopy(bridged, records.ensemble())
                .around(restart(bridged), reached(Point.COPIED)));
      }
      steps.add(
          compared.restarting(
              "the controllers start, the brokers register with them, and the metadata are copied",
              start,
              phases));
    }
    List<Phase> phases = new ArrayList<>(List.of(gates(reached(Point.COPIED))));
    phases.addAll(restart(brokers.in(MetadataStage.MIGRATING, new InControllers(controllers))));
    String text = "the brokers leave ZooKeeper; the controllers keep it up to date";
    steps.add(compared.restarting(text, controllerPhases(), phases));
    return steps;
  }

  private Stage toKraft() {
    List<Phase> phases = new ArrayList<>();
    if (!state.isWayBackClosed()) {
      List<Gate> gates = new ArrayList<>();
      brokers.all().forEach(broker -> gates.add(new BrokerRegistered(brokers, broker)));
      gates.addAll(
          List.of(
              new BrokersLeftZooKeeper(brokers, records),
              new PartitionsInSync(brokers),
              new ActiveController(controllers),
              reached(Point.COPIED)));
      phases.add(gates(gates.toArray(Gate[]::new)));
    }
    phases.addAll(controllerPhases());
    phases.add(gates(reached(Point.FINISHED)));
    Stage step =
        compared.step("the controllers leave ZooKeeper: the way back closes for good", phases);
    return state.isWayBackClosed()
        ? step
        : step.irreversible(
            "This ends the migration: there is no way back to ZooKeeper afterwards.");
  }

  private List<Stage> wayBack() {
    List<Stage> steps = new ArrayList<>();
    boolean haveCopied =
        !state.isGoingBack() && (state.hasKraftBroker() || state.hasOnlyBridgedBrokers());
    if (haveCopied) {
      List<Phase> phases = new ArrayList<>();
      if (state.hasKraftBroker()) {
        phases.add(gates(reached(Point.COPIED)));
      }
      phases.addAll(restart(brokers.in(MetadataStage.BRIDGED, new InControllers(controllers))));
      String text = "the brokers return to ZooKeeper, still led by the controllers";
      steps.add(compared.restarting(text, controllerPhases(), phases));
    }
    if (state.hasControllers()) {
      steps.add(handOver(haveCopied));
    }
    if (!state.hasOnlyZooKeeperBrokers()) {
      steps.add(
          compared.restarting(
              "the brokers forget the controllers", List.of(), restart(withZooKeeper())));
    }
    return steps;
  }

  /** The cluster has no controller between the stop and the hand-over, so nothing else is there. */
  private Stage handOver(boolean areAllServing) {
    Brokers former = withZooKeeper();
    Gate upToDate = new ZooKeeperUpToDate(former, records);
    InZooKeeper ensemble = records.ensemble();
    List<Step> steps = new ArrayList<>();
    // Each controller is asked, because any of them may lag behind.
    controllers
        .reachable()
        .forEach(each -> steps.add(new EpochsCarriedOver(former, ensemble, each)));
    steps.add(
        KafkaStep.of(
            former,
            "controller returned to the brokers",
            Duration.ofMinutes(2),
            new MigrationQuery.ReturnController(
                ensemble.servers(), ensemble.chroot(), MetadataStore.METADATA_MILLIS)));
    List<Phase> phases = new ArrayList<>(KraftDirectories.conversion(planContext));
    phases.add(gates(upToDate));
    phases.add(retiring.stop().withGates(List.of(upToDate)).withSteps(steps));
    phases.add(retiring.setAside());
    String text =
        "the controllers stop, a broker takes their place, and their directories are renamed";
    if (!areAllServing) {
      return Stage.transition(text, phases);
    }
    phases.add(gates(new OneController(former)));
    return compared.step(text, phases);
  }

  /** Returns what remains to be done to controllers that the inventory's stage does not have. */
  public List<Phase> retirement() {
    return state.hasControllers() ? List.of(retiring.stop(), retiring.setAside()) : List.of();
  }

  private Brokers withZooKeeper() {
    return brokers.in(MetadataStage.ZOOKEEPER, records.ensemble());
  }

  private List<Phase> controllerPhases() {
    return new ControllerPhases(planContext, controllers).all();
  }

  private List<Phase> restart(Brokers then) {
    return new KafkaPhases(planContext, then).withoutClusterChanges();
  }

  private Gate reached(Point point) {
    return new MigrationReached(brokers, records, point);
  }

  private static Phase gates(Gate... gates) {
    return new Phase(Broker.NAME, "Migration", Map.of()).withGates(List.of(gates));
  }
}
