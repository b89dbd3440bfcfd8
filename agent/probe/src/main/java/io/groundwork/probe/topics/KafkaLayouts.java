package io.groundwork.probe.topics;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/** Reads the locations and sizes of partitions with Kafka's admin client. */
public final class KafkaLayouts {
  /** Includes internal topics, since their partitions are moved, too. */
  public static final ListTopicsOptions EVERY = new ListTopicsOptions().listInternal(true);

  private final Admin admin;
  private final QueryDeadline deadline;
  private final Map<String, Long> sizes = new HashMap<>();

  private KafkaLayouts(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public static Answer read(KafkaQuery.Layout query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    String all = String.join(",", query.brokers().values());
    try (Admin admin = Admin.create(KafkaClientProperties.admin(all, deadline))) {
      return new KafkaLayouts(admin, deadline).read(query.topics());
    } catch (KafkaException e) {
      throw new UnansweredException(ClientErrors.describe(e), false);
    }
  }

  private Answer read(List<String> some) throws UnansweredException, InterruptedException {
    Collection<Integer> ids = brokers(admin, deadline);
    Collection<String> topics =
        new TreeSet<>(
            AdminFutures.get(admin.listTopics(EVERY).names(), "listing topics", deadline));
    if (!some.isEmpty()) {
      topics.retainAll(some);
    }
    readSizes(ids);
    Map<TopicPartition, PartitionReassignment> moving =
        AdminFutures.get(
            admin.listPartitionReassignments().reassignments(), "listing moves", deadline);
    List<PartitionLayout> layouts = new ArrayList<>();
    Collection<TopicDescription> described =
        AdminFutures.get(
                admin.describeTopics(topics).allTopicNames(), "describing topics", deadline)
            .values();
    for (TopicDescription topic : described) {
      for (TopicPartitionInfo each : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), each.partition());
        layouts.add(layout(partition, each, moving.get(partition)));
      }
    }
    // A test topic moves like any other. Without a leader it cannot, and nothing is lost with it.
    layouts.removeIf(each -> each.leader() < 0 && ProbeTopic.isName(each.topic()));
    layouts.sort(
        Comparator.comparing(PartitionLayout::topic).thenComparingInt(PartitionLayout::number));
    return new Answer.Layout(List.copyOf(ids), layouts);
  }

  /** Returns the ids of the running brokers in order. */
  public static Collection<Integer> brokers(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Collection<Integer> ids = new TreeSet<>();
    for (Node each :
        AdminFutures.get(admin.describeCluster().nodes(), "listing brokers", deadline)) {
      ids.add(each.id());
    }
    return ids;
  }

  private void readSizes(Collection<Integer> ids) throws UnansweredException, InterruptedException {
    var asked = admin.describeLogDirs(ids).descriptions();
    for (var broker : asked.entrySet()) {
      Map<String, LogDirDescription> of =
          AdminFutures.get(
              broker.getValue(), "reading sizes of broker " + broker.getKey(), deadline);
      for (LogDirDescription each : of.values()) {
        for (Map.Entry<TopicPartition, ReplicaInfo> replica : each.replicaInfos().entrySet()) {
          String key = broker.getKey() + "/" + replica.getKey();
          sizes.merge(key, replica.getValue().size(), Long::max);
        }
      }
    }
  }

  private PartitionLayout layout(
      TopicPartition partition, TopicPartitionInfo seen, @Nullable PartitionReassignment moving) {
    List<Integer> replicas = ids(seen.replicas());
    List<Long> bytes = new ArrayList<>();
    replicas.forEach(id -> bytes.add(sizes.getOrDefault(id + "/" + partition, 0L)));
    return new PartitionLayout(
        partition.topic(),
        partition.partition(),
        seen.leader() == null ? -1 : seen.leader().id(),
        replicas,
        ids(seen.isr()),
        moving == null ? List.of() : List.copyOf(moving.addingReplicas()),
        moving == null ? List.of() : List.copyOf(moving.removingReplicas()),
        bytes);
  }

  private static List<Integer> ids(List<Node> nodes) {
    List<Integer> ids = new ArrayList<>();
    nodes.forEach(node -> ids.add(node.id()));
    return ids;
  }
}
