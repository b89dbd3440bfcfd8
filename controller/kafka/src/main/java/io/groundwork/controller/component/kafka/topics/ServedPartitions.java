package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that serve while full brokers still run. These brokers restart one at a time, and
 * each waits until the others have taken its place. What no order can protect is named beforehand.
 *
 * @param order the running brokers; those that already lack most replicas come first
 * @param needed for each of their ids, the other in-sync replicas that its stop needs, by partition
 * @param lagging the ids of the brokers with replicas that are offline or out of sync
 * @param interrupted the topics that lose their leader, or fall below min.insync.replicas
 * @param unknown why the partitions could not be read; null if they were
 */
record ServedPartitions(
    List<FullBroker> order,
    Map<Integer, Map<String, Integer>> needed,
    Set<Integer> lagging,
    Set<String> interrupted,
    @Nullable String unknown) {

  /**
   * @param returning the ids of the full brokers that have room after their restart
   * @param givenUp topics that need not serve
   */
  static ServedPartitions read(FullDisks disks, Set<Integer> returning, Set<String> givenUp) {
    List<FullBroker> order =
        new ArrayList<>(disks.full().stream().filter(FullBroker::isRunning).toList());
    Map<String, TopicState> topics = new TreeMap<>();
    try {
      if (!order.isEmpty()) {
        TopicReader reader = ClusterTopics.reader(disks.brokers(), disks.run().nodeQueries());
        topics.putAll(ClusterTopics.readAll(reader));
        topics.putAll(reader.describe(List.copyOf(TopicState.INTERNAL)).byName());
      }
    } catch (IOException e) {
      return new ServedPartitions(
          order,
          Map.of(),
          order.stream().map(FullBroker::id).collect(Collectors.toSet()),
          Set.of(),
          String.valueOf(e.getMessage()));
    }
    Map<Integer, Long> lags =
        topics.values().stream()
            .flatMap(each -> each.partitions().stream())
            .flatMap(each -> each.replicas().stream().filter(id -> !serving(each).contains(id)))
            .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
    order.sort(Comparator.comparingLong(each -> -lags.getOrDefault(each.id(), 0L)));
    topics.keySet().removeAll(givenUp);
    ServedPartitions served =
        new ServedPartitions(order, new HashMap<>(), lags.keySet(), new TreeSet<>(), null);
    Set<Integer> back = new HashSet<>(returning);
    order.forEach(each -> back.remove(each.id()));
    for (FullBroker each : order) {
      topics.forEach((name, topic) -> served.addNeeds(each.id(), name, topic, back));
      if (returning.contains(each.id())) {
        back.add(each.id());
      }
    }
    return served;
  }

  /** With ZooKeeper, the last replica stays in the ISR of a partition without a leader. */
  private static List<Integer> serving(TopicState.Partition partition) {
    return partition.leader() < 0 ? List.of() : partition.inSync();
  }

  private void addNeeds(int broker, String name, TopicState topic, Set<Integer> back) {
    for (int number = 0; number < topic.partitions().size(); number++) {
      TopicState.Partition partition = topic.partitions().get(number);
      List<Integer> serving = serving(partition);
      if (serving.contains(broker)) {
        int wanted = serving.size() >= topic.minInSync() ? topic.minInSync() : 1;
        int possible =
            (int)
                partition.replicas().stream()
                    .filter(id -> id != broker && (serving.contains(id) || back.contains(id)))
                    .count();
        needed
            .computeIfAbsent(broker, id -> new TreeMap<>())
            .put(name + "-" + number, Math.min(wanted, possible));
        if (possible < wanted) {
          interrupted.add(name);
        }
      }
    }
  }

  /** Names what the restarts interrupt; empty if all partitions go on serving. */
  Optional<Finding> warning() {
    if (unknown == null && interrupted.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(
            null,
            KafkaChecklist.KAFKA_RESTART,
            unknown == null
                ? "the restarts interrupt " + Format.shortList(List.copyOf(interrupted))
                : "the restarts may interrupt any topic",
            unknown == null
                ? "no order of the full brokers leaves enough replicas in sync"
                : "the partitions cannot be read: " + unknown,
            "To avoid that, enlarge the full disks instead."));
  }

  List<Gate> stopGates(Brokers brokers, FullBroker stopping) {
    Map<String, Integer> needs = needed.get(stopping.id());
    return needs == null ? List.of() : List.of(new OthersServe(brokers, stopping.broker(), needs));
  }

  /** Unlike {@code BrokersCanStop}, it does not wait for replicas on disks that are still full. */
  private record OthersServe(Brokers brokers, Broker broker, Map<String, Integer> needs)
      implements KafkaGate {
    @Override
    public String name() {
      return "other brokers serve its partitions";
    }

    @Override
    public String host() {
      return broker.name();
    }

    @Override
    public List<Suspect> suspects() {
      return List.of();
    }

    /** A broker that has been freed copies what it missed. */
    @Override
    public Duration timeout() {
      return Duration.ofMinutes(10);
    }

    @Override
    public boolean extendsOnProgress() {
      return true;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      List<String> topics =
          needs.keySet().stream()
              .map(name -> name.substring(0, name.lastIndexOf('-')))
              .distinct()
              .toList();
      List<String> waiting = new ArrayList<>();
      try {
        for (List<String> some : TopicReader.batches(topics)) {
          ClusterTopics.reader(brokers, nodeQueries)
              .locate(some)
              .byName()
              .forEach((name, topic) -> waiting.addAll(waiting(name, topic)));
        }
      } catch (IOException e) {
        return ClusterTopics.closed(e);
      }
      return waiting.isEmpty()
          ? new Verdict.Pass(Format.count(needs.size(), "partition"))
          : new Verdict.NotYet(
              "too few other replicas of "
                  + LogDirectoryChange.some(waiting)
                  + " are in sync; if a broker has failed meanwhile, run the command again");
    }

    private List<String> waiting(String name, TopicState topic) {
      return IntStream.range(0, topic.partitions().size())
          .filter(number -> {
            List<Integer> serving = serving(topic.partitions().get(number));
            return serving.contains(broker.id())
                && serving.size() <= needs.getOrDefault(name + "-" + number, 0);
          })
          .mapToObj(number -> name + "-" + number)
          .toList();
    }
  }
}
