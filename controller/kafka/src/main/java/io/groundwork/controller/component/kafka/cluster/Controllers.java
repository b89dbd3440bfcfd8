package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The controllers of a Kafka cluster without ZooKeeper, sorted by id: processes that keep the
 * cluster's metadata and elect an active one among themselves. In an adopted cluster, they may be
 * the processes of brokers.
 *
 * @param all those of the inventory
 * @param unreachable names of the hosts that cannot be reached, or whose controller a repair leaves
 *     down
 */
public record Controllers(List<Controller> all, List<String> unreachable) {

  /** The name of the component, and of its unit without the extension. */
  public static final String NAME = "kafka-controller";

  public static final String UNIT = NAME + ".service";

  public static final String PROPERTIES = "/etc/kafka-controller/controller.properties";

  public static final String BOOTSTRAP = "controller.quorum.bootstrap.servers";
  public static final String VOTERS = "controller.quorum.voters";

  private static final int QUORUM_MILLIS = 4000;

  /** The first handshake of a Java process takes seconds on a busy host. */
  private static final int HANDSHAKE_MILLIS = 4000;

  private static final Function<PlanContext, Optional<Controllers>> READ = Controllers::read;

  /**
   * Returns the controllers of a plan context. Empty if there are none, if one does not take part
   * in the run or has no known id, or if none can be reached.
   */
  public static Optional<Controllers> of(PlanContext planContext) {
    return planContext.once(READ);
  }

  private static Optional<Controllers> read(PlanContext planContext) {
    return of(planContext, KafkaListeners.of(planContext));
  }

  /** Returns the same controllers with listeners for a step towards the wanted ones. */
  public static Optional<Controllers> of(PlanContext planContext, KafkaListeners listeners) {
    List<Controller> all = new ArrayList<>();
    List<String> unreachable = new ArrayList<>();
    for (Host host : hosts(planContext.inventory())) {
      Integer id = planContext.takesPart(host) ? id(host, planContext.facts(host)) : null;
      if (id == null) {
        return Optional.empty();
      }
      if (planContext.isAway(host, isCombined(host) ? Broker.NAME : NAME)) {
        unreachable.add(host.name());
      }
      all.add(
          new Controller(
              host, id, settings(host), process(host, planContext.facts(host)), listeners));
    }
    all.sort(Comparator.comparingInt(Controller::id));
    return all.size() == unreachable.size()
        ? Optional.empty()
        : Optional.of(new Controllers(List.copyOf(all), List.copyOf(unreachable)));
  }

  /** Returns the hosts with a controller, in its own process or in that of their broker. */
  public static List<Host> hosts(Inventory inventory) {
    return inventory.hosts().values().stream().filter(h -> h.has(NAME) || isCombined(h)).toList();
  }

  /** Checks whether the broker on a host is a controller, too. */
  public static boolean isCombined(Host host) {
    return host.has(Broker.NAME) && Broker.settings(host).combined();
  }

  /** Returns what the controller on a host was last started with. */
  static RunningProcess process(Host host, Facts facts) {
    return isCombined(host) ? RunningProcess.ofBroker(facts) : RunningProcess.ofController(facts);
  }

  /** Returns the listener that the properties of an adopted controller define; else null. */
  public static @Nullable ControllerListener keptListener(Host host) {
    Map<String, String> properties =
        isCombined(host) ? Broker.settings(host).properties() : settings(host).properties();
    return ControllerListener.of(KeptListeners.of(host, properties));
  }

  /** Returns the id from the inventory, else the one on the disk; null if neither is known. */
  public static @Nullable Integer id(Host host, Facts facts) {
    if (isCombined(host)) {
      return BrokerId.of(host, facts).id();
    }
    Integer configured = new InstalledMachine(facts).knownId(settings(host).id(), NAME);
    MetaProperties disk = MetaProperties.of(facts, settings(host).dataDir());
    if (disk == null || disk.nodeId().isEmpty()) {
      return configured;
    }
    Integer stored = Integer.valueOf(disk.nodeId());
    return configured == null || configured.equals(stored) ? stored : null;
  }

  /**
   * Returns the ids of the brokers, with which the controllers share one number space, and whose
   * each of them is.
   */
  public static Map<Integer, String> brokerIds(PlanContext planContext) {
    Map<Integer, String> ids = new HashMap<>();
    for (Host host : planContext.inventory().with(Broker.NAME)) {
      Integer id =
          BrokerId.of(host, planContext.facts().getOrDefault(host.name(), Facts.NONE)).id();
      if (id != null) {
        ids.putIfAbsent(id, "the broker on " + host.name());
      }
    }
    return ids;
  }

  /** Returns the settings of a host that is a controller. In a broker, they are the broker's. */
  public static KafkaControllerSettings settings(Host host) {
    if (host.has(NAME) || !isCombined(host)) {
      return host.settings(NAME, KafkaControllerSettings.class);
    }
    KafkaSettings kafka = Broker.settings(host);
    // Validation reports a missing listener or directory.
    ControllerListener listener = keptListener(host);
    String first = kafka.logDirs().stream().findFirst().orElse("");
    return new KafkaControllerSettings(
        listener == null ? 0 : listener.bound().port(),
        kafka.heap(),
        kafka.jvmOptions(),
        kafka.logging(),
        kafka.properties().getOrDefault(RunningProcess.METADATA_DIR, first),
        kafka.properties(),
        kafka.id());
  }

  /**
   * Returns the settings of Kafka for a controller: those of the broker on its host, or of the
   * first broker if it has none. The inventory has at least one broker.
   */
  public static KafkaSettings kafka(Inventory inventory, Host host) {
    return Broker.settings(
        host.has(Broker.NAME)
            ? host
            : inventory.with(Broker.NAME).stream()
                .min(Comparator.comparing(Host::name))
                .orElseThrow());
  }

  /** Checks whether an address of the form host:port belongs to the controller on a host. */
  public static boolean isAt(String endpoint, Host host) {
    String any = IpAddresses.endpoint(host.address(), 1);
    ControllerListener kept = keptListener(host);
    return endpoint.startsWith(any.substring(0, any.length() - 1))
        || (kept != null && kept.isNamedBy(endpoint, host));
  }

  /** Returns the controllers whose hosts can be reached. */
  public List<Controller> reachable() {
    return all.stream().filter(c -> !unreachable.contains(c.name())).toList();
  }

  /** Returns those of them that have a process of their own. */
  public List<Controller> separate() {
    return reachable().stream().filter(c -> !c.isCombined()).toList();
  }

  /** Checks whether the voters stand in the controllers' files, and not in the metadata. */
  public boolean isStatic() {
    return all.stream()
            .anyMatch(c ->
                !c.process().voters().isEmpty()
                    || !QuorumLines.storedVoters(c.host(), c.process().facts()).isEmpty())
        && all.stream().noneMatch(c -> QuorumLines.isDynamic(c.host(), c.process().facts()));
  }

  /** Checks whether the voters cannot change: they are static, or in the brokers' processes. */
  public boolean isFixed() {
    return isStatic() || all.stream().anyMatch(Controller::isCombined);
  }

  /** Reads the state of the quorum. */
  public QueryResult<Answer.Quorum> quorum(NodeQueries nodeQueries) {
    boolean isPlain = all.stream().allMatch(Controller::isReachedInPlainText);
    return quorum(QUORUM_MILLIS + (isPlain ? 0 : HANDSHAKE_MILLIS), nodeQueries);
  }

  /** Reads it within another time limit. */
  public QueryResult<Answer.Quorum> quorum(int millis, NodeQueries nodeQueries) {
    return nodeQueries.ask(
        queryHost(),
        isStatic()
            ? new KafkaQuery.StaticQuorum(servers(), millis)
            : new KafkaQuery.Quorum(servers(), millis));
  }

  /** Returns the addresses of the reachable controllers, separated by commas. */
  public String servers() {
    return String.join(",", reachable().stream().map(Controller::servers).toList());
  }

  public Controller controllerOn(String host) {
    return all.stream()
        .filter(c -> c.name().equals(host))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(host + " is not a controller"));
  }

  /** Returns the host that sends queries. */
  public String queryHost() {
    return queryHost(
        RunningProcess.preferStarted(reachable(), Controller::process)
            .map(Controller::host)
            .toList());
  }

  /**
   * Selects the host that sends queries, preferably the one that also sends those for the brokers:
   * one probe then serves both components.
   */
  public static String queryHost(List<Host> hosts) {
    return hosts.stream()
        .min(
            Comparator.<Host, Boolean>comparing(h -> !h.has(Broker.NAME)).thenComparing(Host::name))
        .orElseThrow()
        .name();
  }
}
