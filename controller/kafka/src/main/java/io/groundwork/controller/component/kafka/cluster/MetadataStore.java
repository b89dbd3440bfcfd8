package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.component.zookeeper.ZooKeeperListeners;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The place at which the state of a cluster's brokers and partitions is read. */
public sealed interface MetadataStore {
  int METADATA_MILLIS = 8000;

  /** Returns the same place for the queries that count or list partitions. */
  MetadataSource source(Brokers brokers);

  /** Reads the registered brokers and the controller. All gates send the same query. */
  BrokerRegistry registry(Brokers brokers, NodeQueries nodeQueries) throws UnreadableException;

  /** Checks whether it answers, according to the facts. */
  boolean isServing(Brokers brokers, PlanContext planContext);

  /** Checks whether the cluster has not stored anything yet: a first installation. */
  boolean isNew(Brokers brokers, PlanContext planContext);

  /** Checks whether it answers only while a broker runs. */
  default boolean needsBroker() {
    return this instanceof InControllers;
  }

  /** Checks whether the id that the metadata name belongs to a controller that can act. */
  boolean isActive(int controller, Collection<Integer> registered);

  /**
   * Returns the id of the controller; -1 if there is none.
   *
   * @param reported the id that came with an answer from here
   */
  default int controller(int reported, NodeQueries nodeQueries) {
    return reported;
  }

  /** Returns the place that answers as long as the brokers run as they were last started. */
  static MetadataStore of(PlanContext planContext, KafkaListeners listeners) {
    MigrationState state = MigrationState.of(planContext);
    boolean hasEnsemble = !planContext.inventory().with(ZooKeeper.NAME).isEmpty();
    // A broker that is rebuilt now does not register in ZooKeeper any more.
    boolean isLeaving = state.wanted() == MetadataStage.MIGRATING && state.hasOnlyBridgedBrokers();
    boolean isInZooKeeper =
        state.brokers().isEmpty()
            ? state.wanted().hasZooKeeperBrokers()
            : hasEnsemble && !state.hasKraftBroker() && !isLeaving;
    if (isInZooKeeper) {
      InZooKeeper zookeeper = InZooKeeper.of(planContext);
      return state.brokers().contains(MetadataStage.BRIDGED)
          ? Controllers.of(planContext, listeners).map(zookeeper::ledBy).orElse(zookeeper)
          : zookeeper;
    }
    return new InControllers(
        state.hasZooKeeperBroker() ? Controllers.of(planContext, listeners).orElse(null) : null);
  }

  /**
   * The metadata in ZooKeeper.
   *
   * @param servers the members that are asked; an unreachable one would delay each query by seconds
   * @param chroot path below which the cluster's state is; empty for the root
   * @param controllers ids of the controllers that may take the place of a broker's during a
   *     migration
   */
  record InZooKeeper(String servers, String chroot, Set<Integer> controllers)
      implements MetadataStore {

    /** Describes a cluster whose controller is one of its brokers. */
    public InZooKeeper(String servers, String chroot) {
      this(servers, chroot, Set.of());
    }

    /** Returns the same place for a cluster that one of these controllers may lead. */
    public InZooKeeper ledBy(Controllers others) {
      return new InZooKeeper(
          servers, chroot, others.all().stream().map(Controller::id).collect(Collectors.toSet()));
    }

    /** Returns the ensemble of an inventory that has brokers. */
    public static InZooKeeper of(PlanContext planContext) {
      List<Host> reachable =
          planContext.hostsWith(ZooKeeper.NAME).stream()
              .filter(host -> !planContext.isAway(host, ZooKeeper.NAME))
              .toList();
      List<Host> asked =
          reachable.isEmpty() ? planContext.inventory().with(ZooKeeper.NAME) : reachable;
      return new InZooKeeper(
          String.join(",", ZooKeeper.endpoints(asked, ZooKeeperListeners.of(planContext))),
          Broker.settings(planContext.inventory().with(Broker.NAME).get(0)).zookeeperPath());
    }

    /** Reads znodes below the chroot, and returns their data by their paths without it. */
    public Map<String, String> read(
        String host, List<String> paths, int depth, NodeQueries nodeQueries)
        throws UnreadableException {
      List<String> roots = paths.stream().map(path -> chroot + path).toList();
      NodeQuery.ZkTree query = new NodeQuery.ZkTree(servers, roots, depth, METADATA_MILLIS);
      Map<String, String> znodes = new TreeMap<>();
      UnreadableException.expect(nodeQueries.ask(host, query))
          .byPath()
          .forEach((path, data) -> znodes.put(path.substring(chroot.length()), data));
      return znodes;
    }

    @Override
    public MetadataSource source(Brokers brokers) {
      return MetadataSource.ofZooKeeper(servers, chroot);
    }

    @Override
    public BrokerRegistry registry(Brokers brokers, NodeQueries nodeQueries)
        throws UnreadableException {
      return BrokerRegistry.ofZnodes(
          read(brokers.queryHost(), BrokerRegistry.ZNODES, 1, nodeQueries));
    }

    @Override
    public boolean isServing(Brokers brokers, PlanContext planContext) {
      return ZooKeeper.isServing(planContext);
    }

    @Override
    public boolean isNew(Brokers brokers, PlanContext planContext) {
      return ZooKeeper.isNew(planContext);
    }

    @Override
    public boolean isActive(int controller, Collection<Integer> registered) {
      return registered.contains(controller) || controllers.contains(controller);
    }
  }

  /**
   * The metadata of the controllers, which are read through the brokers.
   *
   * @param asked the controllers, if they must be asked for the active one: a broker that still
   *     runs with ZooKeeper cannot say it
   */
  record InControllers(@Nullable Controllers asked) implements MetadataStore {

    /** Describes a cluster in which no broker runs with ZooKeeper. */
    public InControllers() {
      this(null);
    }

    @Override
    public int controller(int reported, NodeQueries nodeQueries) {
      if (asked == null || reported >= 0) {
        return reported;
      }
      return asked.quorum(METADATA_MILLIS, nodeQueries).mapOrElse(Answer.Quorum::leader, -1);
    }

    @Override
    public MetadataSource source(Brokers brokers) {
      return MetadataSource.ofBrokers(brokers.servers());
    }

    @Override
    public BrokerRegistry registry(Brokers brokers, NodeQueries nodeQueries)
        throws UnreadableException {
      KafkaQuery.Registry query = new KafkaQuery.Registry(brokers.servers(), METADATA_MILLIS);
      BrokerRegistry registry =
          BrokerRegistry.ofBrokers(
              UnreadableException.expect(nodeQueries.ask(brokers.queryHost(), query)),
              brokers.all().get(0).listenerName());
      int active = controller(Objects.requireNonNullElse(registry.controller(), -1), nodeQueries);
      return new BrokerRegistry(registry.endpoints(), active < 0 ? null : active);
    }

    @Override
    public boolean isServing(Brokers brokers, PlanContext planContext) {
      return brokers.all().stream().anyMatch(broker -> broker.process().isServing());
    }

    @Override
    public boolean isNew(Brokers brokers, PlanContext planContext) {
      return brokers.all().stream()
          .allMatch(broker ->
              broker.process().launch() == null
                  && !BrokerId.hasRun(broker.host(), broker.process().facts()));
    }

    @Override
    public boolean isActive(int controller, Collection<Integer> registered) {
      return controller >= 0;
    }
  }
}
