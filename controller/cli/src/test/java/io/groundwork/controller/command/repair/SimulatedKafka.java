package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.AccountReview;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConsumerGroups;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionCounter;
import io.groundwork.agent.query.PluginScan;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.FakeQuorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One partition on the brokers 0, 1 and 2, with Kafka's habits: the last replica stays in the ISR
 * when it stops, leads again even without its data, and the followers then truncate theirs. In
 * KRaft mode, replicas that leave an ISR of two stay eligible, and only a broker can be asked.
 */
final class SimulatedKafka {
  private static final String LOG = SimulatedHost.LOGS + "/orders-0/log";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Answer REFUSED =
      new Answer.Failure("connection refused", false, SystemError.REFUSED);
  private static final Answer DONE = new Answer.Text("done");

  /** In the order of their brokers' ids. */
  final List<SimulatedHost> hosts = new ArrayList<>();

  Predicate<String> logsIn = user -> false;

  /** The ids of the resources that the cluster has stored. */
  Set<String> stored = new HashSet<>();

  /** The hosts of the controllers or ZooKeeper members. */
  final List<SimulatedHost> quorum = new ArrayList<>();

  /** What no command may do. */
  final List<String> violations = new CopyOnWriteArrayList<>();

  /** Whether a message arrives after every change that leaves two replicas in sync. */
  boolean isWrittenTo;

  /** Whether the cluster has stored unclean.leader.election.enable for the topic. */
  boolean isUnclean;

  /** Whether a gate waits in a run that starts enough voters. */
  BooleanSupplier isMajorityStarting = () -> false;

  /** Whether the voters stand in the members' files. */
  boolean isStatic;

  /** Whether the brokers are the controllers. */
  boolean isCombined;

  /** The last leader of each offline partition, if a test needs it. */
  Map<String, Integer> lastLeaders = Map.of();

  private boolean wasWithoutQuorum;
  private final boolean isKraft;
  private List<Integer> inSync = new ArrayList<>();
  private Set<Integer> eligible = new TreeSet<>();
  private List<Integer> replicas = List.of();
  private List<Integer> registered = List.of();

  SimulatedKafka(boolean isKraft) {
    this.isKraft = isKraft;
  }

  /** All that a command can see or change, apart from the hosts. */
  record State(
      Set<String> stored,
      List<Integer> replicas,
      List<Integer> inSync,
      Set<Integer> eligible,
      List<Integer> registered,
      boolean isWrittenTo) {}

  State state() {
    return new State(
        Set.copyOf(stored), replicas, inSync(), Set.copyOf(eligible), registered, isWrittenTo);
  }

  void restore(State state) {
    stored = new HashSet<>(state.stored());
    replicas = state.replicas();
    inSync = new ArrayList<>(state.inSync());
    eligible = new TreeSet<>(state.eligible());
    registered = state.registered();
    isWrittenTo = state.isWrittenTo();
  }

  /** Ends the writing. Only the order of the replicas' sizes matters, so they get the smallest. */
  void stopProducers() {
    isWrittenTo = false;
    List<Long> sizes =
        hosts.stream()
            .map(each -> messages(each.brokerId))
            .filter(size -> size > 0)
            .distinct()
            .sorted()
            .toList();
    hosts.forEach(each ->
        each.files.computeIfPresent(
            LOG, (path, size) -> Integer.toString(sizes.indexOf(Long.valueOf(size)) + 1)));
  }

  void createTopic() {
    replicas = List.of(0, 1, 2);
    inSync.addAll(replicas);
    isWrittenTo = true;
    settle();
  }

  void forgetEligible(int broker) {
    eligible.remove(broker);
  }

  boolean hasTopic() {
    return !replicas.isEmpty();
  }

  long messages(int broker) {
    return Long.parseLong(hosts.get(broker).files.getOrDefault(LOG, "0"));
  }

  List<Integer> inSync() {
    return List.copyOf(inSync);
  }

  int voterId(SimulatedHost host) {
    return host.brokerId + (isCombined ? 0 : 3000);
  }

  String voterUnit() {
    if (isCombined) {
      return Broker.UNIT;
    }
    return isKraft ? Controllers.UNIT : ZooKeeper.UNIT;
  }

  String voterData() {
    if (isCombined) {
      return SimulatedHost.LOGS;
    }
    return isKraft ? "/var/lib/kafka-controller" : "/var/lib/zookeeper";
  }

  /** Returns those that run. */
  List<SimulatedHost> voters() {
    return quorum.stream().filter(each -> each.running.contains(voterUnit())).toList();
  }

  /** An empty voter that completes a majority may outvote the one with the newest metadata. */
  void joinEmpty(SimulatedHost voter) {
    if (hasTopic() && !hasQuorum()) {
      violations.add("the empty voter on " + voter.host() + " started without a quorum");
    }
  }

  private boolean hasQuorum() {
    return voters().size() > quorum.size() / 2;
  }

  /** Lets the controller notice what has started or stopped, and the followers catch up. */
  synchronized void settle() {
    if (!hasQuorum()) {
      wasWithoutQuorum = true;
      return;
    }
    if (isCombined && wasWithoutQuorum && !inSync.isEmpty()) {
      // All former sessions expire before a broker can register again.
      eligible = new TreeSet<>(Set.of(inSync.get(inSync.size() - 1)));
      inSync.clear();
    }
    wasWithoutQuorum = false;
    notifyAll();
    registered =
        hosts.stream()
            .filter(each -> each.running.contains(Broker.UNIT))
            .filter(each ->
                !each.list(UnitDropIns.place(Broker.UNIT)).contains(RecoveryFiles.CONTROLLER_ONLY))
            .map(each -> each.brokerId)
            .toList();
    for (Integer id : replicas) {
      if (!registered.contains(id)
          && inSync.remove(/* element */ id)
          && inSync.size() < (isKraft ? 2 : 1)) {
        eligible.add(id);
      }
      if (registered.contains(id)
          && hosts.get(id).files.putIfAbsent(LOG, "0") == null
          && eligible.size() > 1) {
        eligible.remove(id);
      }
    }
    Stream.concat(inSync().stream(), eligible.stream())
        .filter(registered::contains)
        .findFirst()
        .ifPresent(this::lead);
  }

  /** Holds a host until its peers have started, because the time of its gates passes at once. */
  private synchronized void awaitQuorum() {
    long end = System.nanoTime() + PATIENCE.toNanos();
    try {
      while (!hasQuorum() && isMajorityStarting.getAsBoolean()) {
        assertThat(end - System.nanoTime())
            .as("the time left for a majority to start")
            .isPositive();
        wait(PATIENCE.toMillis());
      }
    } catch (InterruptedException e) {
      // A failed peer has ended the run. GatePoller notices the interrupt after the answer.
      Thread.currentThread().interrupt();
    }
  }

  private void lead(int leader) {
    lastLeaders = Map.of();
    inSync.clear();
    replicas.stream().filter(registered::contains).forEach(inSync::add);
    eligible.removeIf(id -> inSync.size() > 1 || inSync.contains(id));
    long end = messages(leader) + (isWrittenTo && inSync.size() > 1 ? 1 : 0);
    inSync.forEach(id -> hosts.get(id).files.put(LOG, Long.toString(end)));
  }

  synchronized Answer answer(SimulatedHost host, NodeQuery<?> query) {
    Answer ofCopy = SimulatedCopies.answer(this, host, query);
    if (ofCopy != null) {
      return ofCopy;
    } else if (query instanceof NodeQuery.Names names) {
      return new HostAnswer.Listings(
          names.directories().stream()
              .distinct()
              .filter(each -> !host.list(each).isEmpty())
              .collect(Collectors.toMap(each -> each, host::list)));
    } else if (query instanceof NodeQuery.Metric metric) {
      boolean fails =
          metric.name().startsWith("kafka_")
              && host.files.getOrDefault("/etc/kafka/metrics.yaml", "").contains("value: -1");
      return fails
          ? new Answer.Failure("counters cannot have a negative value", false)
          : new Answer.Text(metric.name() + " 1");
    } else if (query instanceof NodeQuery.ReplicaEnds) {
      long end = messages(host.brokerId);
      return new HostAnswer.ReplicaEnds(
          host.list(SimulatedHost.LOGS).contains("orders-0")
              ? Map.of("orders-0", new HostAnswer.ReplicaEnd(new LogEnd(0, end), end, ""))
              : Map.of());
    } else if (query instanceof NodeQuery.Connect to) {
      if (hosts.stream().anyMatch(each -> each.address.equals(to.host()) && each.isOff())) {
        return new Answer.Failure("No route to host", false, SystemError.NO_ROUTE);
      }
      return hosts.stream()
              .anyMatch(each ->
                  each.address.equals(to.host())
                      && (Set.of(9092, 9094, 9095).contains(to.port())
                          ? each.running.contains(Broker.UNIT)
                          : voters().contains(each)))
          ? DONE
          : REFUSED;
    } else if (query instanceof NodeQuery.ConfigurationText text) {
      return new Answer.Text(host.files.getOrDefault(text.path(), ""));
    } else if (query instanceof NodeQuery.TlsClient) {
      return DONE;
    } else if (query instanceof PluginScan) {
      return new HostAnswer.Plugins("", List.of(), "there are no plug-ins");
    } else if (query instanceof ConnectQuery.Health) {
      return host.running.contains(Worker.UNIT)
          ? new ConnectAnswer.Started(isKraft ? "4.4.0" : "3.9.1", "id", null)
          : REFUSED;
    } else if (query instanceof ConnectQuery.Connectors) {
      return host.running.contains(Worker.UNIT) ? new ConnectAnswer.Connectors(Map.of()) : REFUSED;
    } else if (query instanceof NodeQuery.UnitWork work) {
      return host.running.contains(work.unit())
          ? FakeAnswers.running(7, 0L, "")
          : FakeAnswers.stopped("inactive", "dead", 60L);
    }
    awaitQuorum();
    return hasQuorum() ? askQuorum(host, query) : REFUSED;
  }

  private Answer askQuorum(SimulatedHost host, NodeQuery<?> query) {
    if (query instanceof NodeQuery.Srvr) {
      int rank = voters().indexOf(host);
      String first = quorum.size() == 1 ? "standalone" : "leader";
      return rank < 0
          ? REFUSED
          : new Answer.Text("Zxid: 0x1\nMode: " + (rank > 0 ? "follower" : first));
    } else if (query instanceof KafkaQuery.Quorum || query instanceof KafkaQuery.StaticQuorum) {
      FakeQuorum state = FakeQuorum.of().active(voterId(voters().get(0)));
      quorum.forEach(each -> state.voter(voterId(each), voters().contains(each) ? 0 : 60_000));
      return state.answer(host.host(), query);
    } else if (query instanceof KafkaQuery.RemoveVoter removal) {
      quorum.removeIf(each -> removal.id() == 3000 + each.brokerId);
      return DONE;
    } else if (query instanceof NodeQuery.ZkTree tree) {
      String chroot = tree.roots().get(0).replace("/brokers/ids", "");
      Map<String, String> znodes = new TreeMap<>();
      for (int id : registered) {
        znodes.put(
            chroot + "/brokers/ids/" + id,
            "{\"endpoints\":[\""
                + (isEncrypted() ? "CERTIFICATE" : "PLAINTEXT")
                + "://"
                + endpoint(id)
                + "\"]}");
        znodes.put(chroot + "/controller", "{\"brokerid\":" + controller() + "}");
      }
      if (isUnclean && tree.roots().get(0).endsWith("/config/brokers")) {
        znodes.put(
            tree.roots().get(1), "{\"config\":{\"unclean.leader.election.enable\":\"true\"}}");
      }
      return new ClusterAnswer.Znodes(znodes);
    } else if (query instanceof KafkaQuery.TopicValues) {
      return new ClusterAnswer.TopicValues(Map.of("orders", Boolean.toString(isUnclean)));
    } else if (isKraft && registered.isEmpty()) {
      return query instanceof KafkaQuery.Settings settings && settings.isController()
          ? askBroker(query)
          : REFUSED;
    } else if (query instanceof KafkaQuery.Partitions count) {
      PartitionCounter counter = new PartitionCounter(count, registered);
      counter.add(2, partitions(!isKraft));
      return new Answer.Partitions(registered, controller(), replicas, counter.counts());
    } else if (query instanceof KafkaQuery.Assignments of) {
      return new Answer.AssignedPartitions(
          registered,
          replicas.stream().anyMatch(of.on()::contains) ? partitions(true) : List.of(),
          lastLeaders);
    } else if (query instanceof NodeQuery.Trial<?>) {
      return DONE;
    }
    return registered.isEmpty() ? REFUSED : askBroker(query);
  }

  private Answer askBroker(NodeQuery<?> query) {
    if (query instanceof KafkaQuery.Registry) {
      return new ClusterAnswer.Registry(
          registered.stream().collect(Collectors.toMap(id -> id, this::endpoint)), controller());
    } else if (query instanceof KafkaQuery.Layout) {
      List<Long> bytes =
          replicas.stream().map(id -> registered.contains(id) ? messages(id) : -1).toList();
      int leader = inSync.isEmpty() ? -1 : inSync.get(0);
      return new Answer.Layout(
          registered,
          partitions(!isKraft).stream()
              .map(each ->
                  new Answer.PartitionLayout(
                      "orders", 0, leader, replicas, each.inSync(), List.of(), List.of(), bytes))
              .toList());
    } else if (query instanceof KafkaQuery.Settings settings) {
      return new Answer.Settings(nothingFor(settings.nodes()), Map.of());
    } else if (query instanceof KafkaQuery.Members) {
      return new Answer.Members(
          false,
          hosts.stream()
              .filter(each -> each.running.contains(Worker.UNIT))
              .collect(
                  Collectors.toMap(
                      SimulatedHost::host, each -> "connect-" + each.address + ":8083")));
    } else if (query instanceof KafkaQuery.ReviewAccounts) {
      return new AccountReview(
          true, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
    } else if (query instanceof TopicQuery.Describe) {
      return new TopicAnswer.Topics(registered, Map.of(), List.of("orders"));
    } else if (query instanceof TopicQuery.Leaders) {
      return new TopicAnswer.Leaders(inSync.isEmpty() ? Map.of() : Map.of(inSync.get(0), 1));
    } else if (query instanceof KafkaQuery.Groups) {
      ConsumerGroups.Some none = new ConsumerGroups.Some(0, List.of());
      return new ConsumerGroups(0, none, none, none, none, none, List.of(), null);
    } else if (query instanceof KafkaQuery.Accounts) {
      return new ClusterAnswer.Accounts(Map.of());
    } else if (query instanceof LoginQuery.Passwords accounts) {
      return new ClusterAnswer.Accounts(
          accounts.passwords().keySet().stream()
              .filter(logsIn)
              .collect(
                  Collectors.toMap(user -> KafkaQuery.Accounts.USER + user, user -> "granted")));
    } else if (query instanceof KafkaQuery.OfflineDirectories) {
      return new Answer.OfflineDirectories(nothingFor(registered), Map.of());
    } else if (query instanceof KafkaQuery.Reassign reassign) {
      reassign(reassign.moves().get(0).to());
    } else if (query instanceof KafkaQuery.ElectSurvivors && inSync.isEmpty()) {
      eligible.clear();
      lead(replicas.stream().filter(registered::contains).findFirst().orElseThrow());
    }

    return query instanceof NodeQuery.ReadOnly<?>
        ? new Answer.Failure("not simulated: " + query, true)
        : DONE;
  }

  /** With ZooKeeper, a move ends only when all its targets are in sync; else the added ones. */
  void reassign(List<Integer> targets) {
    boolean isReordered = replicas.size() == targets.size() && replicas.containsAll(targets);
    if (!isReordered) {
      if (inSync.isEmpty()
          || targets.stream()
              .anyMatch(id -> !registered.contains(id) && !(isKraft && replicas.contains(id)))) {
        violations.add("the move from " + replicas + " to " + targets + " never ends");
        return;
      }
      String log = hosts.get(inSync.get(0)).files.get(LOG);
      targets.stream()
          .filter(registered::contains)
          .forEach(id -> hosts.get(id).files.put(LOG, log));
      inSync.clear();
      targets.stream().filter(registered::contains).forEach(inSync::add);
      eligible.retainAll(targets);
    }
    replicas = targets;
  }

  private static <T> Map<Integer, List<T>> nothingFor(List<Integer> ids) {
    return ids.stream().collect(Collectors.toMap(id -> id, id -> List.of()));
  }

  private List<Answer.PartitionReplicas> partitions(boolean withEligible) {
    List<Integer> complete =
        replicas.stream()
            .filter(id -> inSync.contains(id) || (withEligible && eligible.contains(id)))
            .toList();
    return replicas.isEmpty()
        ? List.of()
        : List.of(new Answer.PartitionReplicas("orders", 0, replicas, complete));
  }

  private int controller() {
    return isKraft ? voterId(voters().get(0)) : registered.stream().reduce(-1, Math::max);
  }

  private String endpoint(int broker) {
    return hosts.get(broker).address + (isEncrypted() ? ":9095" : ":9092");
  }

  private boolean isEncrypted() {
    return hosts.stream()
        .map(each -> each.files.get(ServiceUnit.record(Broker.UNIT) + Broker.PROPERTIES))
        .allMatch(started -> started == null || started.contains("\nlisteners=CERTIFICATE"));
  }
}
