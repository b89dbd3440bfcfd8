package io.groundwork.probe.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.probe.client.AdminBootstrap;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Starts partition reassignments, and elects preferred leaders. */
public final class KafkaMoves {

  public static Answer.Text reassign(KafkaQuery.Reassign query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, Optional<NewPartitionReassignment>> wanted = new HashMap<>();
    for (PartitionMove each : query.moves()) {
      wanted.put(partition(each), Optional.of(new NewPartitionReassignment(each.to())));
    }
    String all = String.join(",", query.brokers().values());
    try (Admin admin = AdminBootstrap.admin(KafkaClientProperties.admin(all, deadline))) {
      var results = admin.alterPartitionReassignments(wanted).values();
      for (var each : results.entrySet()) {
        String what = "moving " + each.getKey();
        AdminFutures.await(each.getValue(), what, UnknownTopicOrPartitionException.class, deadline);
      }
      return new Answer.Text("moves started: " + wanted.size());
    } catch (KafkaException e) {
      throw new UnansweredException(ClientErrors.describe(e), false);
    }
  }

  public static Answer.Text elect(KafkaQuery.ElectLeaders query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    return elect(ElectionType.PREFERRED, query.brokers(), query.moves(), deadline);
  }

  public static Answer.Text elect(KafkaQuery.ElectSurvivors query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    return elect(ElectionType.UNCLEAN, query.brokers(), query.moves(), deadline);
  }

  private static Answer.Text elect(
      ElectionType type,
      Map<String, String> brokers,
      List<PartitionMove> moves,
      QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Set<TopicPartition> partitions = new HashSet<>();
    moves.forEach(each -> partitions.add(partition(each)));
    String all = String.join(",", brokers.values());
    try (Admin admin = AdminBootstrap.admin(KafkaClientProperties.admin(all, deadline))) {
      var asked = admin.electLeaders(type, partitions).partitions();
      for (var each : AdminFutures.get(asked, "electing leaders", deadline).entrySet()) {
        Throwable failure = each.getValue().orElse(null);
        if (failure != null && !isNone(failure)) {
          String why =
              "electing the leader of " + each.getKey() + ": " + ClientErrors.describe(failure);
          throw new UnansweredException(why, false);
        }
      }
      return new Answer.Text("leader elections requested: " + partitions.size());
    } catch (KafkaException e) {
      throw new UnansweredException(ClientErrors.describe(e), false);
    }
  }

  /** Checks whether the error only says that there is nothing to elect. */
  static boolean isNone(Throwable failure) {
    return List.of(ElectionNotNeededException.class, UnknownTopicOrPartitionException.class)
        .contains(failure.getClass());
  }

  private static TopicPartition partition(PartitionMove move) {
    return new TopicPartition(move.topic(), move.number());
  }

  private KafkaMoves() {}
}
