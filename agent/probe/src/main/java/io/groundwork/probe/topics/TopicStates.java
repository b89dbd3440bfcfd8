package io.groundwork.probe.topics;

import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads the partitions and settings of topics. A topic that is deleted meanwhile is left out. */
public final class TopicStates {
  /** Topics for each request, because the answer contains all settings of each topic. */
  private static final int BATCH = 250;

  private final Admin admin;
  private final QueryDeadline deadline;

  public TopicStates(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public TopicAnswer.Topics read(TopicQuery.Describe query)
      throws UnansweredException, InterruptedException {
    Set<String> others = names();
    List<String> names = query.names().stream().filter(others::remove).toList();
    others.removeAll(TopicState.INTERNAL);
    others.removeIf(ProbeTopic::isName);
    // The settings are on their way while the partitions are read.
    Map<String, KafkaFuture<Config>> asked =
        query.withSettings() ? requestSettings(names) : Map.of();
    Map<String, TopicDescription> topics = describe(names);
    Map<String, Config> settings = existing(asked, "reading the settings of ");
    Map<TopicPartition, PartitionReassignment> moves = moves(topics.values());
    Map<String, TopicState> states = new TreeMap<>();
    for (TopicDescription topic : topics.values()) {
      Config config = query.withSettings() ? settings.get(topic.name()) : new Config(List.of());
      if (config != null) {
        states.put(topic.name(), state(partitions(topic, moves), config));
      }
    }
    return new TopicAnswer.Topics(
        List.copyOf(KafkaLayouts.brokers(admin, deadline)), states, List.copyOf(others));
  }

  /** Returns the names of all topics, in order. */
  Set<String> names() throws UnansweredException, InterruptedException {
    return new TreeSet<>(
        AdminFutures.get(admin.listTopics(KafkaLayouts.EVERY).names(), "listing topics", deadline));
  }

  /** Returns the descriptions by name. */
  Map<String, TopicDescription> describe(Collection<String> names)
      throws UnansweredException, InterruptedException {
    return names.isEmpty()
        ? Map.of()
        : existing(admin.describeTopics(names).topicNameValues(), "describing topic ");
  }

  private Map<String, KafkaFuture<Config>> requestSettings(List<String> names) {
    Map<String, KafkaFuture<Config>> asked = new HashMap<>();
    for (int from = 0; from < names.size(); from += BATCH) {
      List<ConfigResource> batch =
          names.subList(from, Math.min(names.size(), from + BATCH)).stream()
              .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
              .toList();
      admin.describeConfigs(batch).values().forEach((of, config) -> asked.put(of.name(), config));
    }
    return asked;
  }

  private <T> Map<String, T> existing(Map<String, KafkaFuture<T>> asked, String doing)
      throws UnansweredException, InterruptedException {
    Map<String, T> answers = new TreeMap<>();
    for (Map.Entry<String, KafkaFuture<T>> each : asked.entrySet()) {
      String what = doing + each.getKey();
      AdminFutures.await(each.getValue(), what, UnknownTopicOrPartitionException.class, deadline);
      if (!each.getValue().isCompletedExceptionally()) {
        answers.put(each.getKey(), AdminFutures.get(each.getValue(), what, deadline));
      }
    }
    return answers;
  }

  /** A move ends when its new replicas are in sync, so there is none while all replicas are. */
  private Map<TopicPartition, PartitionReassignment> moves(Collection<TopicDescription> topics)
      throws UnansweredException, InterruptedException {
    boolean isInSync =
        topics.stream()
            .flatMap(topic -> topic.partitions().stream())
            .allMatch(each -> each.isr().size() == each.replicas().size());
    return isInSync
        ? Map.of()
        : AdminFutures.get(
            admin.listPartitionReassignments().reassignments(), "listing moves", deadline);
  }

  private static List<TopicState.Partition> partitions(
      TopicDescription topic, Map<TopicPartition, PartitionReassignment> moves) {
    List<TopicState.Partition> partitions = new ArrayList<>();
    for (TopicPartitionInfo each : topic.partitions()) {
      List<Integer> replicas = new ArrayList<>(ids(each.replicas()));
      PartitionReassignment move = moves.get(new TopicPartition(topic.name(), each.partition()));
      if (move != null) {
        replicas.removeAll(move.removingReplicas());
      }
      int leader = each.leader() == null ? -1 : each.leader().id();
      List<Integer> adding = move == null ? List.of() : move.addingReplicas();
      partitions.add(new TopicState.Partition(leader, replicas, ids(each.isr()), adding));
    }
    return partitions;
  }

  private static List<Integer> ids(List<Node> nodes) {
    return nodes.stream().map(Node::id).toList();
  }

  private static TopicState state(List<TopicState.Partition> partitions, Config config) {
    Map<String, String> own = new TreeMap<>();
    Map<String, String> inherited = new TreeMap<>();
    List<String> fromCluster = new ArrayList<>();
    for (ConfigEntry entry : config.entries()) {
      if (entry.value() == null) {
        continue;
      }
      if (entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) {
        own.put(entry.name(), entry.value());
      } else if (TopicState.INHERITED.contains(entry.name())) {
        inherited.put(entry.name(), entry.value());
        if (entry.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) {
          fromCluster.add(entry.name());
        }
      }
    }
    return new TopicState(partitions, own, inherited, fromCluster);
  }
}
