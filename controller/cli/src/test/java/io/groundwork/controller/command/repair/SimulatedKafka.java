package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionCounter;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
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
import java.util.function.BooleanSupplier;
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
  private static final Answer REFUSED = new Answer.Failure("connection refused", false);
  private static final Answer DONE = new Answer.Text("done");

  /** In the order of their brokers' ids. */
  final List<SimulatedHost> hosts = new ArrayList<>();

  /** The ids of the resources that the cluster has stored. */
  final Set<String> stored = new HashSet<>();

  /** Whether a message arrives after every change that leaves two replicas in sync. */
  boolean isWrittenTo;

  /** Whether a gate waits in a run that starts enough voters. */
  BooleanSupplier isMajorityStarting = () -> false;

  private final boolean isKraft;
  private final List<Integer> inSync = new ArrayList<>();
  private final Set<Integer> eligible = new TreeSet<>();
  private List<Integer> replicas = List.of();
  private List<Integer> registered = List.of();

  SimulatedKafka(boolean isKraft) {
    this.isKraft = isKraft;
  }

  void createTopic() {
    replicas = List.of(0, 1, 2);
    inSync.addAll(replicas);
    isWrittenTo = true;
    settle();
  }

  long messages(int broker) {
    return Long.parseLong(hosts.get(broker).files.getOrDefault(LOG, "0"));
  }

  List<Integer> inSync() {
    return List.copyOf(inSync);
  }

  List<SimulatedHost> voters() {
    return hosts.stream()
        .filter(each -> each.running.contains(isKraft ? Controllers.UNIT : ZooKeeper.UNIT))
        .toList();
  }

  private boolean hasQuorum() {
    return voters().size() > hosts.size() / 2;
  }

  /** Lets the controller notice what has started or stopped, and the followers catch up. */
  synchronized void settle() {
    if (!hasQuorum()) {
      return;
    }
    notifyAll();
    registered =
        hosts.stream()
            .filter(each -> each.running.contains(Broker.UNIT))
            .map(each -> each.brokerId)
            .toList();
    for (Integer id : replicas) {
      if (!registered.contains(id) && inSync.remove(id) && inSync.size() < (isKraft ? 2 : 1)) {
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
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private void lead(int leader) {
    inSync.clear();
    replicas.stream().filter(registered::contains).forEach(inSync::add);
    eligible.removeIf(id -> inSync.size() > 1 || inSync.contains(id));
    long end = messages(leader) + (isWrittenTo && inSync.size() > 1 ? 1 : 0);
    inSync.forEach(id -> hosts.get(id).files.put(LOG, Long.toString(end)));
  }

  synchronized Answer answer(SimulatedHost host, NodeQuery<?> query) {
    if (query instanceof NodeQuery.Names names) {
      return new HostAnswer.Listings(
          names.directories().stream()
              .distinct()
              .filter(each -> !host.list(each).isEmpty())
              .collect(Collectors.toMap(each -> each, host::list)));
    } else if (query instanceof NodeQuery.Connect to) {
      return hosts.stream()
              .anyMatch(
                  each ->
                      each.address.equals(to.host())
                          && (to.port() == 9092
                              ? each.running.contains(Broker.UNIT)
                              : voters().contains(each)))
          ? DONE
          : REFUSED;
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
      return rank < 0
          ? REFUSED
          : new Answer.Text("Zxid: 0x1\nMode: " + (rank == 0 ? "leader" : "follower"));
    } else if (query instanceof KafkaQuery.Quorum) {
      FakeQuorum quorum = FakeQuorum.of().active(controller());
      hosts.forEach(
          each -> quorum.voter(3000 + each.brokerId, voters().contains(each) ? 0 : 60_000));
      return quorum.answer(host.host(), query);
    } else if (query instanceof NodeQuery.ZkTree tree) {
      String chroot = tree.roots().get(0).replace("/brokers/ids", "");
      Map<String, String> znodes = new TreeMap<>();
      for (int id : registered) {
        znodes.put(
            chroot + "/brokers/ids/" + id,
            "{\"endpoints\":[\"PLAINTEXT://" + endpoint(id) + "\"]}");
        znodes.put(chroot + "/controller", "{\"brokerid\":" + controller() + "}");
      }
      return new ClusterAnswer.Znodes(znodes);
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
          registered, replicas.stream().anyMatch(of.on()::contains) ? partitions(true) : List.of());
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
              .map(
                  each ->
                      new Answer.PartitionLayout(
                          "orders",
                          0,
                          leader,
                          replicas,
                          each.inSync(),
                          List.of(),
                          List.of(),
                          bytes))
              .toList());
    } else if (query instanceof KafkaQuery.Settings settings) {
      return new Answer.Settings(nothingFor(settings.nodes()), Map.of());
    } else if (query instanceof KafkaQuery.OfflineDirectories) {
      return new Answer.OfflineDirectories(nothingFor(registered), Map.of());
    } else if (query instanceof KafkaQuery.Reassign reassign) {
      replicas = reassign.moves().get(0).to();
    } else if (query instanceof KafkaQuery.ElectSurvivors && inSync.isEmpty()) {
      eligible.clear();
      lead(replicas.stream().filter(registered::contains).findFirst().orElseThrow());
    }
    return query instanceof NodeQuery.ReadOnly<?>
        ? new Answer.Failure("not simulated: " + query, true)
        : DONE;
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
    return isKraft ? 3000 + voters().get(0).brokerId : registered.stream().reduce(-1, Math::max);
  }

  private String endpoint(int broker) {
    return hosts.get(broker).address + ":9092";
  }
}
