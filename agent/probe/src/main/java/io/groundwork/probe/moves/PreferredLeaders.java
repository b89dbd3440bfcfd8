package io.groundwork.probe.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.cluster.KafkaMetadataReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.NotControllerException;

/**
 * Gives restarted brokers their partitions back in growing portions. Otherwise Kafka does so for
 * all of them at once, up to five minutes later, and clients wait for a process that has not
 * compiled its code yet.
 */
public final class PreferredLeaders {
  private final Admin admin;
  private final Runnable forgetAdmin;
  private final QueryDeadline deadline;

  /**
   * @param forgetAdmin gives the next query a new client
   */
  public PreferredLeaders(Admin admin, Runnable forgetAdmin, QueryDeadline deadline) {
    this.admin = admin;
    this.forgetAdmin = forgetAdmin;
    this.deadline = deadline;
  }

  /** Elects the next portion, and fails until nothing is left to do. */
  public Answer.Text returnNext(KafkaQuery.ReturnLeaders query)
      throws UnansweredException, InterruptedException {
    Map<Integer, Integer> leading = new TreeMap<>();
    Map<Integer, List<TopicPartition>> missing = new TreeMap<>();
    Set<String> names = new KafkaMetadataReader(admin, deadline).topicNames();
    new AdminPages(admin, deadline)
        .topics(
            names,
            topic -> {
              for (TopicPartitionInfo partition : topic.partitions()) {
                int preferred = partition.replicas().get(0).id();
                Node leader = partition.leader();
                if (!query.brokers().contains(preferred) || leader == null) {
                  continue;
                }
                if (leader.id() == preferred) {
                  leading.merge(preferred, 1, Integer::sum);
                } else if (partition.isr().stream().anyMatch(node -> node.id() == preferred)) {
                  missing
                      .computeIfAbsent(preferred, id -> new ArrayList<>())
                      .add(new TopicPartition(topic.name(), partition.partition()));
                }
              }
            });
    int all = leading.values().stream().mapToInt(Integer::intValue).sum();
    if (missing.isEmpty()) {
      return new Answer.Text("partitions led by their preferred broker: " + all);
    }
    Set<TopicPartition> portion = new HashSet<>();
    int left = 0;
    for (Map.Entry<Integer, List<TopicPartition>> broker : missing.entrySet()) {
      int size = Math.max(1, leading.getOrDefault(broker.getKey(), 0));
      portion.addAll(broker.getValue().subList(0, Math.min(size, broker.getValue().size())));
      left += broker.getValue().size();
    }
    String failure = elect(portion).map(each -> "; " + ClientErrors.describe(each)).orElse("");
    throw new UnansweredException(
        "partitions that wait for their preferred leader: "
            + (failure.isEmpty() ? left - portion.size() : left)
            + failure,
        false);
  }

  /** Returns the error of one of the elections, if any has failed. */
  private Optional<Throwable> elect(Set<TopicPartition> portion)
      throws UnansweredException, InterruptedException {
    var asked = admin.electLeaders(ElectionType.PREFERRED, portion).partitions();
    List<Throwable> failures =
        AdminFutures.get(asked, "returning leaders", deadline).values().stream()
            .flatMap(Optional::stream)
            .filter(each -> !KafkaMoves.isNone(each))
            .toList();
    // With ZooKeeper, a former controller says so for each partition. The client overlooks that,
    // and would ask the same broker for five more minutes.
    if (failures.stream().anyMatch(NotControllerException.class::isInstance)) {
      forgetAdmin.run();
    }
    return failures.stream().findFirst();
  }
}
