package io.groundwork.agent.resource;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.Answer.QuorumMember;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RegistrationQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A cluster of Kafka 4.4 with the features of 4.3. Like Kafka, it raises them only if every
 * registration supports that, and unregisters a controller only afterwards.
 */
final class FakeRegistrations {
  private static final String METADATA = "metadata.version";

  int level = 30;

  /** The highest level that each registered controller supports. */
  final Map<Integer, Integer> controllers = new TreeMap<>(Map.of(3000, 33));

  final Set<Integer> voters = new TreeSet<>(Set.of(3000));
  final Set<Integer> brokers = new TreeSet<>(Set.of(0));

  /** The ids of the processes that run without a vote, and of the brokers with replicas. */
  final Set<Integer> running = new TreeSet<>(Set.of(0));

  final Set<Integer> withReplicas = new TreeSet<>(Set.of(0));
  final List<String> changes = new ArrayList<>();
  boolean isLogReadable = true;

  /** The run ends before the change with this number. */
  int killedAt = -1;

  Answer answer(NodeQuery<?> query) {
    return switch (query) {
      case KafkaQuery.ClusterSettings _ -> new ClusterAnswer.Settings(Map.of(METADATA, "" + level));
      case RegistrationQuery.Read _ -> {
        Map<Integer, Map<String, Integer>> supported = new TreeMap<>();
        controllers.forEach((id, most) -> supported.put(id, Map.of(METADATA, most)));
        yield isLogReadable
            ? new ClusterAnswer.Registrations(level, List.copyOf(brokers), supported, Map.of())
            : new Answer.Failure("Input/output error", false);
      }
      case KafkaQuery.StaticQuorum _ -> new Answer.Quorum(3000, members(voters), members(running));
      case KafkaQuery.Assignments _ -> {
        var partition = new PartitionReplicas("orders", 0, List.copyOf(withReplicas), List.of(0));
        yield new Answer.AssignedPartitions(List.copyOf(running), List.of(partition));
      }
      default -> killedAt-- == 0 ? new Answer.Failure("killed", true) : change(query);
    };
  }

  private Answer change(NodeQuery<?> query) {
    if (query instanceof RegistrationQuery.RenewController renewal) {
      controllers.put(renewal.id(), 33);
      changes.add("renew " + renewal.id());
    } else if (query instanceof RegistrationQuery.ForgetController forget && level >= 33) {
      controllers.remove(forget.id());
      changes.add("unregister " + forget.id());
    } else if (query instanceof RegistrationQuery.DeleteBrokerSettings deletion) {
      changes.add("delete settings " + deletion.id());
    } else if (query instanceof KafkaQuery.UnregisterBroker broker) {
      brokers.remove(broker.id());
      changes.add("unregister " + broker.id());
    } else if (query instanceof KafkaQuery.ChangeClusterSettings change
        && !change.features().isEmpty()) {
      int wanted = Integer.parseInt(change.features().get(METADATA));
      if (controllers.values().stream().anyMatch(most -> most < wanted)) {
        return new Answer.Failure("a controller only supports older versions", true);
      }
      level = wanted;
      changes.add("raise to " + wanted);
    }
    return new Answer.Text("done");
  }

  private static List<QuorumMember> members(Set<Integer> ids) {
    return ids.stream().map(id -> new QuorumMember(id, "", "", 0)).toList();
  }
}
