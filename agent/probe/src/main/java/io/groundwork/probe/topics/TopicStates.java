package io.groundwork.probe.topics;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/** Reads the partitions and settings of topics. A topic that is deleted meanwhile is left out. */
public final class TopicStates {
  private final Admin admin;
  private final QueryDeadline deadline;

  /** The running moves; null until a topic needs them. */
  private @Nullable Map<TopicPartition, PartitionReassignment> moves;

  public TopicStates(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public TopicAnswer.Topics read(TopicQuery.Describe query)
      throws UnansweredException, InterruptedException {
    AdminPages pages = new AdminPages(admin, deadline);
    Set<String> others = pages.topicNames();
    List<String> names = query.names().stream().filter(others::remove).toList();
    others.removeAll(TopicState.INTERNAL);
    others.removeIf(ProbeTopic::isName);
    Map<String, TopicState> states = new TreeMap<>();
    pages.topics(
        names,
        topic ->
            states.put(
                topic.name(), state(partitions(topic, moves(topic)), new Config(List.of()))));
    if (query.withSettings()) {
      Map<String, TopicState> located = new TreeMap<>(states);
      states.clear();
      pages.topicSettings(
          located.keySet(),
          (name, settings) ->
              states.put(
                  name, state(Objects.requireNonNull(located.get(name)).partitions(), settings)));
    }
    return new TopicAnswer.Topics(
        List.copyOf(KafkaLayouts.brokers(admin, deadline)), states, List.copyOf(others));
  }

  public ClusterAnswer.TopicValues values(KafkaQuery.TopicValues query)
      throws UnansweredException, InterruptedException {
    Map<String, String> values = new TreeMap<>();
    new AdminPages(admin, deadline)
        .topicSettings(
            query.topics(),
            (topic, settings) -> {
              ConfigEntry entry = settings.get(query.setting());
              if (entry != null && entry.value() != null) {
                values.put(topic, entry.value());
              }
            });
    return new ClusterAnswer.TopicValues(values);
  }

  /** A move ends when its new replicas are in sync, so there is none while all replicas are. */
  private Map<TopicPartition, PartitionReassignment> moves(TopicDescription topic)
      throws UnansweredException, InterruptedException {
    if (topic.partitions().stream().allMatch(each -> each.isr().size() == each.replicas().size())) {
      return Map.of();
    }
    if (moves == null) {
      moves =
          AdminFutures.get(
              admin.listPartitionReassignments().reassignments(), "listing moves", deadline);
    }
    return moves;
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
