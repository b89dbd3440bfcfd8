package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LogDirectories;
import io.groundwork.agent.query.LogDirectories.LogDirectory;
import io.groundwork.agent.query.LogDirectories.StoredReplica;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.kafka.moves.ReassignmentPlan.PlannedMove;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks;
import io.groundwork.controller.component.kafka.partitions.BrokerDisks.LogDisk;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.FakeQueries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Brokers with their disks and replicas, which answer queries. Broker N runs on the host nodeN+1. A
 * place is written as broker and directory: {@code 1/data/2}. Sizes are megabytes.
 */
final class FakeReplicas implements FakeQueries {
  static final long MB = 1_000_000;

  final Map<String, Disk> disks = new TreeMap<>();
  final Map<String, Partition> partitions = new LinkedHashMap<>();
  final List<Integer> away = new ArrayList<>();
  final Map<String, Integer> minimums = new HashMap<>();
  Answer.Throttled ownThrottles = new Answer.Throttled(List.of(), List.of());

  /** The disk of one log directory. */
  static final class Disk {
    long size;
    long otherFiles;
    long deleted;
    boolean isOffline;
  }

  /** A partition, with the directory of each replica by broker. */
  static final class Partition {
    String topic;
    int number;
    long bytes;
    Map<Integer, String> directories = new LinkedHashMap<>();
    List<Integer> behind = List.of();
    long bytesBehind;
    List<Integer> adding = List.of();

    List<Integer> brokers() {
      return List.copyOf(directories.keySet());
    }

    PartitionLayout layout() {
      List<Integer> inSync = new ArrayList<>(brokers());
      inSync.removeAll(behind);
      inSync.removeAll(adding);
      List<Long> sizes =
          brokers().stream().map(id -> behind.contains(id) ? bytes - bytesBehind : bytes).toList();
      return new PartitionLayout(
          topic, number, inSync.get(0), brokers(), inSync, adding, List.of(), sizes);
    }
  }

  FakeReplicas disks(long size, String... places) {
    for (String place : places) {
      disks.computeIfAbsent(place, name -> new Disk()).size = size * MB;
    }
    return this;
  }

  /** Adds the next partition of a topic. */
  Partition partition(String topic, long size, String... places) {
    Partition partition = new Partition();
    partition.topic = topic;
    while (partitions.containsKey(topic + "-" + partition.number)) {
      partition.number++;
    }
    partition.bytes = size * MB;
    for (String place : places) {
      partition.directories.put(broker(place), path(place));
    }
    partitions.put(topic + "-" + partition.number, partition);
    return partition;
  }

  /** Carries out moves, all of whose new replicas have a directory. */
  void apply(List<PlannedMove> moves) {
    for (PlannedMove move : moves) {
      Partition partition = partitions.get(move.move().toString());
      Map<Integer, String> after = new LinkedHashMap<>();
      for (int id : move.move().to()) {
        after.put(id, move.directories().getOrDefault(id, partition.directories.get(id)));
      }
      partition.directories = after;
    }
  }

  /** Returns the megabytes of the replicas in each place. */
  List<Long> megabytes() {
    return disks.keySet().stream().map(place -> directory(place).bytes() / MB).toList();
  }

  List<Integer> brokers() {
    return disks.keySet().stream()
        .map(FakeReplicas::broker)
        .distinct()
        .filter(id -> !away.contains(id))
        .sorted()
        .toList();
  }

  Answer.Layout layout() {
    return new Answer.Layout(
        brokers(), partitions.values().stream().map(Partition::layout).toList());
  }

  List<BrokerDisks> brokerDisks() {
    return brokers().stream()
        .map(id ->
            new BrokerDisks(
                id,
                places(id).stream()
                    .map(p -> new LogDisk(directory(p), disk(p), disks.get(p).deleted))
                    .toList(),
                List.of()))
        .toList();
  }

  @Override
  public Answer answer(String host, NodeQuery<?> query) {
    int own = Integer.parseInt(host.substring("node".length())) - 1;
    return switch (query) {
      case KafkaQuery.Layout _ -> layout();
      case KafkaQuery.Registry _ ->
          new ClusterAnswer.Registry(
              brokers().stream()
                  .collect(Collectors.toMap(id -> id, id -> "10.77.0.1" + (id + 1) + ":9092")),
              3000);
      case ReplicaQuery.ReadOwnThrottles _ -> ownThrottles;
      case ReplicaQuery.Directories of ->
          new LogDirectories(places(of.broker()).stream().map(this::directory).toList());
      case NodeQuery.DiskUsage of ->
          new Answer.Disks(existing(own, of.directories()).stream().map(this::disk).toList());
      case NodeQuery.DeletedReplicas of ->
          new Answer.Sizes(
              existing(own, of.directories()).stream()
                  .collect(Collectors.toMap(FakeReplicas::path, p -> disks.get(p).deleted)));
      case NodeQuery.Names of ->
          FakeAnswers.listings(
              existing(own, of.directories()).stream()
                  .collect(Collectors.toMap(FakeReplicas::path, this::names)));
      case TopicQuery.Describe of ->
          new TopicAnswer.Topics(
              brokers(),
              of.names().stream()
                  .filter(name -> partitions.containsKey(name + "-0"))
                  .collect(Collectors.toMap(name -> name, this::topic)),
              List.of());
      default -> throw new AssertionError("unexpected query: " + query);
    };
  }

  private TopicState topic(String name) {
    return new TopicState(
        partitions.values().stream()
            .filter(each -> each.topic.equals(name))
            .map(each ->
                new TopicState.Partition(0, each.brokers(), each.layout().inSync(), each.adding))
            .toList(),
        Map.of(),
        Map.of(TopicState.MIN_IN_SYNC, minimums.getOrDefault(name, 2).toString()),
        List.of());
  }

  private List<String> existing(int broker, List<String> paths) {
    return paths.stream().map(path -> broker + path).filter(disks::containsKey).toList();
  }

  private String names(String place) {
    return directory(place).replicas().stream()
        .map(StoredReplica::partition)
        .collect(Collectors.joining("\n", "meta.properties\n", ""));
  }

  private List<String> places(int broker) {
    return disks.keySet().stream().filter(place -> broker(place) == broker).toList();
  }

  private LogDirectory directory(String place) {
    boolean isOffline = disks.get(place).isOffline;
    return new LogDirectory(
        path(place),
        isOffline,
        partitions.values().stream()
            .filter(each -> !isOffline && path(place).equals(each.directories.get(broker(place))))
            .map(each -> new StoredReplica(each.topic, each.number, each.bytes, false))
            .toList());
  }

  private Answer.Disk disk(String place) {
    Disk disk = disks.get(place);
    long used = directory(place).bytes() + disk.otherFiles + disk.deleted;
    return new Answer.Disk(path(place), path(place), used, disk.size - used, 0, 0, true);
  }

  private static int broker(String place) {
    return Integer.parseInt(place.substring(0, place.indexOf('/')));
  }

  private static String path(String place) {
    return place.substring(place.indexOf('/'));
  }
}
