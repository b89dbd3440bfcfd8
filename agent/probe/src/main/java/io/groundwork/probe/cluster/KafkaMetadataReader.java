package io.groundwork.probe.cluster;

import io.groundwork.agent.node.Slowness;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.PartitionSnapshot;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.KafkaLayouts;
import io.groundwork.probe.topics.ProbeTopic;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Reads the state of brokers and partitions from the brokers themselves, for clusters without
 * ZooKeeper. {@link PartitionReader} reads the same from ZooKeeper.
 */
public final class KafkaMetadataReader {
  /** Without an active controller, brokers wait for one before they answer. */
  private static final int CONTROLLER_MILLIS = 3000;

  private final Admin admin;
  private final QueryDeadline deadline;
  private final AdminPages pages;
  private final Slowness slowness;

  public KafkaMetadataReader(Admin admin, QueryDeadline deadline) {
    this(admin, deadline, Slowness.MACHINE);
  }

  KafkaMetadataReader(Admin admin, QueryDeadline deadline, Slowness slowness) {
    this.slowness = slowness;
    this.admin = admin;
    this.deadline = deadline;
    this.pages = new AdminPages(admin, deadline);
  }

  /** Returns the brokers that are not fenced, with their addresses, and the active controller. */
  public ClusterAnswer.Registry readRegistry() throws UnansweredException, InterruptedException {
    Map<Integer, String> registry = new TreeMap<>();
    for (Node each :
        AdminFutures.get(admin.describeCluster().nodes(), "listing brokers", deadline)) {
      registry.put(each.id(), HostPort.of(each.host(), each.port()));
    }
    int controller = controller();
    return new ClusterAnswer.Registry(registry, controller < 0 ? null : controller);
  }

  /** Returns the id of the active controller; -1 if there is none. */
  private int controller() throws UnansweredException, InterruptedException {
    QueryDeadline soon = deadline.atMost(CONTROLLER_MILLIS);
    try {
      return AdminFutures.get(
              admin.describeMetadataQuorum().quorumInfo(), "finding the active controller", soon)
          .leaderId();
    } catch (UnansweredException e) {
      // Without a controller, Kafka does not answer. On a slow machine, that proves nothing.
      if (slowness.measure() > 1) {
        throw e;
      }
      return -1;
    }
  }

  /**
   * Returns all partitions.
   *
   * @param withMinimums whether to read min.insync.replicas of the topics, too
   */
  public PartitionSnapshot snapshot(boolean withMinimums)
      throws UnansweredException, InterruptedException {
    List<Integer> registered = List.copyOf(KafkaLayouts.brokers(admin, deadline));
    Set<String> names = topicNames();
    Map<String, Integer> minimums =
        withMinimums ? new TopicMinimums(admin, deadline).ofTopics(names, registered) : Map.of();
    Map<List<Integer>, List<Integer>> shared = new HashMap<>();
    List<PartitionSnapshot.Topic> topics = new ArrayList<>();
    pages.topics(
        names,
        topic -> {
          List<PartitionReplicas> partitions = new ArrayList<>(topic.partitions().size());
          for (TopicPartitionInfo each : topic.partitions()) {
            partitions.add(
                new PartitionReplicas(
                    topic.name(),
                    each.partition(),
                    ids(each.replicas(), shared),
                    ids(each.isr(), shared)));
          }
          topics.add(
              new PartitionSnapshot.Topic(minimums.getOrDefault(topic.name(), 0), partitions));
        });
    return new PartitionSnapshot(registered, controller(), topics);
  }

  /**
   * Returns the partitions that are assigned to some brokers. Replicas that the controller may
   * still elect, because they have everything that was acknowledged, count as in sync.
   */
  public Answer.AssignedPartitions listAssignments(KafkaQuery.Assignments query)
      throws UnansweredException, InterruptedException {
    List<Integer> registered = List.copyOf(KafkaLayouts.brokers(admin, deadline));
    Map<List<Integer>, List<Integer>> shared = new HashMap<>();
    List<PartitionReplicas> assigned = new ArrayList<>();
    Map<String, Integer> lastLeaders = new TreeMap<>();
    pages.topics(
        topicNames(),
        topic -> {
          for (TopicPartitionInfo each : topic.partitions()) {
            List<Integer> replicas = ids(each.replicas(), shared);
            if (replicas.stream().anyMatch(query.on()::contains)) {
              assigned.add(
                  new PartitionReplicas(
                      topic.name(), each.partition(), replicas, ids(complete(each), shared)));
              // Despite its name, this list holds only the last leader.
              if (each.lastKnownElr() != null && each.lastKnownElr().size() == 1) {
                lastLeaders.put(
                    topic.name() + "-" + each.partition(), each.lastKnownElr().get(0).id());
              }
            }
          }
        });
    return new Answer.AssignedPartitions(registered, assigned, lastLeaders);
  }

  /** Counts the partitions that each broker leads. */
  public TopicAnswer.Leaders countLeaders() throws UnansweredException, InterruptedException {
    Map<Integer, Integer> counts = new TreeMap<>();
    pages.topics(
        topicNames(),
        topic ->
            topic.partitions().stream()
                .flatMap(partition -> Stream.ofNullable(partition.leader()))
                .forEach(leader -> counts.merge(leader.id(), 1, Integer::sum)));
    return new TopicAnswer.Leaders(counts);
  }

  /** Returns the brokers with complete data: in sync, or eligible; else the last ones known. */
  private static List<Node> complete(TopicPartitionInfo partition) {
    List<Node> complete = new ArrayList<>(partition.isr());
    if (partition.elr() != null) {
      complete.addAll(partition.elr());
    }
    return complete.isEmpty() && partition.lastKnownElr() != null
        ? partition.lastKnownElr()
        : complete;
  }

  /** Returns the names of all topics in order, without those of probes. */
  public Set<String> topicNames() throws UnansweredException, InterruptedException {
    Set<String> names = pages.topicNames();
    names.removeIf(ProbeTopic::isName);
    return names;
  }

  /** Shares equal lists, since thousands of partitions have the same brokers. */
  private static List<Integer> ids(List<Node> nodes, Map<List<Integer>, List<Integer>> shared) {
    List<Integer> ids = new ArrayList<>(nodes.size());
    nodes.forEach(node -> ids.add(node.id()));
    List<Integer> known = shared.putIfAbsent(ids, ids);
    return known == null ? ids : known;
  }

  /** Formats addresses. */
  public static final class HostPort {
    private HostPort() {}

    /** Returns host:port, with an IPv6 address in brackets. */
    public static String of(String host, int port) {
      return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
  }
}
