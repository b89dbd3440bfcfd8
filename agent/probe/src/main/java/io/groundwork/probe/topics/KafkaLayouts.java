package io.groundwork.probe.topics;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.client.AdminBootstrap;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/** Reads the locations and sizes of partitions with Kafka's admin client. */
public final class KafkaLayouts {
  private final Admin admin;
  private final QueryDeadline deadline;

  public KafkaLayouts(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public static Answer.Layout read(KafkaQuery.Layout query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    String all = String.join(",", query.brokers().values());
    try {
      Admin admin = AdminBootstrap.admin(KafkaClientProperties.admin(all, deadline));
      try {
        return new KafkaLayouts(admin, deadline).read(query);
      } finally {
        // A request to a fenced broker may still be open.
        admin.close(Duration.ZERO);
      }
    } catch (KafkaException e) {
      throw new UnansweredException(ClientErrors.describe(e), false);
    }
  }

  /** Includes internal topics, since their partitions are moved, too. */
  public Answer.Layout read(KafkaQuery.Layout query)
      throws UnansweredException, InterruptedException {
    AdminPages pages = new AdminPages(admin, deadline);
    Collection<Integer> ids = new RunningBrokers(admin, deadline).settings().keySet();
    Set<String> topics = pages.topicNames();
    if (!query.topics().isEmpty()) {
      topics.retainAll(new HashSet<>(query.topics()));
    }
    ReplicaSizes sizes = ReplicaSizes.read(admin, ids, topics, deadline);
    Map<TopicPartition, PartitionReassignment> moving =
        AdminFutures.get(
            admin.listPartitionReassignments().reassignments(), "listing moves", deadline);
    List<PartitionLayout> layouts = new ArrayList<>();
    pages.topics(
        topics,
        topic -> {
          for (TopicPartitionInfo each : topic.partitions()) {
            TopicPartition partition = new TopicPartition(topic.name(), each.partition());
            PartitionLayout layout = layout(partition, each, moving.get(partition), sizes);
            if (query.selection() == KafkaQuery.Layout.Selection.ALL
                || layout.leader() < 0
                || !layout.inSync().containsAll(layout.replicas())) {
              layouts.add(layout);
            }
          }
          if (layouts.size() > ClusterLimits.PARTITIONS) {
            throw new UnansweredException(
                ClusterLimits.tooManyPartitions()
                    + ". Move replicas with kafka-reassign-partitions.sh",
                true);
          }
        });
    // A test topic moves like any other. Without a leader it cannot, and nothing is lost with it.
    layouts.removeIf(each -> each.leader() < 0 && ProbeTopic.isName(each.topic()));
    layouts.sort(
        Comparator.comparing(PartitionLayout::topic).thenComparingInt(PartitionLayout::number));
    return new Answer.Layout(List.copyOf(ids), layouts);
  }

  /** Returns the ids of the brokers that the cluster lists, in order. */
  public static Collection<Integer> brokers(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Collection<Integer> ids = new TreeSet<>();
    for (Node each :
        AdminFutures.get(admin.describeCluster().nodes(), "listing brokers", deadline)) {
      ids.add(each.id());
    }
    return ids;
  }

  private static PartitionLayout layout(
      TopicPartition partition,
      TopicPartitionInfo seen,
      @Nullable PartitionReassignment moving,
      ReplicaSizes sizes) {
    List<Integer> replicas = ids(seen.replicas());
    List<Long> bytes =
        replicas.stream()
            .map(id -> sizes.of(id, partition.topic(), partition.partition()))
            .toList();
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
    return nodes.stream().map(Node::id).toList();
  }
}
