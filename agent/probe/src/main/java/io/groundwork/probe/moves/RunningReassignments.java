package io.groundwork.probe.moves;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.RunningBrokers;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Reads which partitions are being reassigned, and how fast the brokers may copy them. */
public final class RunningReassignments {
  private static final int SHOWN = 3;

  private RunningReassignments() {}

  public static ClusterAnswer.Reassignments read(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Set<TopicPartition> moving =
        AdminFutures.get(
                admin.listPartitionReassignments().reassignments(), "listing moves", deadline)
            .keySet();
    return new ClusterAnswer.Reassignments(
        moving.size(),
        moving.stream()
            .map(TopicPartition::toString)
            .sorted()
            .limit(SHOWN)
            .collect(Collectors.joining(", ")),
        moving.isEmpty()
            ? null
            : throttle(admin, deadline).stream().boxed().findFirst().orElse(null));
  }

  private static OptionalLong throttle(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    return new RunningBrokers(admin, deadline)
        .settings().values().stream()
            .flatMap(config -> config.entries().stream())
            .filter(entry ->
                ThrottleRates.REPLICATION_RATES.contains(entry.name()) && entry.value() != null)
            .mapToLong(entry -> Long.parseLong(entry.value().strip()))
            .filter(rate -> rate != Long.MAX_VALUE)
            .min();
  }
}
